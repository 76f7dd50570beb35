//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.1
//SOURCES Server.java
// level: 2
// Each call of the counter is atomic, but another thread can come between the two.

final Server server = new Server();
final AtomicLong count = new AtomicLong();

void main() {
    server.answer("generate", _ -> Map.of("id", server.id + "-" + next()));
    server.serve(task -> new Thread(task).start());
}

long next() {
    count.incrementAndGet();
    return count.get(); // fix: return count.incrementAndGet();
}
