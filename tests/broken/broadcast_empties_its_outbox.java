///usr/bin/env jbang "$0" "$@" ; exit $?
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.1
//SOURCES ../../lib/Maelstrom.java
//SOURCES Messages.java

// level: 3c
//
// The bug: when a peer has answered, its whole outbox is emptied, with the values that came in after the request had
// left.

void main() {
    Maelstrom.serve(node -> new Messages(node) {
        record Deliver(Set<Long> messages) {}
        record DeliverOk() {}

        final Map<String, Set<Long>> outboxes = new HashMap<>();

        {
            node.peers().forEach(peer -> outboxes.put(peer, new TreeSet<>()));
            node.on(Deliver.class, news -> {
                messages.addAll(news.messages());
                return new DeliverOk();
            });
            outboxes.forEach((peer, outbox) -> node.every(100, () -> {
                if (!outbox.isEmpty()) {
                    node.rpc(peer, new Deliver(outbox), DeliverOk.class, 1_000);
                    outbox.clear();
                }
            }));
        }

        @Override
        void accept(long message) {
            super.accept(message);
            outboxes.values().forEach(outbox -> outbox.add(message));
        }
    });
}
