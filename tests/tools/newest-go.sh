#!/bin/sh
# Runs the tests that need Go with conda-forge's newest, which micromamba installs into a temporary folder. The bench
# patches Go's runtime, which changes with each release, and a distribution's Go is some releases behind.
set -eu
cd "$(dirname "$0")/../.."
unset REWRITE # with it, tests would write their expected results instead of checking them

work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
trap 'exit 130' INT HUP TERM
micromamba create --quiet --yes --prefix "$work/go" --override-channels -c conda-forge go
unset GOROOT
"$work/go/bin/go" version
# This Go is set up for conda-forge's C compiler, which does not come with it.
PATH=$work/go/bin:$PATH CC=cc lib/bin/jbang tests/AllTests.java go
