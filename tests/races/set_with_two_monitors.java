//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.1
//SOURCES Server.java
// level: 3a
// Writers and readers take two monitors in opposite orders.

final Server server = new Server();
final Set<Long> index = new HashSet<>();
final List<Long> log = new ArrayList<>();

void main() {
    server.acknowledge("broadcast", body -> add(body.get("message").asLong()));
    server.answer("read", _ -> Map.of("messages", read()));
    server.serve(Executors.newVirtualThreadPerTaskExecutor());
}

void add(long value) {
    synchronized (index) {
        synchronized (log) {
            if (index.add(value)) {
                log.add(value);
            }
        }
    }
}

List<Long> read() {
    synchronized (log) { // fix: synchronized (index) {
        synchronized (index) { // fix: synchronized (log) {
            return List.copyOf(log.subList(0, index.size()));
        }
    }
}
