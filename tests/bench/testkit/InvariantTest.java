import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import module java.base;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Each test runs a user's test file, because the test kit works in the folder of its JVM. */
@Tag("slow")
@Tag("real")
class InvariantTest {

    private static final Path EXAMPLES = Shell.home().resolve("lib/examples");

    @TempDir Path folder;

    private Shell.Result junit(String body) throws IOException {
        Files.writeString(
                folder.resolve("MyTest.java"),
                """
                //DEPS org.junit.jupiter:junit-jupiter:6.1.3
                //SOURCES %s/RaftSafety.java
                import static org.junit.jupiter.api.Assertions.*;
                import module java.base;
                import bench.testkit.*;
                class MyTest {
                    @org.junit.jupiter.api.Test
                    void test() {
                        %s
                    }
                }
                """
                        .formatted(EXAMPLES, body));
        return MaelstromCommand.alone(Shell.in(folder), "junit", "MyTest.java");
    }

    @Test
    void aLevelFindsAndShrinksAnUnsavedVote() throws IOException {
        Shell.Result run =
                junit(
                        "Levels.assertPasses(\"7d\", \"%s\", 1, RaftSafety.all());"
                                .formatted(RaftBug.UNSAVED_VOTE.writeTo(folder, Shell.home())));
        assertEquals(1, run.status(), run.out() + run.err());
        assertTrue(
                run.out().contains("invariant: a vote lasts for its term") && run.out().contains("report.html"),
                run.out());
        assertTrue(Files.readAllLines(folder.resolve("store/latest/history.edn")).size() < 40);
    }

    @Test
    void aRunThatIsShrunkToNoWriteIsNotBlamedForThat() throws IOException {
        Shell.Result run =
                junit(
                        """
                        Levels.assertPasses("3b", "%s", 1, Invariant.always("silence", step -> step.messages().stream()
                                .noneMatch(sent -> sent.type().equals("digest"))));
                        """
                                .formatted(Shell.home().resolve("broadcast.java")));
        assertTrue(run.out().contains("invariant: silence") && !run.out().contains("read back"), run.out());
    }

    @Test
    void theTraceOfAClusterEndsWithTheRestartThatBrokeAnInvariant() throws IOException {
        Shell.Result run =
                junit(
                        """
                        record Broadcast(int message) { }
                        boolean[] hadValue = {false};
                        var keeps = Invariant.always("values stay", step ->
                                (hadValue[0] |= step.node().size("values") > 0) == step.node().size("values") > 0);
                        try (var cluster = Cluster.of("%s").nodes(1).invariants(keeps).start()) {
                            cluster.request("n0", new Broadcast(7));
                            cluster.restart("n0");
                            cluster.advance(Duration.ofSeconds(1));
                        }
                        """
                                .formatted(Shell.home().resolve("broadcast.java")));
        assertEquals(1, run.status(), run.out() + run.err());
        assertTrue(run.out().matches("(?s).*Up to that step:.*✗ \\d+ +[\\d.]+ +n0 +restarts.*"), run.out());
    }

    @Test
    void theStepThatBrokeAnInvariantIsShownEvenIfItServesOneOfManySimilarRequests() throws IOException {
        Files.copy(Shell.home().resolve("lib/Maelstrom.java"), folder.resolve("Maelstrom.java"));
        Files.writeString(
                folder.resolve("late.java"),
                """
                //JAVA 25+
                //DEPS tools.jackson.core:jackson-databind:3.3.1
                //SOURCES Maelstrom.java
                record Add(int millis) {}
                record AddOk() {}
                int sum;
                void main() {
                    Maelstrom.serve(node -> node.on(Add.class, add -> {
                        node.after(add.millis(), () -> sum += add.millis());
                        return new AddOk();
                    }));
                }
                """);
        Shell.Result run =
                junit(
                        """
                        record Add(int millis) { }
                        var small = Invariant.always("small", step -> step.node().get("sum").asInt() < 1000);
                        try (var cluster = Cluster.of("late.java").nodes(1).invariants(small).start()) {
                            for (int millis : List.of(1, 2, 3, 3000, 4, 5, 6, 7)) {
                                cluster.request("n0", new Add(millis));
                                cluster.advance(Duration.ofMillis(100));
                            }
                            cluster.advance(Duration.ofSeconds(5));
                        }
                        """);
        assertTrue(run.out().matches("(?s).*Up to that step:.*✗ +\\d+ [^\\n]*n0.sum: 28 → 3028.*"), run.out());

        Shell.Result why = MaelstromCommand.run(folder, "why");
        assertTrue(why.err().contains("made by a JUnit test") && why.err().contains("report.html"), why::toString);
    }

    @Test
    void aPartitionDoesNotEndInTheTraceWhenAnotherOneBegins() throws IOException {
        Files.writeString(
                folder.resolve("ticks.java"),
                """
                //JAVA 25+
                //DEPS tools.jackson.core:jackson-databind:3.3.1
                //SOURCES %s
                int ticks;
                void main() {
                    Maelstrom.serve(node -> node.every(1000, () -> ticks++));
                }
                """
                        .formatted(Shell.home().resolve("lib/Maelstrom.java")));
        Shell.Result run =
                junit(
                        """
                        var few = Invariant.always("few", step -> step.node().get("ticks").asInt() < 5);
                        try (var cluster = Cluster.of("ticks.java").nodes(2).invariants(few).start()) {
                            cluster.partitionOneWay("n0", "n1");
                            cluster.advance(Duration.ofSeconds(1));
                            cluster.partitionOneWay("n1", "n0");
                            cluster.advance(Duration.ofSeconds(8));
                        }
                        """);
        List<String> partitions =
                Pattern.compile("partition: .*").matcher(run.out()).results().map(MatchResult::group).toList();
        assertEquals(List.of("partition: n1 does not hear n0", "partition: n0 does not hear n1"), partitions, run::out);

        // A history has one partition at a time, as Jepsen's does.
        List<String> history = Files.readAllLines(folder.resolve("store/junit/latest/history.edn"));
        assertEquals(
                List.of(
                        ":start-partition, :value [\"cut\" {\"n1\" [\"n0\"]}]}",
                        ":stop-partition, :value nil}",
                        ":start-partition, :value [\"cut\" {\"n0\" [\"n1\"], \"n1\" [\"n0\"]}]}"),
                history.stream().map(line -> line.replaceFirst(".*:f ", "")).toList());
    }

    @Test
    void aClusterChecksFieldsAndMessagesAfterEachStep() throws IOException {
        Shell.Result run =
                junit(
                        """
                        Consumer<Invariant[]> run = invariants -> {
                            try (var cluster = Cluster.of("%s/raft.java").nodes(3)
                                    .invariants(invariants).start()) {
                                for (String node : cluster.nodes()) {
                                    cluster.isolate(node);
                                    cluster.advance(Duration.ofSeconds(5));
                                    cluster.heal();
                                }
                            }
                        };
                        run.accept(RaftSafety.all());
                        for (Invariant wrong : List.of(
                                Invariant.always("agreement", step ->
                                        step.nodes().stream().map(node -> node.get("log")).distinct().count() == 1),
                                Invariant.unique("one key in two types", (step, facts) -> {
                                    facts.put(List.of(3), "a");
                                    facts.put(List.of(3L), "b");
                                }),
                                Invariant.unique("one leader ever", (step, facts) -> step.messages().stream()
                                        .filter(sent -> sent.type().equals("append"))
                                        .forEach(sent -> facts.put("the leader", sent.src()))))) {
                            assertTrue(assertThrows(AssertionError.class, () -> run.accept(new Invariant[] {wrong}))
                                    .getMessage().contains(wrong.name()));
                        }
                        Invariant[] typo = {Invariant.always("typo", step -> step.node().get("trem").isNull())};
                        assertTrue(assertThrows(IllegalArgumentException.class, () -> run.accept(typo)).getMessage()
                                .contains("votedFor"));
                        """
                                .formatted(EXAMPLES));
        assertEquals(0, run.status(), run.out() + run.err());
    }
}
