//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.1
//SOURCES Server.java
// level: 3a
// The file is replaced atomically, but two threads can begin with the same contents.

import static java.nio.file.StandardCopyOption.ATOMIC_MOVE;

final Server server = new Server();

void main() throws IOException {
    Path file = Files.writeString(Path.of(System.getenv("MAELSTROM_DISK"), "values"), "");
    server.acknowledge("broadcast", body -> add(file, body.get("message").asLong()));
    server.answer("read", _ -> Map.of("messages", read(file)));
    server.serve(Executors.newCachedThreadPool());
}

void add(Path file, long value) { // fix: synchronized void add(Path file, long value) {
    Path draft = file.resolveSibling("draft-" + value);
    try {
        Files.writeString(draft, Files.readString(file) + value + "\n");
        Files.move(draft, file, ATOMIC_MOVE);
    } catch (IOException e) {
        throw new UncheckedIOException(e);
    }
}

List<Long> read(Path file) {
    try {
        return Files.readAllLines(file).stream().map(Long::valueOf).distinct().toList();
    } catch (IOException e) {
        throw new UncheckedIOException(e);
    }
}
