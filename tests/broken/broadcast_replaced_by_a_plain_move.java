///usr/bin/env jbang "$0" "$@" ; exit $?
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.1
//SOURCES ../../lib/Maelstrom.java
//SOURCES Messages.java
//SOURCES Retry.java
//SOURCES SavedMessages.java

// level: 8
//
// The bug: the move lacks ATOMIC_MOVE, so there is a moment without the old file and without the new one.

void main() {
    Maelstrom.serve(node -> new SavedMessages(node) {
        record Gossip(Set<Long> messages) {}

        @Override
        void begin() {
            node.hear(Gossip.class, (gossip, _) -> messages.addAll(gossip.messages()));
            node.every(1_000, () -> node.peers().forEach(peer -> node.send(peer, new Gossip(messages))));
        }

        @Override
        void accept(long message) {
            messages.add(message);
            try {
                Path draft = Files.write(file.resolveSibling("draft"), messages.stream().map(String::valueOf).toList());
                Files.move(draft, file, StandardCopyOption.REPLACE_EXISTING);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    });
}
