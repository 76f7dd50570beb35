//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.1
//SOURCES Server.java
// level: 4
// A method reference binds the old total, and another stores the sum.

import tools.jackson.databind.JsonNode;

final Server server = new Server();
final AtomicReference<BigInteger> own = new AtomicReference<>(BigInteger.ZERO);
final Map<String, BigInteger> others = new ConcurrentHashMap<>();

void main() {
    server.acknowledge("add", this::add);
    server.answer("read", _ -> Map.of("value", others.values().stream().reduce(own.get(), BigInteger::add)));
    server.acknowledge("gossip",
            body -> others.merge(body.get("node").asString(), body.get("total").bigIntegerValue(), BigInteger::max));
    Executors.newSingleThreadScheduledExecutor().scheduleAtFixedRate(this::gossip, 300, 300, TimeUnit.MILLISECONDS);
    server.serve(Executors.newVirtualThreadPerTaskExecutor());
}

void add(JsonNode body) {
    Optional<BigInteger> delta = body.optional("delta").map(JsonNode::bigIntegerValue);
    delta.map(own.get()::add).ifPresent(own::set); // fix: delta.ifPresent(amount -> own.updateAndGet(amount::add));
}

void gossip() {
    server.peers.stream().filter(peer -> !peer.equals(server.id))
            .forEach(peer -> server.send(peer, Map.of("type", "gossip", "node", server.id, "total", own.get())));
}
