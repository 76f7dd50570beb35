//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.1
//SOURCES Server.java
// level: 3a
// A read goes around the synchronized view. No code of the program runs between two elements.

final Server server = new Server();
final Set<Long> values = new HashSet<>();
final Set<Long> guarded = Collections.synchronizedSet(values);

void main() {
    server.acknowledge("broadcast", body -> guarded.add(body.get("message").asLong()));
    server.answer("read", _ -> Map.of("messages", read()));
    server.serve(Thread::startVirtualThread);
}

List<Long> read() {
    List<Long> all = new ArrayList<>();
    values.forEach(all::add); // fix: guarded.forEach(all::add);
    return all;
}
