# Tries the patched runtime with the newest Go, which is a release candidate for some weeks before each release. If this
# fails, the log says what Go has changed: add a variant to go_changes.txt.
name: next Go
on:
  schedule:
    - cron: "17 5 * * 1"
  workflow_dispatch:
permissions:
  contents: read
jobs:
  test:
    strategy:
      fail-fast: false
      matrix:
        os: [ubuntu-latest, macos-latest]
    runs-on: ${{ matrix.os }}
    timeout-minutes: 20
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-java@v6
        with:
          distribution: temurin
          java-version: 25
      - name: Find the newest Go, stable or not
        id: newest
        shell: bash
        # The list has the newest first. setup-go writes go1.28rc1 as 1.28.0-rc.1.
        run: |
          version=$(curl -fsSL 'https://go.dev/dl/?mode=json&include=all' | jq -er '.[0].version' |
            sed -E 's/^go//; s/^([0-9]+\.[0-9]+)(rc|beta)/\1.0-\2./')
          echo "version=$version" >>"$GITHUB_OUTPUT"
      - uses: actions/setup-go@v7
        with:
          go-version: ${{ steps.newest.outputs.version }}
          cache: false
      - run: lib/bin/maelstrom version
      - run: lib/bin/jbang tests/AllTests.java PatchedGoBuildTest GoProgramsTest RaceSearchTest
