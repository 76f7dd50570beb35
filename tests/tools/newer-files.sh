# shellcheck shell=sh
# Tells lint.sh and format.sh which Java files they cover. Files that are older than the commit below keep their style.

last_unchecked_commit=cb090b7

# Whether this clone has the history that newer_files needs. If not, it says that the check $1 is left out.
has_history_for() {
  if git cat-file -e "$last_unchecked_commit" 2>/dev/null; then return; fi
  echo "$1 is left out, because this clone has no commit $last_unchecked_commit (git fetch --unshallow gets it)" >&2
  return 1
}

# Prints the Java files that are newer than that commit, without those in tests/stored. It follows each file through
# the history, commit by commit, so an older file stays out however often it moves, and there is no list to keep.
newer_files() {
  {
    git log --reverse --topo-order --format= --find-renames -l0 --name-status "$last_unchecked_commit..HEAD" -- '*.java'
    git diff --find-renames -l0 --name-status HEAD -- '*.java'
    git ls-files --others --exclude-standard -- '*.java' | awk '{ print "A\t" $0 }'
  } | awk -F '\t' '
    $1 == "A" { new[$2] = 1 }
    $1 == "D" { delete new[$2] }
    $1 ~ /^R/ && $2 in new { delete new[$2]; new[$3] = 1 }
    END { for (file in new) if (file !~ /^tests\/stored\//) print file }'
}
