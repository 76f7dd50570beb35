///usr/bin/env jbang "$0" "$@" ; exit $?
//DESCRIPTION Registers (levels 7c and 7d): a majority of the nodes decides, and remembers it on disk
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.1
//SOURCES ../Maelstrom.java CasPaxos.java Registers.java

import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

// maelstrom test --bin lib/examples/majority.java
// test: -w lin-kv --node-count 3 --concurrency 2n --time-limit 20 --rate 100 --nemesis kill,partition
//
// What it is: quorum.java with a disk. A node writes its copy of a register to a file before it answers a prepare or an
// accept, and reads the file when it starts.
//
// Why it is right: a node that agrees to a prepare must refuse lower ballots, and one that agrees to an accept must
// keep the value. A killed node has forgotten neither, so to the others it has only been slow.
//
// What it costs: the messages of quorum.java, and for each operation 2 synced writes to each disk.
//
// What is wrong: the file only grows.

Path file; // a copy on each line; the last one of a register counts

void main() {
    Maelstrom.serve(node -> {
        file = node.disk().resolve(node.id());
        new CasPaxos(node, load(node), this::save).serve();
    });
}

/** DSYNC waits for the disk. A power failure can leave half a line, so the new one begins with a line end. */
void save(CasPaxos.Copy copy) {
    try {
        Files.writeString(file, "\n" + JsonMapper.shared().writeValueAsString(copy), StandardOpenOption.CREATE,
                StandardOpenOption.APPEND, StandardOpenOption.DSYNC);
    } catch (IOException e) {
        throw new UncheckedIOException(e);
    }
}

List<CasPaxos.Copy> load(Maelstrom.Node node) throws IOException {
    List<CasPaxos.Copy> copies = new ArrayList<>();
    byte[] bytes = Files.exists(file) ? Files.readAllBytes(file) : new byte[0]; // may end inside a character
    for (String line : new String(bytes, StandardCharsets.UTF_8).split("\n")) {
        if (line.isEmpty()) {
            continue; // the file begins with a line end
        }
        try {
            copies.add(JsonMapper.shared().readValue(line, CasPaxos.Copy.class));
        } catch (JacksonException e) {
            node.log("Skipping half a line: " + line);
        }
    }
    return copies;
}
