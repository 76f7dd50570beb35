#!/bin/sh
# Runs tests as on another kind of Linux machine: as a user who is not root, with clang as cc, and with the sed and
# touch of BusyBox, which lack most of GNU's extensions. The arguments name test classes; without any, it runs those
# that depend most on such things.
set -eu
cd "$(dirname "$0")/../.."
unset REWRITE # with it, tests would write their expected results instead of checking them

# No account has this number, so nothing on the machine belongs to it, and no account has to be created.
user=54321

for program in clang busybox; do
  command -v "$program" >/dev/null || {
    echo "portability: install $program" >&2
    exit 1
  }
done

if [ $# -eq 0 ]; then
  set -- ExpectedOutputTest ShimBuildTest PipeSizeTest OtherDebuggersTest CpuActivityProbeTest LocksTest
  export EXPECTED='directives|launchers|own_requests|programs|report'
fi

work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
trap 'exit 130' INT HUP TERM
mkdir "$work/bin"
ln -s "$(command -v clang)" "$work/bin/cc"
ln -s "$(command -v busybox)" "$work/bin/sed"
ln -s "$(command -v busybox)" "$work/bin/touch"
PATH=$work/bin:$PATH

if [ "$(id -u)" -ne 0 ]; then
  lib/bin/jbang tests/AllTests.java "$@"
  exit
fi

# The other user may not be able to read this clone or root's home. It gets copies of the clone and of Maven's folder,
# which has the libraries that were downloaded so far, and any settings for a mirror.
mkdir "$work/home"
cp -R . "$work/clone"
[ ! -d "$HOME/.m2" ] || cp -RL "$HOME/.m2" "$work/home/.m2"
chown -R "$user:$user" "$work"
# The bench prepares its next start in the background, and would write into the folder while that is deleted.
trap 'while pkill -KILL -U "$user" -r DRSTt; do sleep 1; done; rm -rf "$work"' EXIT
cd "$work/clone"
unset XDG_CACHE_HOME GOCACHE JBANG_DIR JBANG_CACHE_DIR
HOME=$work/home setpriv --reuid "$user" --regid "$user" --clear-groups \
  lib/bin/jbang tests/AllTests.java "$@"
