///usr/bin/env jbang "$0" "$@" ; exit $?
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.1
//SOURCES ../../../lib/Maelstrom.java
//SOURCES KafkaServer.java

// A naive solution of 5b: a whole log is one value in lin-kv, so each send reads all of it, and sends it back twice.

void main() {
    Maelstrom.serve(node -> new KeyPerLog(node).registerHandlers());
}

static class KeyPerLog extends KafkaServer {

    KeyPerLog(Maelstrom.Node node) {
        super(node);
    }

    @Override
    long append(String key, long message) {
        while (true) {
            List<Long> before = readLog(key);
            List<Long> after = new ArrayList<>(before);
            after.add(message);
            try {
                node.linKv().casOrCreate("log/" + key, before, after);
                return before.size();
            } catch (Maelstrom.RpcError error) {
                boolean hasLostRace = error.code() == Maelstrom.Code.PRECONDITION_FAILED;
                if (!hasLostRace) {
                    throw error;
                }
            }
        }
    }

    @Override
    List<Long> readFrom(String key, long offset) {
        return readLog(key).stream().skip(offset).toList();
    }

    List<Long> readLog(String key) {
        return node.linKv().readList("log/" + key, Long.class);
    }
}
