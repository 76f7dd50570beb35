///usr/bin/env jbang "$0" "$@" ; exit $?
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.1
//SOURCES ../../lib/Maelstrom.java
//SOURCES Messages.java

// level: 3c
//
// The bug: a value is repeated until there are as many confirmations as peers, but one peer may confirm it twice.

void main() {
    Maelstrom.serve(node -> new Messages(node) {
        record Forward(long message) {}
        record Confirm(long message) {}

        final Map<Long, Integer> confirmations = new HashMap<>();

        {
            node.hear(Confirm.class, (confirm, _) -> confirmations.merge(confirm.message(), 1, Integer::sum));
            node.hear(Forward.class, (forward, from) -> {
                messages.add(forward.message());
                node.send(from, new Confirm(forward.message()));
            });
        }

        @Override
        void accept(long message) {
            super.accept(message);
            node.after(0, () -> {
                do {
                    node.peers().forEach(peer -> node.send(peer, new Forward(message)));
                } while (!node.waitUntil(() ->
                        confirmations.getOrDefault(message, 0) >= node.peers().size(), 1_000));
            });
        }
    });
}
