///usr/bin/env jbang "$0" "$@" ; exit $?
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.1
//SOURCES ../../lib/Maelstrom.java
//SOURCES LedStore.java

// level: 7d
//
// The bug: the leader has its values in memory only, and a kill empties that.

void main() {
    Maelstrom.serve(LedStore::new);
}
