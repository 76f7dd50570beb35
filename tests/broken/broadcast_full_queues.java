///usr/bin/env jbang "$0" "$@" ; exit $?
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.1
//SOURCES ../../lib/Maelstrom.java
//SOURCES Messages.java

// level: 3c
//
// The bug: a node keeps at most twelve unconfirmed values for each peer, and drops the oldest. Only a long cut fills
// such a queue.

void main() {
    Maelstrom.serve(node -> new Messages(node) {
        final Map<String, Deque<Long>> queues = new HashMap<>();

        {
            node.peers().forEach(peer -> {
                Deque<Long> queue = new ArrayDeque<>();
                queues.put(peer, queue);
                node.every(50, () -> {
                    if (!queue.isEmpty()) {
                        long first = queue.getFirst();
                        node.rpc(peer, new Broadcast(first), BroadcastOk.class, 500);
                        queue.remove(first);
                    }
                });
            });
        }

        @Override
        void accept(long message) {
            if (messages.add(message)) {
                queues.values().forEach(queue -> {
                    queue.add(message);
                    if (queue.size() > 12) {
                        queue.removeFirst();
                    }
                });
            }
        }
    });
}
