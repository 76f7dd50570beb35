//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.1
//SOURCES Server.java
// level: 3a
// A synchronized set does not protect its iterator. A future swallows the exception.

final Server server = new Server();
final Set<Long> values = Collections.synchronizedSet(new HashSet<>());

void main() {
    server.acknowledge("broadcast", body -> values.add(body.get("message").asLong()));
    server.answer("read", _ -> Map.of("messages", read()));
    server.serve(CompletableFuture::runAsync);
}

List<Long> read() {
    List<Long> all = new ArrayList<>();
    for (long value : values) { // fix: for (long value : values.toArray(new Long[0])) {
        all.add(value);
    }
    return all;
}
