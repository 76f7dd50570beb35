///usr/bin/env jbang "$0" "$@" ; exit $?
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.1
//SOURCES ../../lib/Maelstrom.java
//SOURCES Messages.java

// level: 3c
//
// The bug: each round of gossip plans the next one at its end. A round that waits in vain for a peer ends with an
// error, and is the last.

void main() {
    Maelstrom.serve(node -> new Messages(node) {
        record Exchange(Set<Long> messages) {}
        record ExchangeOk(Set<Long> messages) {}

        {
            node.on(Exchange.class, exchange -> {
                messages.addAll(exchange.messages());
                return new ExchangeOk(messages);
            });
            node.after(300, this::gossip);
        }

        void gossip() {
            for (String peer : node.peers()) {
                messages.addAll(node.rpc(peer, new Exchange(messages), ExchangeOk.class, 5_000).messages());
            }
            node.after(300, this::gossip);
        }
    });
}
