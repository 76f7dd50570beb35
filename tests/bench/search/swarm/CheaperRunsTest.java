import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import module java.base;
import bench.engine.CostModel;
import bench.engine.sim.Player;
import bench.run.TestOption;
import bench.run.TestOptions;
import bench.search.pool.SimulationPool;
import bench.search.swarm.Replacement;
import bench.search.swarm.SwarmResult;
import bench.search.swarm.SwarmResult.Ending;
import bench.search.swarm.SwarmSearch;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A randomized run without a verdict is no evidence, so a cheaper one takes its place. */
@Tag("slow")
class CheaperRunsTest {

    private static final String HEADER =
            "//DEPS tools.jackson.core:jackson-databind:3.3.1\n//SOURCES " + Shell.home() + "/lib/Maelstrom.java\n";

    /** A broadcast that tries to send each value a number of times, and has a heartbeat of half a megabyte. */
    private static final String NODE =
            """
            record Topology() {} record TopologyOk() {}
            record Broadcast(long message) {} record BroadcastOk() {}
            record Read() {} record ReadOk(Set<Long> messages) {}
            record Gossip(long message) {} record GossipOk() {}
            record Ping(String text) {}
            final Set<Long> messages = new TreeSet<>();
            void main() {
                Maelstrom.serve(node -> {
                    node.on(Topology.class, _ -> new TopologyOk());
                    node.on(Broadcast.class, request -> {
                        messages.add(request.message());
                        %s
                        for (String peer : node.peers()) node.after(0, () -> {
                            for (int tries = 0; tries < %d; tries++) {
                                try { node.rpc(peer, new Gossip(request.message()), GossipOk.class, 1000); return; }
                                catch (Maelstrom.RpcError _) {}
                            }
                        });
                        return new BroadcastOk();
                    });
                    node.on(Gossip.class, gossip -> { messages.add(gossip.message()); return new GossipOk(); });
                    node.on(Read.class, _ -> new ReadOk(messages));
                    node.hear(Ping.class, (_, _) -> {});
                    node.every(2000, () -> node.sendAll(node.peers(), new Ping("x".repeat(500_000))));
                });
            }
            """;

    private static final TestOptions OFFICIAL =
            Scripts.parse(List.of("-w broadcast --node-count 5 --nemesis partition --require safety".split(" ")), 1);

    private static final TestOptions LONG_PARTITION = OFFICIAL.stressed(60, 0.3, 3_000);

    @TempDir private Path folder;

    private SwarmResult searchOneRun(String onBroadcast, int tries) throws Exception {
        Player player = Scripts.compile("node", NODE.formatted(onBroadcast, tries), folder).player("node");
        SwarmSearch search = Searches.of(OFFICIAL, CostModel.IN_JVM, LONG_PARTITION);
        try (SimulationPool pool = new SimulationPool(1, () -> player)) {
            return search.runUntil(OptionalInt.of(1), SwarmSearch.Until.FAILURE, pool, (_, _) -> {});
        }
    }

    @Test
    void fewerNodesShowWhatALongPartitionLoses() throws Exception {
        SwarmResult result = searchOneRun("", 25);

        TestOptions failed = result.failure().orElseThrow().run().test();
        assertEquals("invalid: lost", result.failure().get().run().result().cause().toString());
        assertEquals(2, failed.get(TestOption.NODE_COUNT));
        assertEquals(LONG_PARTITION.timeLimitSeconds(), failed.timeLimitSeconds());
    }

    @Test
    void theFixedVersionPassesWithTheSameHeartbeat() throws Exception {
        SwarmResult result = searchOneRun("", Integer.MAX_VALUE);

        assertEquals(1, result.validRuns());
        assertEquals(List.of(Ending.CUT_SHORT), result.replacements().stream().map(Replacement::ending).toList());
        assertEquals(List.of(), result.undecidedKinds());
    }

    @Test
    void aNodeThatNeedsItsWholeClusterIsUndecidedAndDoesNotFail() throws Exception {
        SwarmResult result = searchOneRun("node.send(\"n4\", new Ping(\"\"));", Integer.MAX_VALUE);

        assertFalse(result.showsBug());
        assertEquals(1, result.undecidedKinds().size());
    }

    @Test
    void aRunThatCongestsTheNetworkIsReplaced() throws Exception {
        // On five nodes, this is more than may be in flight.
        String burst = "for (int i = 0; i < 26_000; i++) node.sendAll(node.peers(), new Ping(\"\"));";

        SwarmResult result = searchOneRun("if (request.message() == 0) " + burst, 25);

        assertEquals("invalid: lost", result.failure().orElseThrow().run().result().cause().toString());
        assertEquals(Ending.CUT_SHORT, result.replacements().getFirst().ending());
    }

    @Test
    void aLevelWithAnUndecidedKindIsNotPassed() throws IOException {
        String flood = "node.every(10, () -> node.sendAll(node.peers(), new Ping(\"x\".repeat(90_000))))";
        String floodInLongRuns = "node.after(45_000, () -> " + flood + ");";
        String node = NODE.formatted("", Integer.MAX_VALUE).replaceFirst("node.every\\(2000.*", floodInLongRuns);
        Files.writeString(folder.resolve("node.java"), HEADER + node);

        JsonResult result = JsonResult.run(folder, "challenge 3c node.java --search-seed 1 --other-runs 3".split(" "));

        assertEquals(2, result.status(), result::toString);
        assertEquals("unknown", result.json().required("verdict").asString());
        String out = result.output().out();
        assertFalse(out.contains("Everything looks good") || out.contains("is passed"), out);
        String lastLines = out.substring(out.indexOf("✗"));
        assertTrue(lastLines.contains("\"very long partition\"") && lastLines.contains("ping"), out);
        assertTrue(lastLines.strip().endsWith(result.finding("search-undecided").required("repeat").asString()), out);
    }

    @Test
    void aQueueWithTooManyOrdersIsCheckedInRunsWithFewerRequests() throws IOException {
        Files.writeString(
                folder.resolve("QueueWorkload.java"),
                """
                import module java.base;
                class QueueWorkload implements bench.spec.LinearizableSpec<List<Long>> {
                    record Put(long item) {} record PutOk() {} record Take() {} record TakeOk(List<Long> items) {}
                    public Record request(Client client) {
                        return client.random().nextInt(40) == 0 ? new Take() : new Put(client.number());
                    }
                    public List<Long> initial() { return List.of(); }
                    public Step<List<Long>> step(List<Long> queue, Record request) {
                        return request instanceof Put(long item)
                                ? new Step<>(Stream.concat(queue.stream(), Stream.of(item)).toList(), new PutOk())
                                : new Step<>(List.of(), new TakeOk(queue));
                    }
                }
                """);
        Files.writeString(
                folder.resolve("queue.java"),
                HEADER
                        + """
                        record Put(long item) {} record PutOk() {} record Take() {} record TakeOk(List<Long> items) {}
                        final Deque<Long> items = new ArrayDeque<>();
                        void main() {
                            Maelstrom.serve(node -> {
                                node.on(Put.class, request -> {
                                    node.sleep(node.random().nextInt(2));
                                    items.add(request.item());
                                    return new PutOk();
                                });
                                node.on(Take.class, _ -> {
                                    TakeOk all = new TakeOk(List.copyOf(items));
                                    items.clear();
                                    return all;
                                });
                            });
                        }
                        """);

        String test = "test -w QueueWorkload.java --bin queue.java --node-count 1 --concurrency 3 --time-limit 2";
        JsonResult result = JsonResult.run(folder, (test + " --search-seed 1 --other-runs 3").split(" "));

        assertEquals(0, result.status(), result::toString);
        assertTrue(result.finding("runs-with-too-many-orders").toString().contains("brief"), result::toString);
        assertTrue(result.output().out().contains("also in 3 randomized runs"), result::toString);
    }
}
