//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.2.4
//SOURCES lib/Maelstrom.java

// test: -w broadcast --node-count 1 --concurrency 20 --time-limit 12 --rate 10 --nemesis kill --nemesis-interval 2
//
// Appends each value to a file before it replies. With the argument "buggy", it does not sync the file.

import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.DSYNC;

record Topology() {}
record TopologyOk() {}
record Broadcast(long message) {}
record BroadcastOk() {}
record Read() {}
record ReadOk(List<Long> messages) {}

void append(Path file, long value, boolean syncs) {
    OpenOption[] options = syncs ? new OpenOption[] {CREATE, APPEND, DSYNC} : new OpenOption[] {CREATE, APPEND};
    try {
        Files.writeString(file, "\n" + value + ";", options);
    } catch (IOException e) {
        throw new UncheckedIOException(e);
    }
}

/** Skips a line without its semicolon, which a power failure has torn. */
List<Long> load(Path file) {
    if (!Files.exists(file)) {
        return List.of();
    }
    try {
        return Files.readAllLines(file).stream()
                .filter(line -> line.endsWith(";"))
                .map(line -> Long.valueOf(line.replace(";", "")))
                .toList();
    } catch (IOException e) {
        throw new UncheckedIOException(e);
    }
}

void main(String... args) {
    boolean syncs = !List.of(args).contains("buggy");
    Maelstrom.serve(node -> {
        Path file = node.disk().resolve("wal");
        node.on(Topology.class, _ -> new TopologyOk());
        node.on(Read.class, _ -> new ReadOk(load(file)));
        node.on(Broadcast.class, request -> {
            append(file, request.message(), syncs);
            return new BroadcastOk();
        });
    });
}
