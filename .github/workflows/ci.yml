# The tests, on the systems that people have.
name: tests
on: [push, pull_request]
jobs:
  test:
    strategy:
      fail-fast: false
      matrix:
        os: [ubuntu-24.04, macos-latest] # this Ubuntu image has Chromium, which apt-get offers only as a snap
    runs-on: ${{ matrix.os }}
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v7
        with:
          fetch-depth: 0 # the linter compares with an earlier commit
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: 25
      - run: command -v shellcheck || brew install shellcheck
      - run: .ci/run
  # The manual says "JDK 25 or newer", and many people install the newest.
  newest-jdk:
    runs-on: ubuntu-24.04
    timeout-minutes: 20
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: ">=27" # a range stands for its newest release
          check-latest: true
      - run: lib/bin/maelstrom version
      - run: lib/bin/jbang tests/AllTests.java
  # Says on its own whether nodes in Go live in virtual time on a Mac, with either kind of processor.
  go-on-macos:
    strategy:
      fail-fast: false
      matrix:
        os: [macos-latest, macos-15-intel]
    runs-on: ${{ matrix.os }}
    timeout-minutes: 20
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: 25
      - uses: actions/setup-go@v6
        with:
          go-version: stable
          cache: false
      - run: lib/bin/jbang tests/AllTests.java GoProgramsTest PatchedGoBuildTest
