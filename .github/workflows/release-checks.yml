name: Release checks
on:
  workflow_dispatch:
    inputs:
      checks:
        description: Steps or checks, such as 'seeds faults/kill-leader'. The default is all of them.
        type: string
permissions:
  contents: read
jobs:
  list:
    runs-on: ubuntu-latest
    timeout-minutes: 20
    outputs:
      checks: ${{ steps.list.outputs.checks }}
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-java@v6
        with:
          distribution: temurin
          java-version: 25
          cache: maven
      - uses: stCarolas/setup-maven@v5
        with:
          maven-version: 3.10.3
      - id: list
        # Naming the shell turns on pipefail.
        shell: bash
        run: |
          read -r -a names <<< "$NAMES"
          checks=$(scripts/release-checks.sh --list "${names[@]}" | jq -R . | jq -c -s unique)
          echo "checks=$checks" >> "$GITHUB_OUTPUT"
        env:
          NAMES: ${{ inputs.checks }}
  check:
    name: ${{ matrix.check }}
    needs: list
    runs-on: ubuntu-latest
    timeout-minutes: 120
    strategy:
      fail-fast: false
      matrix:
        check: ${{ fromJSON(needs.list.outputs.checks) }}
    env:
      CHECK: ${{ matrix.check }}
      RELEASE_CHECKS_DIR: /tmp/release-checks
      REQUIRE_TEST_DATABASES: true
    steps:
      - uses: actions/checkout@v7
        with:
          # The upgrades build the last release.
          fetch-depth: 0
      - uses: actions/setup-java@v6
        with:
          distribution: temurin
          java-version: 25
          cache: maven
      - uses: stCarolas/setup-maven@v5
        with:
          maven-version: 3.10.3
      - run: sudo scripts/install-test-packages.sh
      - uses: mamba-org/setup-micromamba@v3
        if: matrix.check == 'mysql'
      # Only root can create the network namespaces of the fault suite.
      - run: sudo -E env "PATH=$PATH" "MAVEN_OPTS=-Dmaven.repo.local=$HOME/.m2/repository" scripts/release-checks.sh "$CHECK"
      - run: tail -n 200 "$RELEASE_CHECKS_DIR"/logs/*.log
        if: failure() || cancelled()
      - uses: actions/upload-artifact@v7
        if: always()
        with:
          name: logs-${{ strategy.job-index }}
          path: ${{ env.RELEASE_CHECKS_DIR }}/logs
