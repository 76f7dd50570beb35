///usr/bin/env jbang "$0" "$@" ; exit $?
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.1
//SOURCES ../../lib/Maelstrom.java
//SOURCES Logs.java
//SOURCES PooledLogs.java

// level: 5a
// twin: kafka_takes_one_connection
// needs: 4 operations
//
// The bug: a send takes a second connection while it holds the first. Four sends at once empty the pool, and deadlock.

void main() {
    Maelstrom.serve(node -> new PooledLogs(node) {
        @Override
        void storeTime(String entry) {
            withConnection(() -> super.storeTime(entry));
        }
    });
}
