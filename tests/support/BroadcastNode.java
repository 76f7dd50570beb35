import module java.base;

/** A small node for level 3, with a test line as in its starter. Tests choose what it does with a client's value. */
final class BroadcastNode {
    /** Sends a value to each peer once, which passes 3b and fails 3c. */
    static final String SENDS_ONCE = "node.peers().forEach(peer -> node.send(peer, new News(value)));";

    private static final String SCRIPT =
            """
            //JAVA 25+
            //DEPS tools.jackson.core:jackson-databind:3.3.1
            //SOURCES %s
            // test: -w broadcast --node-count 5 --time-limit 20 --rate 10
            record Topology() {}
            record TopologyOk() {}
            record Broadcast(long message) {}
            record BroadcastOk() {}
            record Read() {}
            record ReadOk(Set<Long> messages) {}
            record News(long value) {}
            record Ask(long value) {}
            record AskOk() {}

            Set<Long> values = new TreeSet<>();
            Map<String, Set<Long>> outboxes = new TreeMap<>();

            void spread(Maelstrom.Node node, long value) {
                %s
            }

            void main() {
                Maelstrom.serve(node -> {
                    node.on(Topology.class, _ -> new TopologyOk());
                    node.on(Read.class, _ -> new ReadOk(values));
                    node.hear(News.class, (news, _) -> values.add(news.value()));
                    node.on(Ask.class, ask -> {
                        values.add(ask.value());
                        return new AskOk();
                    });
                    node.on(Broadcast.class, request -> {
                        values.add(request.message());
                        spread(node, request.message());
                        return new BroadcastOk();
                    });
                });
            }
            """;

    private BroadcastNode() {}

    /** Writes {@code broadcast.java}, and returns the place of the given statements, as the bench names it. */
    static String write(Path folder, String statements) throws IOException {
        String script = SCRIPT.formatted(Shell.home().resolve("lib/Maelstrom.java"), statements);
        Files.writeString(folder.resolve("broadcast.java"), script);
        return "broadcast.java:" + script.substring(0, script.indexOf(statements)).lines().count();
    }
}
