name: CI
on: [push, pull_request]
permissions:
  contents: read
jobs:
  subjects:
    name: Commit subjects have at most 72 characters
    # Only there can they still be changed.
    if: github.event_name == 'pull_request'
    runs-on: ubuntu-latest
    steps:
      - uses: actions/checkout@v7
        with:
          fetch-depth: 0
      - run: |
          subjects=$(git log --no-merges --format=%s "origin/$GITHUB_BASE_REF..HEAD")
          ! grep -E '^.{73}' <<< "$subjects"
  build:
    name: ${{ matrix.step }}
    runs-on: ubuntu-latest
    timeout-minutes: 60
    strategy:
      fail-fast: false
      matrix:
        step: [quick_tests, slow_core, slow_modules, faults, boot_versions, release, style, mysql]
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
      - run: sudo scripts/install-test-packages.sh
        if: matrix.step != 'release' && matrix.step != 'style' && matrix.step != 'mysql'
      - uses: mamba-org/setup-micromamba@v3
        if: matrix.step == 'mysql' || matrix.step == 'slow_modules'
      - run: .ci/run ${{ matrix.step }}
        env:
          REQUIRE_TEST_DATABASES: true
      - uses: actions/upload-artifact@v7
        if: failure() || cancelled()
        with:
          name: test-logs-${{ matrix.step }}
          path: |
            **/target/surefire-reports/
            **/target/failsafe-reports/
            **/target/**/*.log
      - uses: actions/upload-artifact@v7
        if: always() && matrix.step == 'faults'
        with:
          name: fault-report
          path: verification/atomix-faults/target/fault-report.html
