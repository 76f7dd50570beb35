# The tests, on the systems that people have.
name: tests
on: [push, pull_request]
jobs:
  test:
    strategy:
      fail-fast: false
      matrix:
        os: [ubuntu-24.04, macos-latest] # this Ubuntu image has Chromium, which apt-get offers only as a snap
        part: [gate, core, commands, programs, correct-nodes, portability, newest-go]
        exclude:
          - { os: macos-latest, part: correct-nodes } # Python runs in virtual time only on Linux
          - { os: macos-latest, part: portability } # a Mac has clang and the tools of BSD anyway
          - { os: macos-latest, part: newest-go } # see go-on-macos
    runs-on: ${{ matrix.os }}
    timeout-minutes: 45 # twice what the longest part takes on two slow cores
    steps:
      - uses: actions/checkout@v7
        with:
          fetch-depth: 0 # the linter compares with an earlier commit
      - uses: actions/setup-java@v6
        with:
          distribution: temurin
          java-version: 25
      - uses: actions/setup-node@v7
        with:
          node-version: 26
      - uses: stCarolas/setup-maven@v5
        with:
          maven-version: 3.10.3
      - run: command -v shellcheck || brew install shellcheck
      - uses: mamba-org/setup-micromamba@v3
        if: matrix.part == 'newest-go'
      - run: .ci/run ${{ matrix.part }}
  # The manual says "JDK 25 or newer", and many people install the newest.
  newest-jdk:
    runs-on: ubuntu-24.04
    timeout-minutes: 20
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-java@v6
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
      - uses: actions/setup-java@v6
        with:
          distribution: temurin
          java-version: 25
      - uses: actions/setup-go@v7
        with:
          go-version: stable
          cache: false
      - run: lib/bin/jbang tests/AllTests.java GoProgramsTest PatchedGoBuildTest
