//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.1
//SOURCES Server.java
// level: 3a
// The first attempt is right. A retry reads the head twice, and drops what is added in between.

final Server server = new Server();
final AtomicReference<Link> head = new AtomicReference<>();

record Link(long value, Link rest) {
}

void main() {
    server.acknowledge("broadcast", body -> add(body.get("message").asLong()));
    server.answer("read", _ -> Map.of("messages",
            Stream.iterate(head.get(), Objects::nonNull, Link::rest).map(Link::value).distinct().toList()));
    server.serve(Executors.newVirtualThreadPerTaskExecutor());
}

void add(long value) {
    Link expected = head.get();
    Link link = new Link(value, expected);
    while (!head.compareAndSet(expected, link)) {
        link = new Link(value, head.get());
        expected = head.get(); // fix: expected = link.rest();
    }
}
