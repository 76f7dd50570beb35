# Functions that the commands in this folder share: a cache folder, downloads, a JDK, a lock. To be sourced; POSIX sh.
# shellcheck shell=sh

# Java does not start in a folder that somebody has deleted.
if [ ! -d "$PWD" ]; then
  echo "gossip-glomers: the current folder has been deleted; cd to a folder that exists" >&2
  exit 255
fi

home_cache=${HOME:+$HOME/.cache}
HOME=${HOME:-/nonexistent}

# Java decodes file names with the locale's encoding and cannot open files whose names have another encoding. (On a Mac
# they are always UTF-8, and it may have no C.UTF-8.)
case ${LC_ALL:-${LC_CTYPE:-${LANG:-}}} in
  *[Uu][Tt][Ff]8 | *[Uu][Tt][Ff]-8) ;;
  *)
    if [ "$(uname)" != Darwin ]; then
      LC_ALL=C.UTF-8
      export LC_ALL
    fi
    ;;
esac

# Sets `cache`, the folder for downloads and builds. If the user's own cannot be used, it is one in the temporary
# directory. (A path with a colon is no use, because Java ends a path there.)
find_cache() {
  cache=${XDG_CACHE_HOME:-$home_cache}/gossip-glomers
  case $cache in
    *:* | /gossip-glomers) ;;
    *) if { [ -d "$cache" ] || mkdir -p "$cache" 2>/dev/null; } && [ -w "$cache" ]; then return; fi ;;
  esac
  cache=${TMPDIR:-/tmp}/gossip-glomers-$(id -u)
  mkdir -m 700 "$cache" 2>/dev/null || true
  # Anybody can make a folder of that name. Files in a folder that is not ours must not be run.
  [ -n "$(find "$cache" -prune -type d -user "$(id -u)" -perm 700 2>/dev/null)" ] && [ -w "$cache" ] && return
  echo "gossip-glomers: cannot write to a cache folder; set XDG_CACHE_HOME to a writable folder" >&2
  return 1
}

# Is there room for $1 MB in the cache folder? A clear message is better than the many errors of half-written files.
has_room() {
  # The names of a share and of a folder may have blanks. In some containers, df knows no free space.
  free=$(df -Pk "$cache" 2>/dev/null | awk 'NR == 2 { sub(/ +[-0-9%]+ +\/.*/, ""); print int($NF / 1024) }')
  [ "${free:-$1}" -ge "$1" ] && return
  echo "gossip-glomers: $cache needs $1 MB, but $free MB are free; set XDG_CACHE_HOME to a folder with more space" >&2
  return 1
}

# Sets `proxy`, the options with which Java asks the proxy that curl asks. Java does not read https_proxy.
find_proxy() {
  proxy=
  address=${https_proxy:-${HTTPS_PROXY:-${all_proxy:-${ALL_PROXY:-}}}}
  address=${address#http://}
  case $address in '' | *://*) return ;; esac # Java speaks plain HTTP to a proxy
  address=${address%%/*}
  address=${address##*@} # a password in an option could be read by everybody on this machine
  case $address in *:*) ;; *) address=$address:1080 ;; esac # as curl does
  direct=$(
    set -f
    for host in $(echo "${no_proxy:-${NO_PROXY:-}}" | tr , ' '); do
      host=${host#'*'}
      host=${host#.}
      printf '|%s|*.%s' "${host:-*}" "$host"
    done
  )
  proxy="-Dhttps.proxyHost=${address%:*} -Dhttps.proxyPort=${address##*:} -Dhttp.nonProxyHosts=localhost|127.*$direct"
  proxy="$proxy -Daether.connector.http.useSystemProperties=true" # for the library with which JBang downloads
  proxy="$proxy -Daether.transport.apache.useSystemProperties=true" # for its next version, which Maven 3.10 has
}

# For a subshell that runs Maven or JBang. Sets `repository`, the local Maven repository. JBANG_JAVA_OPTIONS then has
# the properties that the user gives to either tool, because they may name a proxy or a trust store.
prepare_downloads() {
  options="-XX:TieredStopAtLevel=1 $proxy"
  for option in ${MAVEN_OPTS:-} ${JBANG_JAVA_OPTIONS:-}; do
    case $option in -D*) options="$options $option" ;; esac
  done
  unset MAVEN_OPTS
  export JBANG_JAVA_OPTIONS="$options"
  [ -w "$HOME" ] || export JBANG_DIR="${JBANG_DIR:-$cache/jbang}" JBANG_REPO="${JBANG_REPO:-$cache/repository}"
  # shellcheck disable=SC2034 # the commands use it
  repository=${JBANG_REPO:-$HOME/.m2/repository}
}

# Is there a Java on the PATH? A Mac always has /usr/bin/java, which only starts the JDK that java_home finds.
has_java() {
  java_on_path=$(command -v java) || return
  [ "$java_on_path" != /usr/bin/java ] || [ ! -x /usr/libexec/java_home ] ||
    (unset JAVA_HOME && /usr/libexec/java_home >/dev/null 2>&1)
}

# Is $1 the home of a JDK 25 or newer? If it has only no compiler, sets `jre` to it.
is_jdk() {
  is_java "$1" || return
  [ ! -x "$1/bin/javac" ] || return 0
  jre=${jre:-$1}
  return 1
}

# Is $1 the home of a Java 25 or newer? Asks its release file, because starting a JVM takes too long.
is_java() {
  [ -x "$1/bin/java" ] && [ -f "$1/lib/modules" ] || return
  feature=
  if [ -r "$1/release" ]; then
    while IFS= read -r line; do
      case $line in JAVA_VERSION=*) feature=${line#*=} ;; esac
    done <"$1/release"
  else
    feature=$("$1/bin/java" -version 2>&1 | sed -n 's/.* version //p')
  fi
  feature=${feature#\"}
  feature=${feature%%[!0-9]*}
  [ "${feature:-0}" -ge 25 ]
}

# Follows symbolic links to the file behind $1 and sets `file`. (readlink -f is not everywhere.)
follow() {
  file=$1
  while [ -L "$file" ]; do
    link=$(readlink "$file")
    case $link in
      /*) file=$link ;;
      *) file=${file%/*}/$link ;;
    esac
  done
}

# Exports JAVA_HOME for a JDK 25 or newer. It looks in the usual places, and fails if there is none. A package can bring
# one, in $lib. GitHub's runners name their JDKs in variables such as JAVA_HOME_25_X64.
find_jdk() {
  jre=
  if is_jdk "${JAVA_HOME:-}"; then
    export JAVA_HOME
    return
  fi
  # An entry with bin/java is a link to a JDK; Nix has several.
  for home in "${lib:-}/java" "$(command -v java)" $(env | sed -n 's/^JAVA_HOME_[0-9]*_[^=]*=//p') \
    "$HOME"/.nix-profile/bin/java /run/current-system/sw/bin/java /nix/var/nix/profiles/default/bin/java \
    /usr/lib/jvm/* /usr/lib64/jvm/* /usr/java/* /opt/java/* /opt/*jdk* \
    "${RUNNER_TOOL_CACHE:-/opt/hostedtoolcache}"/Java_*/*/* "${SDKMAN_DIR:-$HOME/.sdkman}"/candidates/java/* \
    /Library/Java/JavaVirtualMachines/*/Contents/Home "$HOME"/Library/Java/JavaVirtualMachines/*/Contents/Home \
    /opt/homebrew/opt/openjdk*/libexec/openjdk.jdk/Contents/Home \
    /usr/local/opt/openjdk*/libexec/openjdk.jdk/Contents/Home \
    "${JBANG_CACHE_DIR:-${JBANG_DIR:-$HOME/.jbang}/cache}"/jdks/* "${JBANG_DIR:-$HOME/.jbang}"/currentjdk \
    "$HOME"/.asdf/installs/java/* "$HOME"/.local/share/mise/installs/java/* "$HOME"/.jdks/* "$HOME"/.gradle/jdks/* \
    /nix/store/*jdk-2[5-9]*/lib/openjdk; do
    case $home in
      */bin/java) follow "$home" && home=${file%/bin/java} ;;
    esac
    if is_jdk "$home"; then
      export JAVA_HOME="$home"
      return
    fi
  done
  return 1
}

# Prints the start time of the process $1, in some unit. Number and start time together identify a process for ever; the
# number alone may be reused. A Mac writes it in the language and the time zone of whoever asks.
started() {
  if [ -r "/proc/$1/stat" ]; then
    sed 's/.*) //' "/proc/$1/stat" | cut -d ' ' -f 20
  else
    LC_ALL=C TZ=UTC0 ps -o lstart= -p "$1" | tr ' ' _
  fi 2>/dev/null
}

# Does a process hold the lock $1 that still runs?
is_held() {
  holder=$(readlink "$1") && [ "$holder" = "${holder%%-*}-$(started "${holder%%-*}")" ]
}

# Takes the lock $1, and waits while another process holds it. The lock is a link whose target names the holder's
# process, so it is made in one step, and a dead holder is recognized. The lock only avoids double work; results are
# safe without it.
lock() {
  tries=0
  waited=
  until ln -s "$$-$(started $$)" "$1" 2>/dev/null; do
    if ! holder=$(readlink "$1"); then
      tries=$((tries + 1))
      [ "$tries" -lt 3 ] || return 0
    elif [ "${holder%%-*}" != $$ ] && is_held "$1"; then
      sleep 1
      [ -n "$waited" ] || echo "gossip-glomers: waiting for process ${holder%%-*}, which is preparing ${1%.lock}" >&2
      waited=true
    else
      rm -f "$1"
    fi
  done
}
