#!/bin/sh
# Formats the newer Java files of the bench and its tests with google-java-format.
#
#     tests/tools/format.sh [--check] [PATH ...]
#
# With --check, it changes nothing, and names the files that are not formatted. With paths, which begin at the root of
# the repository, it looks only at those files and folders.
set -eu
cd "$(dirname "$0")/../.."
# shellcheck source=SCRIPTDIR/../../lib/bin/common.sh
. lib/bin/common.sh
# shellcheck source=SCRIPTDIR/newer-files.sh
. tests/tools/newer-files.sh

formatter=com.google.googlejavaformat:google-java-format:2.0.0

mode=--replace
if [ "${1:-}" = --check ]; then
  mode=--dry-run
  shift
fi
[ $# -gt 0 ] || set -- lib/bench tests
for path in "$@"; do
  if [ -z "$(git ls-files --cached --others -- "$path" 2>/dev/null)" ]; then
    echo "format: the repository has no file or folder $path. Usage: tests/tools/format.sh [--check] [PATH ...]" >&2
    exit 2
  fi
done
has_history_for 'format: the formatter' || exit 0

work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT

# Nodes are left out, because seeds, traces and the guide depend on their line numbers.
without_nodes() {
  grep -E '^(lib/bench|tests)/' | grep -vE '^tests/(good|broken|races|programs|exhaustive|.*/nodes)/'
}

# Files with JBang directives are left out, because the formatter would turn //DEPS into // DEPS.
without_directives() {
  while read -r file; do
    grep -qE '^(///usr/bin/env |//[A-Z_]+ )' "$file" || echo "$file"
  done
}

newer_files >"$work/newer"
git ls-files --cached --others --exclude-standard -- "$@" | grep -Fxf "$work/newer" | without_nodes |
  without_directives >"$work/files"
[ -s "$work/files" ] || exit 0

jars=$(lib/bin/jbang --quiet info classpath "$formatter")
find_jdk # there is one now: JBang has run

# The formatter parses with the JDK's own compiler, whose packages are closed unless they are exported.
set --
for package in api code file main parser tree util; do
  set -- "$@" "--add-exports=jdk.compiler/com.sun.tools.javac.$package=ALL-UNNAMED"
done
tr '\n' '\0' <"$work/files" | xargs -0 "$JAVA_HOME/bin/java" -XX:+UseSerialGC -XX:TieredStopAtLevel=1 "$@" \
  -cp "$jars" com.google.googlejavaformat.java.Main \
  --aosp --max-line-length 120 --skip-sorting-imports --skip-removing-unused-imports --skip-reflowing-long-strings \
  --skip-javadoc-formatting "$mode" >"$work/unformatted"

sed 's|$|: not formatted; run tests/tools/format.sh|' "$work/unformatted"
[ ! -s "$work/unformatted" ]
