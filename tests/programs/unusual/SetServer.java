//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.1

import module java.base;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Serves g-set for the programs in this folder. Each is correct without faults, and uses the JDK in an unusual way. */
final class SetServer {
    private static final JsonMapper JSON = new JsonMapper();

    interface Adder {
        void add(long element) throws Exception;
    }

    private SetServer() {
    }

    static void serve(Adder adder, Callable<Collection<Long>> reader) throws Exception {
        serve(IO::readln, adder, adder, reader);
    }

    static void serve(Callable<String> input, Adder ofClient, Adder ofPeer, Callable<Collection<Long>> reader)
            throws Exception {
        List<JsonNode> peers = new ArrayList<>();
        while (input.call() instanceof String line) {
            JsonNode message = JSON.readTree(line);
            JsonNode self = message.get("dest");
            JsonNode body = message.get("body");
            String type = body.get("type").asString();
            Map<String, Object> reply = new TreeMap<>(Map.of("type", type + "_ok"));
            switch (type) {
                case "init" -> body.get("node_ids").valueStream().filter(id -> !id.equals(self)).forEach(peers::add);
                case "add" -> {
                    ofClient.add(body.get("element").asLong());
                    peers.forEach(peer -> send(self, peer, Map.of("type", "gossip", "element", body.get("element"))));
                }
                case "gossip" -> ofPeer.add(body.get("element").asLong());
                default -> reply.put("value", reader.call());
            }
            if (body.has("msg_id")) {
                reply.put("in_reply_to", body.get("msg_id"));
                send(self, message.get("src"), reply);
            }
        }
    }

    private static void send(JsonNode from, JsonNode to, Object body) {
        IO.println(JSON.writeValueAsString(Map.of("src", from, "dest", to, "body", body)));
    }
}
