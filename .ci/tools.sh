# shellcheck shell=sh
# Gives .ci/run two functions. install_tools installs with apt-get what the tests need and the machine lacks.
# require_toolchains checks what apt-get cannot install.

# Prints the Debian package of each tool that is missing. Beside each package stands the command that checks for it.
missing_packages() {
  while read -r package check; do
    sh -c "$check" >/dev/null 2>&1 </dev/null || printf '%s ' "$package"
  done <<'END'
bash            command -v bash
binutils        command -v addr2line
busybox         command -v busybox
bzip2           command -v bzip2
cargo           cargo --version
chromium        command -v chromium
chromium-driver command -v chromedriver
clang           command -v clang
coreutils       command -v base64 && command -v mktemp && command -v seq
curl            command -v curl
gcc             command -v cc && command -v gcc
git             command -v git
golang-go       go version | grep -E ' go1\.(2[2-9]|[3-9][0-9])'
gzip            command -v gzip
libc6-dev       test -f /usr/include/stdio.h
make            command -v make
mount           command -v mount
openssh-client  command -v ssh && command -v ssh-keygen
openssh-server  test -x /usr/sbin/sshd
parallel        command -v parallel
perl            command -v perl
procps          command -v ps
python3         test -x /usr/bin/python3 && python3 -c 'import sys; sys.exit(sys.version_info < (3, 10))'
rustc           rustc --version
shellcheck      command -v shellcheck
strace          command -v strace
tar             command -v tar
tmux            command -v tmux
unzip           command -v unzip
util-linux      command -v setpriv && command -v taskset && command -v unshare
END
}

# Ends the script unless the machine has Maven 3.10 and Node.js 26, or newer ones. Those of Debian are too old.
require_toolchains() {
  mvn --batch-mode --version 2>/dev/null | grep -Eq 'Apache Maven (3\.[1-9][0-9]|[4-9])\.' || lacks 'Maven 3.10'
  node --version 2>/dev/null | grep -Eq '^v(2[6-9]|[3-9][0-9])\.' || lacks 'Node.js 26'
}

lacks() {
  echo "ci: the tests need $1 or newer on the PATH" >&2
  exit 2
}

as_root() {
  if [ "$(id -u)" -eq 0 ]; then "$@"; else sudo "$@"; fi
}

apt_get() {
  as_root env DEBIAN_FRONTEND=noninteractive apt-get -y -o Acquire::Retries=3 -o DPkg::Lock::Timeout=300 "$@"
}

# Runs of programs in Go repeat themselves from Go 1.22 on, which Debian 12 has only among its backports.
install_backported_go() {
  sources=/etc/apt/sources.list.d
  sed '/^$/q; s/^Suites:.*/Suites: bookworm-backports/' $sources/debian.sources |
    as_root tee $sources/backports.sources >/dev/null
  apt_get update
  apt_get install -t bookworm-backports golang-go
}

# Puts the programs of the packages $1 first on the PATH. All of /usr/bin would also bring an old Maven and Node.js.
prefer_programs_of() {
  echo "ci: other programs hide those of $1" >&2
  links=$(mktemp -d)
  chmod a+rx "$links"
  # shellcheck disable=SC2086 # one word for each package
  dpkg -L $1 | grep '^/usr/bin/' | xargs ln -s -t "$links"
  PATH=$links:$PATH
}

install_tools() {
  if missing_packages | grep golang-go >/dev/null && grep -qx VERSION_CODENAME=bookworm /etc/os-release; then
    install_backported_go
  fi
  packages=$(missing_packages)
  if [ -n "$packages" ]; then
    apt_get update
    # shellcheck disable=SC2086 # one word for each package
    apt_get install $packages
  fi
  if [ -n "$(missing_packages)" ]; then # as with a rustup that has no toolchain
    prefer_programs_of "$(missing_packages)"
  fi
  if [ "$(id -u)" -eq 0 ]; then mkdir -p /run/sshd; fi # root's sshd does not start without
}
