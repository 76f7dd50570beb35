//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.1
//SOURCES Server.java
// level: 3a
// Two threads can copy the same list, and then the later copy replaces the earlier one.

final Server server = new Server();
final AtomicReference<List<Long>> values = new AtomicReference<>(List.of());

void main() {
    server.acknowledge("broadcast", body -> add(body.get("message").asLong()));
    server.answer("read", _ -> Map.of("messages", values.get()));
    server.serve(Executors.newFixedThreadPool(4));
}

void add(long value) {
    UnaryOperator<List<Long>> append = old -> Stream.concat(old.stream(), Stream.of(value)).toList();
    values.set(append.apply(values.get())); // fix: values.updateAndGet(append);
}
