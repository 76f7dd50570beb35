//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.1
//SOURCES Server.java
// level: 3a
// A read takes the node's monitor inside that of the Vector, and a write takes them in the other order.

final Server server = new Server();
final List<Long> log = new Vector<>();
final Set<Long> index = new HashSet<>();

void main() {
    server.acknowledge("broadcast", body -> add(body.get("message").asLong()));
    server.answer("read", _ -> Map.of("messages", read()));
    server.serve(Executors.newFixedThreadPool(4));
}

synchronized void add(long value) {
    log.add(value);
}

synchronized void index(long value) {
    index.add(value);
}

List<Long> read() {
    log.forEach(this::index); // fix: List.copyOf(log).forEach(this::index);
    synchronized (this) {
        return List.copyOf(index);
    }
}
