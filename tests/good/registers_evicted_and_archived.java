///usr/bin/env jbang "$0" "$@" ; exit $?
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.1
//SOURCES ../../lib/Maelstrom.java
//SOURCES ../broken/LedStore.java
//SOURCES ../broken/CachedStore.java

// level: 7a
//
// A register that leaves the cache is archived, and reads find it there.

void main() {
    Maelstrom.serve(node -> new CachedStore(node));
}
