///usr/bin/env jbang "$0" "$@" ; exit $?
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.1
//SOURCES ../../lib/Maelstrom.java
//SOURCES Logs.java

// level: 5b
//
// The bug: the offset is the time in milliseconds. Another node may use the same one, or an earlier one that arrives
// later.

void main() {
    Maelstrom.serve(node -> new Logs(node) {
        record Copy(String key, long offset, long msg) {}

        {
            node.hear(Copy.class, (copy, _) -> log(copy.key()).put(copy.offset(), copy.msg()));
        }

        @Override
        long send(String key, long msg) {
            long offset = Math.max(end(key), node.now());
            log(key).put(offset, msg);
            node.peers().forEach(peer -> node.send(peer, new Copy(key, offset, msg)));
            return offset;
        }
    });
}
