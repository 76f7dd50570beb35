import module java.base;

/** Runs a small broadcast script on two nodes: n0 gets a value, and n1 is asked for it much later. */
final class LostValue {
    private static final String SCRIPT =
            """
            //DEPS tools.jackson.core:jackson-databind:3.3.1
            //SOURCES %s
            record Topology() {} record TopologyOk() {}
            record Broadcast(long message) {} record BroadcastOk() {}
            record Read() {} record ReadOk(Set<Long> messages) {}
            record Copy(long value) {} record CopyOk() {} record Busy() {} record Pull() {}
            final Set<Long> seen = new TreeSet<>();
            void main() { Maelstrom.serve(node -> {
                node.on(Topology.class, _ -> new TopologyOk());
                node.on(Read.class, _ -> new ReadOk(seen));
                node.on(Broadcast.class, request -> { var copy = new Copy(request.message()); seen.add(copy.value());
                    %s
                    return new BroadcastOk(); });
                %s
            }); }
            """;

    private LostValue() {}

    /**
     * @param onBroadcast line 12, which may pass {@code copy} on
     * @param setup       line 14
     */
    static Shell.Result run(Path folder, String onBroadcast, String setup) throws IOException {
        Files.writeString(
                folder.resolve("node.java"),
                SCRIPT.formatted(Shell.home().resolve("lib/Maelstrom.java"), onBroadcast, setup));
        Files.writeString(
                folder.resolve("run.scenario"),
                """
                test -w broadcast --nodes n0,n1 --latency 10 --seed 1
                ----
                1.1 s  n0 broadcast 1
                12 s  n1 read nil :final?
                """);
        return MaelstromCommand.run(folder, "test", "--scenario", "run.scenario", "--bin", "node.java");
    }
}
