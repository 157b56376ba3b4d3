# shellcheck shell=bash disable=SC2034,SC2154
# Sourced by the scripts beside it, which set 'root'. Sets 'library' to the library of another release: the
# jar that is named by the first argument, or that of a commit, which is built with the
# further arguments as options of Maven. If 'module' is set, that module is built too.
work=$(mktemp -d)
trap 'git -C "$root" worktree remove --force "$work/old" 2>/dev/null || true; rm -rf "$work"' EXIT
release=$1
shift
if [[ $release == *.jar ]]; then
	library=$(realpath "$release")
else
	git -C "$root" worktree add --detach "$work/old" "$release"
	(cd "$work/old" && mvn -q -B -Dmaven.test.skip=true "$@" -pl "${module:-atomix-core}" -am package)
	library=$(find "$work/old/atomix-core/target" -maxdepth 1 -name 'atomix-core-*.jar' ! -name '*-sources.jar' ! -name '*-tests.jar')
fi
