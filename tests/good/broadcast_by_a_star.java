///usr/bin/env jbang "$0" "$@" ; exit $?
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.1
//SOURCES ../../lib/Maelstrom.java
//SOURCES ../broken/Messages.java

// level: 3c
//
// A topology of its own: the first node is the hub. Each second, a leaf sends it all values and gets all back.

void main() {
    Maelstrom.serve(node -> new Messages(node) {
        record Exchange(Set<Long> messages) {}
        record ExchangeOk(Set<Long> messages) {}

        {
            node.on(Exchange.class, exchange -> {
                messages.addAll(exchange.messages());
                return new ExchangeOk(messages);
            });
            String hub = node.nodes().getFirst();
            if (!node.id().equals(hub)) {
                node.every(1_000, () -> messages.addAll(
                        node.rpc(hub, new Exchange(messages), ExchangeOk.class).messages()));
            }
        }
    });
}
