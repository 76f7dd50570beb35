#!/bin/sh
# Looks for mistakes, and prints each with its file and line: in shell scripts with shellcheck, in lib/ with javac's
# warnings, in tools and benchmarks with javac, and in the newer Java files with Checkstyle and the formatter.
set -eu
cd "$(dirname "$0")/../.."
# shellcheck source=SCRIPTDIR/../../lib/bin/common.sh
. lib/bin/common.sh
# shellcheck source=SCRIPTDIR/newer-files.sh
. tests/tools/newer-files.sh

checkstyle=com.puppycrawl.tools:checkstyle:14.6.0

command -v shellcheck >/dev/null || {
  echo "lint: install shellcheck" >&2
  exit 1
}

work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
mkdir "$work/lib"
mistakes=0

shellcheck --external-sources --format gcc .ci/* lib/bin/common.sh lib/bin/jbang lib/bin/maelstrom \
  tests/tools/*.sh || mistakes=1

libraries=$(lib/bin/jbang --quiet info classpath --deps-only lib/bench/Bench.java)
checkstyle_jars=$(lib/bin/jbang --quiet info classpath "$checkstyle")
find_jdk # there is one now: JBang has run

check_style() {
  has_history_for 'lint: Checkstyle' || return 0
  status=0
  newer_files | tr '\n' '\0' | xargs -0 "$JAVA_HOME/bin/java" -XX:+UseSerialGC -Xms1g -cp "$checkstyle_jars" \
    com.puppycrawl.tools.checkstyle.Main -c tests/tools/checkstyle.xml >"$work/found" || status=1
  sed "/^Starting audit/d; /^Audit done/d; s|$PWD/||" "$work/found"
  tests/tools/format.sh --check || status=1
  return "$status"
}

# These checks take about as long as all compilers together, and each of them uses only one core.
check_style &
style_check=$!

# Compiles files into the folder $1 and lets every warning count, but for one: nobody serializes an exception.
compile() {
  classes=$work/$1
  shift
  "$JAVA_HOME/bin/javac" -J-XX:TieredStopAtLevel=1 -J-XX:+UseSerialGC -Xlint:all,-serial -Werror -proc:none \
    -cp "$libraries:$work/lib" -d "$classes" "$@" || mistakes=1
}

find lib/*.java lib/bench -name '*.java' >"$work/lib.txt"
compile lib @"$work/lib.txt"
compile scripts ./*.java
compile examples lib/examples/*.java lib/examples/bank/*.java lib/examples/lock/*.java lib/examples/queue/*.java
compile records lib/records/*.java
compile app lib/bin/*.java

# No test runs the tools and benchmarks, so each is compiled here as it is when somebody runs it.
set --
for program in tests/tools/*.java tests/benchmarks/*.java; do
  if grep -q '^///usr/bin/env jbang' "$program"; then
    lib/bin/jbang --quiet build --compile-option=-J-XX:TieredStopAtLevel=1 "$program" || mistakes=1
  else
    set -- "$@" "$program"
  fi
done
lib/bin/jbang --quiet tests/tools/Run.java --compile "$@" || mistakes=1

wait "$style_check" || mistakes=1
exit "$mistakes"
