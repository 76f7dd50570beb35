# shellcheck shell=sh
# Gives .ci/run the function install_tools, which installs with apt-get what the tests need and the machine lacks.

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
maven           command -v mvn
mount           command -v mount
nodejs          command -v node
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
    echo "ci: /usr/bin goes first on the PATH, because other programs hide those of $(missing_packages)" >&2
    PATH=/usr/bin:$PATH
  fi
  if [ "$(id -u)" -eq 0 ]; then mkdir -p /run/sshd; fi # root's sshd does not start without
}
