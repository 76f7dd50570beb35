///usr/bin/env jbang "$0" "$@" ; exit $?
//DESCRIPTION Broadcast on nodes that are killed and come back: each value is on disk before a node answers
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.1
//SOURCES ../Maelstrom.java

// maelstrom test --bin lib/examples/write_ahead.java
// test: -w broadcast --node-count 5 --time-limit 20 --rate 10 --nemesis kill,partition
//
// What it is: retry.java with a disk. A killed node starts again, and has forgotten everything. So a node writes each
// value to a file before it answers. When it starts, it reads the file, and tells its peers all that is in it.
//
// Why it is right: an answer is a promise, because whoever gets it, client or peer, does not send the value again. Say
// n0 acknowledges 7, and is killed before n3 has heard of it. When n0 is back, it finds 7 in its file, and repeats it
// until n3 answers. By then, 7 is in n3's file, too.
//
// What it costs: on each node, a synced write for each value. A restart costs a message to each peer, with all
// values. Otherwise the nodes send no more than those of retry.java.
//
// What is wrong: the file only grows; databases replace it by a snapshot now and then. They also give each entry
// a checksum, which reveals more kinds of damage than a missing end.

record Topology() {}
record TopologyOk() {}
record Broadcast(long message) {}
record BroadcastOk() {}
record Read() {}
record ReadOk(Set<Long> messages) {}

/** From node to node: values that the sender has on disk; and the receiver's answer, when it has them there, too. */
record News(Set<Long> messages) {}
record NewsOk() {}

final long RETRY_MILLIS = 500; // as in retry.java

Maelstrom.Node node;
Path file; // on each line, a value and a semicolon
final Set<Long> messages = new TreeSet<>(); // the same values

void load() {
    try {
        if (Files.exists(file)) { // otherwise this is the node's first start
            for (String line : Files.readAllLines(file)) {
                if (line.endsWith(";")) { // otherwise it is torn, and got no reply
                    messages.add(Long.valueOf(line.replace(";", "")));
                }
            }
        }
    } catch (IOException e) {
        throw new UncheckedIOException(e);
    }
}

/** First the disk, for which DSYNC waits, and then the memory. If the disk is full, the sender gets an error. */
void keep(long message) {
    if (!messages.contains(message)) {
        try { // after a torn line, this one still begins a line
            Files.writeString(file, "\n" + message + ";", StandardOpenOption.CREATE, StandardOpenOption.APPEND,
                    StandardOpenOption.DSYNC);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        messages.add(message);
    }
}

void tellAll(Set<Long> values) {
    node.peers().forEach(peer -> node.after(0, () -> tell(peer, new News(values))));
}

void tell(String peer, News news) {
    while (true) {
        try {
            node.rpc(peer, news, NewsOk.class, RETRY_MILLIS);
            return;
        } catch (Maelstrom.RpcError e) {
            node.log(e.getMessage() + ": trying again");
            node.sleep(RETRY_MILLIS); // a peer whose disk is full answers at once
        }
    }
}

void main() {
    Maelstrom.serve(node -> {
        this.node = node;
        file = node.disk().resolve(node.id());
        load();
        if (!messages.isEmpty()) {
            tellAll(messages); // this node was killed, and nobody knows whom it had told
        }
        node.on(Topology.class, _ -> new TopologyOk());
        node.on(Broadcast.class, request -> {
            keep(request.message());
            tellAll(Set.of(request.message()));
            return new BroadcastOk();
        });
        node.on(News.class, news -> {
            news.messages().forEach(this::keep);
            return new NewsOk();
        });
        node.on(Read.class, _ -> new ReadOk(messages));
    });
}
