///usr/bin/env jbang "$0" "$@" ; exit $?
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.1
//SOURCES ../../lib/Maelstrom.java
//SOURCES Messages.java

// level: 3c
//
// The bug: a node repeats a value until it hears from the peer, but what it hears may be an answer to another value, or
// the peer's own news.

void main() {
    Maelstrom.serve(node -> new Messages(node) {
        record Forward(long message) {}
        record Received() {}

        final Map<String, Integer> signs = new HashMap<>();

        {
            node.hear(Received.class, (_, from) -> signs.merge(from, 1, Integer::sum));
            node.hear(Forward.class, (forward, from) -> {
                signs.merge(from, 1, Integer::sum);
                messages.add(forward.message());
                node.send(from, new Received());
            });
        }

        @Override
        void accept(long message) {
            super.accept(message);
            node.peers().forEach(peer -> node.after(0, () -> repeat(peer, message)));
        }

        void repeat(String peer, long message) {
            Integer before = signs.get(peer);
            do {
                node.send(peer, new Forward(message));
            } while (!node.waitUntil(() -> !Objects.equals(signs.get(peer), before), 400));
        }
    });
}
