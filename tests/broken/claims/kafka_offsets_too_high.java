///usr/bin/env jbang "$0" "$@" ; exit $?
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.1
//SOURCES ../../../lib/Maelstrom.java
//SOURCES ../Logs.java

// The bug: offsets begin above 100,000,000.

void main() {
    Maelstrom.serve(node -> new Logs(node) {
        @Override
        long end(String key) {
            return Math.max(100_000_001, super.end(key));
        }
    });
}
