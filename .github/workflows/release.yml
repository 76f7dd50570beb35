# A tag gets the packages that run without a clone. The release is a draft until it has all of them: GitHub can forbid
# changes to a published one. This workflow has never run. One package also becomes a jar, which JBang can install:
#
#     jbang trust add https://github.com/OWNER/gossip-glomers/
#     jbang app install --name maelstrom https://github.com/OWNER/gossip-glomers/releases/latest/download/maelstrom.jar
#
# To upgrade later, repeat the second command with --force --fresh.
name: release
on:
  push:
    tags: ["*"]
permissions:
  contents: write
jobs:
  package:
    runs-on: ubuntu-24.04 # a newer system may link the preloaded library to a newer glibc
    timeout-minutes: 20
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-java@v6
        with:
          distribution: temurin
          java-version: 25
      - run: sudo apt-get update && sudo apt-get install -y gcc-aarch64-linux-gnu
      - run: lib/bin/maelstrom package --to package
      - run: |
          tar -xzf package/*.tar.gz -C "$RUNNER_TEMP"
          lib/bin/jbang export portable -O package/maelstrom.jar "$RUNNER_TEMP"/gossip-glomers-*/lib/bin/app.java
      - name: Check that the preloaded libraries load with glibc 2.34, as lib/docs/install.md says
        shell: bash
        run: |
          newest=$(readelf --version-info "$RUNNER_TEMP"/gossip-glomers-*/lib/bench/virtual_time-*.so |
            grep -oP 'GLIBC_2\.\K\d+' | sort -n | tail -n 1)
          echo "They need glibc 2.$newest."
          [ "$newest" -le 34 ]
      - run: gh release create "$GITHUB_REF_NAME" package/* --draft --verify-tag --generate-notes
        env:
          GH_TOKEN: ${{ github.token }}
  with-java:
    needs: package
    strategy:
      fail-fast: false
      matrix: # each makes the package for its own system and processor
        runner: [ubuntu-24.04, ubuntu-24.04-arm, macos-15-intel, macos-latest]
    runs-on: ${{ matrix.runner }}
    timeout-minutes: 20
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-java@v6
        with:
          distribution: temurin
          java-version: 25
      - run: lib/bin/maelstrom package --with-java --to package
      - run: gh release upload "$GITHUB_REF_NAME" package/* --clobber
        env:
          GH_TOKEN: ${{ github.token }}
  windows:
    needs: package
    uses: ./.github/workflows/windows.yml
    with:
      release: ${{ github.ref_name }}
  publish:
    needs: [with-java, windows]
    runs-on: ubuntu-latest
    timeout-minutes: 5
    steps:
      - run: gh release edit "$GITHUB_REF_NAME" --draft=false
        env:
          GH_REPO: ${{ github.repository }}
          GH_TOKEN: ${{ github.token }}
