///usr/bin/env jbang "$0" "$@" ; exit $?
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.1
//SOURCES ../../lib/Maelstrom.java
//SOURCES Registers.java

// level: 6a
//
// The bug: a key that was never written is read as 0, and not as null.

void main() {
    Maelstrom.serve(node -> new Registers(node) {
        @Override
        Object read(Object key) {
            return database.getOrDefault(key, 0);
        }
    });
}
