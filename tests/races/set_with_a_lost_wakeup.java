//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.1
//SOURCES Server.java
// level: 3a
// The writer can notify a handler before that has begun to wait.

final Server server = new Server();
final Set<Long> values = new ConcurrentSkipListSet<>();
final ExecutorService writer = Executors.newSingleThreadExecutor();

void main() {
    server.acknowledge("broadcast", body -> add(body.get("message").asLong()));
    server.answer("read", _ -> Map.of("messages", List.copyOf(values)));
    server.serve(Executors.newFixedThreadPool(4));
}

void add(long value) {
    Lock lock = new ReentrantLock();
    Condition written = lock.newCondition();
    writer.execute(() -> {
        lock.lock();
        values.add(value);
        written.signal();
        lock.unlock();
    });
    boolean wasMissing = !values.contains(value);
    lock.lock();
    if (wasMissing) { // fix: while (!values.contains(value)) {
        written.awaitUninterruptibly();
    }
    lock.unlock();
}
