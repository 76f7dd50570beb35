///usr/bin/env jbang "$0" "$@" ; exit $?
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.1
//SOURCES ../../lib/Maelstrom.java
//SOURCES Logs.java

// level: 5b
//
// The bug: a poll that finds no log writes an empty one. That erases a first message that is stored in between.

void main() {
    Maelstrom.serve(node -> new Logs(node) {
        record Log(List<Long> msgs) {}

        final Log empty = new Log(List.of());

        @Override
        long send(String key, long msg) {
            return node.linKv().update(key, empty, log ->
                    new Log(Stream.concat(log.msgs().stream(), Stream.of(msg)).toList())).msgs().size() - 1;
        }

        @Override
        List<List<Long>> poll(String key, long offset) {
            List<Long> msgs = node.linKv().readOr(key, empty).msgs();
            if (msgs.isEmpty()) {
                node.linKv().write(key, empty);
            }
            return LongStream.range(offset, msgs.size()).mapToObj(at -> List.of(at, msgs.get((int) at))).toList();
        }
    });
}
