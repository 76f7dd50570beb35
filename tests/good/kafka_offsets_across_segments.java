///usr/bin/env jbang "$0" "$@" ; exit $?
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.1
//SOURCES ../../lib/Maelstrom.java
//SOURCES ../broken/Logs.java
//SOURCES ../broken/SegmentedLogs.java

// level: 5b
//
// A log is stored in segments, and its offsets continue from one to the next. A poll reads one segment.

void main() {
    Maelstrom.serve(node -> new SegmentedLogs(node));
}
