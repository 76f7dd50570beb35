//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.1
//SOURCES Server.java
// level: 3b
// A value that arrives while the timer sends its batch is cleared without being sent.

final Server server = new Server();
final ScheduledExecutorService timers = Executors.newScheduledThreadPool(4);
final Set<Long> values = new ConcurrentSkipListSet<>();
final Set<Long> unsent = new ConcurrentSkipListSet<>();

void main() {
    server.acknowledge("broadcast", body -> add(body.get("message").asLong()));
    server.answer("read", _ -> Map.of("messages", List.copyOf(values)));
    server.acknowledge("gossip", body -> body.get("values").forEach(value -> values.add(value.asLong())));
    timers.scheduleAtFixedRate(this::gossip, 200, 200, TimeUnit.MILLISECONDS);
    server.serve(timers);
}

void add(long value) {
    values.add(value);
    unsent.add(value);
}

void gossip() {
    List<Long> batch = List.copyOf(unsent);
    if (!batch.isEmpty()) {
        server.peers.forEach(peer -> server.send(peer, Map.of("type", "gossip", "values", batch)));
        unsent.clear(); // fix: unsent.removeAll(batch);
    }
}
