//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.1
//SOURCES Server.java
// level: 3a
// The first two requests can each create the set. Each run has one chance for that.

final Server server = new Server();
final AtomicReference<Set<Long>> values = new AtomicReference<>();

void main() {
    server.acknowledge("broadcast", body -> values().add(body.get("message").asLong()));
    server.answer("read", _ -> Map.of("messages", List.copyOf(values())));
    server.serve(Executors.newCachedThreadPool());
}

Set<Long> values() {
    if (values.get() == null) {
        values.set(new ConcurrentSkipListSet<>()); // fix: values.compareAndSet(null, new ConcurrentSkipListSet<>());
    }
    return values.get();
}
