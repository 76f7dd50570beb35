///usr/bin/env jbang "$0" "$@" ; exit $?
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.1
//SOURCES ../../../lib/Maelstrom.java
//SOURCES KafkaServer.java

// A naive solution of 5b: each message has a key of its own in lin-kv, so a poll costs one read for each message.

void main() {
    Maelstrom.serve(node -> new KeyPerMessage(node).registerHandlers());
}

static class KeyPerMessage extends KafkaServer {

    KeyPerMessage(Maelstrom.Node node) {
        super(node);
    }

    @Override
    long append(String key, long message) {
        long length = node.linKv().update("length/" + key, 0L, old -> old + 1);
        long offset = length - 1;
        node.linKv().write(messageKey(key, offset), message);
        return offset;
    }

    /** Stops at the first missing message, which may be one that another node is about to write. */
    @Override
    List<Long> readFrom(String key, long offset) {
        List<Long> messages = new ArrayList<>();
        while (true) {
            Long next = node.linKv().readOr(messageKey(key, offset + messages.size()), null, Long.class);
            if (next == null) {
                return messages;
            }
            messages.add(next);
        }
    }

    static String messageKey(String key, long offset) {
        return "message/" + key + "/" + offset;
    }
}
