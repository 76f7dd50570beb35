//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.1
//SOURCES Server.java
// level: 4
// Only this node adds to its element of the vector, but it does so on several threads.

final Server server = new Server();
final long[] counts = new long[64];

void main() {
    server.acknowledge("add", body -> add(ownSlot(), body.get("delta").asLong()));
    server.answer("read", _ -> Map.of("value", Arrays.stream(snapshot()).sum()));
    server.acknowledge("gossip", body -> merge(body.get("slot").asInt(), body.get("count").asLong()));
    Executors.newSingleThreadScheduledExecutor().scheduleAtFixedRate(this::gossip, 300, 300, TimeUnit.MILLISECONDS);
    server.serve(Executors.newFixedThreadPool(4));
}

int ownSlot() {
    return Integer.parseInt(server.id.substring(1));
}

void add(int slot, long delta) { // fix: synchronized void add(int slot, long delta) {
    counts[slot] += delta;
}

synchronized void merge(int slot, long count) {
    counts[slot] = Math.max(counts[slot], count);
}

synchronized long[] snapshot() {
    return counts.clone();
}

void gossip() {
    for (String peer : server.peers) {
        server.send(peer, Map.of("type", "gossip", "slot", ownSlot(), "count", snapshot()[ownSlot()]));
    }
}
