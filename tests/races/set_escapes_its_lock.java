//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.1
//SOURCES Server.java
// level: 3a
// The reply holds a view of the set, which is serialized after the lock is released.

final Server server = new Server();
final Set<Long> values = new HashSet<>();

void main() {
    server.acknowledge("broadcast", body -> add(body.get("message").asLong()));
    server.answer("read", _ -> Map.of("messages", read()));
    server.serve(task -> new Thread(task).start());
}

synchronized void add(long value) {
    values.add(value);
}

synchronized Collection<Long> read() {
    return Collections.unmodifiableSet(values); // fix: return List.copyOf(values);
}
