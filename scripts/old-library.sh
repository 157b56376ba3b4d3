# Sourced by the scripts beside it. Sets 'library' to the library of another release: the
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
	library=$(ls "$work"/old/atomix-core/target/atomix-core-*.jar | grep -v -e sources -e tests)
fi
