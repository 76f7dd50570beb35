import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import module java.base;
import bench.base.Context;
import bench.engine.CostModel;
import bench.run.TestOptions;
import bench.scenario.SeedText;
import bench.search.pool.SimulationPool;
import bench.search.swarm.BudgetSlice;
import bench.search.swarm.RunKind;
import bench.search.swarm.SwarmResult;
import bench.search.swarm.SwarmSearch;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** A valid run is followed by others, and does not count if one of them fails. */
class SwarmSearchTest {

    @RegisterExtension static final Workplace WORKPLACE = new Workplace();

    /** Loses a value if it gets two within 5 ms, which hardly ever happens at the rate of this test. */
    private static final String LUCKY = "tests/broken/broadcast_remembers_the_latest.java";

    private static final List<String> CALM =
            List.of("-w", "broadcast", "--node-count", "5", "--time-limit", "60", "--rate", "0.2");

    /** Broadcast on one node, which ends if the topology does not come at once. */
    private static final String HASTY =
            """
            import json, sys, time
            values = []
            for line in sys.stdin:
                message = json.loads(line)
                body = message["body"]
                reply = {"type": body["type"] + "_ok", "in_reply_to": body["msg_id"]}
                if body["type"] == "init":
                    begin = time.time()
                elif body["type"] == "topology" and time.time() - begin > 0.05:
                    sys.exit(3)
                elif body["type"] == "broadcast":
                    values.append(body["message"])
                elif body["type"] == "read":
                    reply["messages"] = values
                print(json.dumps({"src": message["dest"], "dest": message["src"], "body": reply}), flush=True)
            """;

    private static JsonResult test(String script, String... more) {
        List<String> words = new ArrayList<>(List.of("test", "--bin", Shell.home().resolve(script).toString()));
        words.addAll(CALM);
        words.addAll(List.of(more));
        return JsonResult.run(WORKPLACE.folder(), words.toArray(String[]::new));
    }

    @Test
    void theSmallestRunThatFailsIsShown() {
        JsonResult failed = test(LUCKY, "--other-runs", "200");
        Shell.Result result = failed.output();
        assertEquals(1, result.status(), result.out());
        assertFalse(result.out().contains("✓ Valid"), result.out());
        assertEquals("lost", failed.codes().getFirst());
        assertTrue(result.out().contains("--search-seed"), "a randomized run has failed: " + result.out());
        assertTrue(result.out().matches("(?s).*shrunk\\D+\\d+\\D+\\d+.*\nMessages .*"), result.out());
        assertFalse(result.out().contains("Everything looks good!"), result.out());
    }

    /** With a changed option it is no level, so the quiet run does not fail it first. */
    @Tag("slow")
    @Test
    void aScriptInThisJvmFailsBeforeALongOfficialRun(@TempDir Path folder) {
        JsonResult result =
                JsonResult.run(
                        folder,
                        "challenge",
                        "6b",
                        Shell.home().resolve("tests/broken/txn_alone.java").toString(),
                        "--time-limit",
                        "21");
        assertEquals(1, result.status(), result::toString);
        assertEquals(1, result.json().required("randomized-runs").asInt(), result::toString);
        assertFalse(result.output().out().contains("\nMessages "), "there was no official run to measure");
    }

    @Tag("slow")
    @Test
    void aSeedDecidesTheSearchOnAnyNumberOfCores(@TempDir Path folder) throws IOException {
        Set<String> outputs = new HashSet<>();
        for (int cores : List.of(1, 3)) {
            Path own = Files.createDirectory(folder.resolve("" + cores));
            Shell.Result result =
                    MaelstromCommand.run(
                            Shell.in(own),
                            cores,
                            Context.NodeLimits.DEFAULT,
                            Stream.concat(
                                            Stream.of(
                                                    "test",
                                                    "--bin",
                                                    Shell.home().resolve(LUCKY).toString(),
                                                    "--search-seed",
                                                    "42",
                                                    "--other-runs",
                                                    "200",
                                                    "--json",
                                                    "result.json"),
                                            CALM.stream())
                                    .toArray(String[]::new));
            assertEquals(1, result.status(), result.out());
            assertTrue(result.out().contains("--search-seed " + SeedText.of(42) + ";"), result.out());
            assertTrue(Files.readString(own.resolve("result.json")).contains("\"search-seed\" : 42,"));
            outputs.add(result.out().replaceAll("\\d{8}T[\\d.]+|" + Shell.Result.PROGRESS_LINE, ""));
        }
        assertEquals(1, outputs.size(), () -> String.join("\n----\n", outputs));
    }

    /** The topology comes late only under stress, and no scenario says when, if it has no operation. */
    @Tag("slow")
    @Tag("real")
    @Test
    void aRunThatBreaksBeforeItsFirstOperationIsShownAsItIs() throws IOException {
        Python.assumeSimulated();
        Files.writeString(WORKPLACE.folder().resolve("hasty.py"), HASTY);
        JsonResult result =
                JsonResult.run(
                        WORKPLACE.folder(),
                        "test",
                        "-w",
                        "broadcast",
                        "--node-count",
                        "1",
                        "--time-limit",
                        "5",
                        "--rate",
                        "10",
                        "--bin",
                        "python3 hasty.py",
                        "--other-runs",
                        "50");
        assertEquals(255, result.status(), result::toString);
        assertTrue(result.finding("crash").toString().matches(".*n0.*status 3.*"), result::toString);
        assertFalse(result.output().out().contains("shrunk"), result::toString);
    }

    @Tag("slow")
    @Test
    void aRightNodeIsValidInAllRunsOfThePlan() {
        JsonResult result =
                JsonResult.run(
                        Shell.in(WORKPLACE.folder()).with("MAELSTROM_OTHER_RUNS", ""),
                        "test",
                        "--bin",
                        Shell.home().resolve("echo.java").toString());
        assertEquals(0, result.status(), result::toString);
        assertTrue(result.json().required("randomized-runs").asInt() > 1, result::toString);
        assertTrue(result.output().out().matches("(?s).*✓ [^\n]*\n\nEverything looks good!.*"), result::toString);
    }

    /**
     * Each request leads to a message of half a megabyte, so that a few runs use up the work of the search. Each of the
     * two kinds of runs is then sure of only one run.
     */
    @Tag("slow")
    @Test
    void aNodeThatSendsMuchGetsFewerRunsAndTheSameOnAnyNumberOfCores(@TempDir Path folder) throws Exception {
        Scripts scripts =
                Scripts.compile(
                        "bulky",
"""
record Echo(Object echo) {}
record EchoOk(Object echo) {}
record Padding(String text) {}
void main() {
    Maelstrom.serve(node -> {
        node.hear(Padding.class, (_, _) -> {});
        node.on(Echo.class, it -> {
            node.send(node.id(), new Padding("x".repeat(1 << 19)));
            return new EchoOk(it.echo());
        });
    });
}\
""",
                        folder);
        TestOptions official = Scripts.parse(List.of("-w", "echo", "--node-count", "1", "--time-limit", "2"), 1);
        Set<Integer> counts = new HashSet<>();
        for (int cores : List.of(1, 3)) {
            SwarmSearch search = Searches.of(official, CostModel.IN_JVM, official.stressed(1, 20, 1));
            try (SimulationPool pool = new SimulationPool(cores, () -> scripts.player("bulky"))) {
                SwarmResult result =
                        search.runUntil(OptionalInt.empty(), SwarmSearch.Until.WRONG_ANSWER, pool, (_, _) -> {});
                assertTrue(result.endedRuns() >= 2 && result.endedRuns() < search.plan().size() / 50, result::toString);
                counts.add(result.endedRuns());
            }
        }
        assertEquals(1, counts.size(), counts::toString);
    }

    @Test
    void anInterruptedSearchGoesOnWithoutLosingARun(@TempDir Path folder) throws Exception {
        Scripts scripts =
                Scripts.compile(
                        "plain",
                        """
                        record Echo(Object echo) {}
                        record EchoOk(Object echo) {}
                        void main() { Maelstrom.serve(node -> node.on(Echo.class, it -> new EchoOk(it.echo()))); }\
                        """,
                        folder);
        TestOptions official = Scripts.parse(List.of("-w", "echo", "--node-count", "1", "--time-limit", "2"), 1);
        SwarmSearch search = Searches.of(official, CostModel.IN_JVM, official);
        try (SimulationPool pool = new SimulationPool(1, () -> scripts.player("plain"))) {
            playUntil(search, 2, pool);
            pool.submit(_ -> assertThrows(InterruptedException.class, new CountDownLatch(1)::await)); // blocks the pool
            Thread.currentThread().interrupt();
            assertThrows(InterruptedException.class, () -> playUntil(search, 5, pool));
        }
        try (SimulationPool pool = new SimulationPool(2, () -> scripts.player("plain"))) {
            assertEquals(5, playUntil(search, 5, pool).endedRuns());
        }
    }

    @Test
    void aSearchThatHasFailedBeginsNoFurtherRun(@TempDir Path folder) throws Exception {
        Scripts scripts =
                Scripts.compile(
                        "wrong",
                        """
                        record Echo() {}
                        record EchoOk(int echo) {}
                        void main() { Maelstrom.serve(node -> node.on(Echo.class, _ -> new EchoOk(0))); }\
                        """,
                        folder);
        TestOptions official = Scripts.parse(List.of("-w", "echo", "--node-count", "1", "--time-limit", "2"), 1);
        AtomicInteger begun = new AtomicInteger();
        CompletableFuture<SwarmResult> result = new CompletableFuture<>();
        RunKind counted =
                new RunKind(
                        "counted",
                        official,
                        _ -> {
                            if (begun.incrementAndGet() > 1) {
                                result.join();
                            }
                            return official;
                        },
                        RunKind.Size.USUAL,
                        OptionalInt.empty());
        BudgetSlice slice =
                new BudgetSlice(
                        BudgetSlice.Position.MAIN, BudgetSlice.Split.IN_ORDER, 1, Collections.nCopies(10, counted));
        SwarmSearch search = new SwarmSearch(official, List.of(slice), CostModel.IN_JVM, Optional.empty(), () -> false);
        try (SimulationPool pool = new SimulationPool(1, () -> scripts.player("wrong"))) {
            result.complete(search.runInBackground(OptionalInt.empty(), pool));
            assertTrue(result.join().showsBug());
            assertTrue(pool.submit(_ -> begun.get()).join() <= 2, "one run may begin before the first has counted");
        }
    }

    @Tag("slow")
    @Test
    void theirNumberCanBeChosen() {
        JsonResult result = test("broadcast.java", "--other-runs", "12");
        assertEquals(0, result.status(), result::toString);
        assertEquals(12, result.json().required("randomized-runs").asInt());
        Shell.Result refused = test("broadcast.java", "--other-runs", "0").output();
        assertEquals(254, refused.status());
        assertTrue(refused.err().contains("--other-runs"), refused.err());
    }

    @Test
    void whoNamesARunOrWantsOnlyOneGetsOne() {
        for (List<String> single : List.of(List.of("--once"), List.of("--seed", "1"))) {
            JsonResult result = test(LUCKY, single.toArray(String[]::new));
            assertEquals(0, result.status(), result::toString);
            assertFalse(result.json().has("randomized-runs"), result::toString);
        }
    }

    private static SwarmResult playUntil(SwarmSearch search, int runs, SimulationPool pool)
            throws InterruptedException {
        return search.runUntil(OptionalInt.of(runs), SwarmSearch.Until.WRONG_ANSWER, pool, (_, _) -> {});
    }
}
