# The README's Devbox commands, with the real Devbox and Nix. devbox.json pins a revision of Nixpkgs 26.05, the last
# release that supports Intel Macs. To update the packages, replace that revision throughout the file. They do not
# include Node.js, Rust, Maven, Chromium or tmux, so the project's tests that need these are skipped in Devbox.
# This workflow has never run.
name: devbox
on: [push, pull_request]
permissions:
  contents: read
jobs:
  scripts:
    strategy:
      fail-fast: false
      matrix:
        os: [ubuntu-latest, macos-latest, macos-15-intel]
    runs-on: ${{ matrix.os }}
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v7
      - uses: cachix/install-nix-action@v31 # the Nix installer in Devbox's action has dropped Intel Macs
      # This action ends with `devbox run -- echo "Packages installed!"`. That runs our script echo, not the shell's
      # command, so this step already builds the bench and tests echo.java, and it fails if either of those does.
      - uses: jetify-com/devbox-install-action@v0.16.0
        with:
          skip-nix-installation: true
      - run: devbox run help
      - run: devbox run maelstrom version
      - run: devbox run echo
      - run: devbox run test
      - run: devbox run test-slow # with the tools of Nix, which the other workflows do not have
        if: runner.os == 'Linux'
      - run: devbox run install
      - run: devbox run echo --engine jepsen
      - name: Check that the clone is unchanged
        run: git status --porcelain | diff /dev/null -
