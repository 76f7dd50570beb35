//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.1
//SOURCES Server.java
// level: 3b
// The timer iterates over a list that handlers add to. The exception ends it for good.

final Server server = new Server();
final ScheduledExecutorService timers = Executors.newScheduledThreadPool(4);
final Set<Long> values = new ConcurrentSkipListSet<>();
final List<Long> unsent = Collections.synchronizedList(new ArrayList<>());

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
    List<Long> sent = new ArrayList<>();
    for (long value : unsent) { // fix: for (long value : unsent.toArray(new Long[0])) {
        server.peers.forEach(peer -> server.send(peer, Map.of("type", "gossip", "values", List.of(value))));
        sent.add(value);
    }
    unsent.removeAll(sent);
}
