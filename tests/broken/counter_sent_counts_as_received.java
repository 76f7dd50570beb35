///usr/bin/env jbang "$0" "$@" ; exit $?
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.1
//SOURCES ../../lib/Maelstrom.java
//SOURCES Sums.java

// level: 4
//
// The bug: a node tells its sum after each change, and then has nothing more to tell, even if the message was lost in a
// cut.

void main() {
    Maelstrom.serve(node -> new Sums(node) {
        record Told(long sum) {}

        final Map<String, Long> sums = new HashMap<>();
        boolean hasChanged;

        {
            node.hear(Told.class, (told, from) -> sums.merge(from, told.sum(), Math::max));
            node.every(100, () -> {
                if (hasChanged) {
                    node.peers().forEach(peer -> node.send(peer, new Told(sums.get(node.id()))));
                    hasChanged = false;
                }
            });
        }

        @Override
        void add(long delta) {
            sums.merge(node.id(), delta, Long::sum);
            hasChanged = true;
        }

        @Override
        long sum() {
            return sums.values().stream().mapToLong(sum -> sum).sum();
        }
    });
}
