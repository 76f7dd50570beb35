//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.1
//SOURCES Server.java
// level: 3a
// A writer formats with its lock held, and so takes the node's monitor inside it.

final Server server = new Server();
final PrintWriter log = new PrintWriter(System.err, true);
final Set<Long> values = new ConcurrentSkipListSet<>();

void main() {
    server.acknowledge("broadcast", body -> add(body.get("message").asLong()));
    server.answer("read", _ -> Map.of("messages", read()));
    server.serve(Executors.newFixedThreadPool(4));
}

synchronized void add(long value) {
    values.add(value);
    log.println("added"); // fix: System.err.println("added");
}

List<Long> read() {
    log.format("reading %s%n", this);
    return List.copyOf(values);
}

@Override
public synchronized String toString() {
    return values.size() + " values";
}
