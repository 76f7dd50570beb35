///usr/bin/env jbang "$0" "$@" ; exit $?
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.1
//SOURCES ../../lib/Maelstrom.java
//SOURCES ../broken/Logs.java

// level: 5b
//
// The key decides which node keeps a log. The others pass each request on to it.

void main() {
    Maelstrom.serve(node -> new Logs(node) {
        String leader(String key) {
            return node.nodes().get(Math.floorMod(key.hashCode(), node.nodes().size()));
        }

        @Override
        long send(String key, long msg) {
            return leader(key).equals(node.id()) ? super.send(key, msg)
                    : node.rpc(leader(key), new Send(key, msg), SendOk.class).offset();
        }

        @Override
        List<List<Long>> poll(String key, long offset) {
            return leader(key).equals(node.id()) ? super.poll(key, offset) : node.rpc(leader(key),
                    new Poll(Map.of(key, offset)), PollOk.class).msgs().getOrDefault(key, List.of());
        }
    });
}
