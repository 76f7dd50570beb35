///usr/bin/env jbang "$0" "$@" ; exit $?
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.1
//SOURCES ../../lib/Maelstrom.java
//SOURCES Logs.java
//SOURCES SegmentedLogs.java

// level: 5b
// twin: kafka_offsets_across_segments
// needs: 21 operations
//
// The bug: a send answers with the index of its message in a segment. The 21st message of a log gets offset 0 again.

void main() {
    Maelstrom.serve(node -> new SegmentedLogs(node) {
        @Override
        long acknowledgedOffset(long segmentStart, int index) {
            return index;
        }
    });
}
