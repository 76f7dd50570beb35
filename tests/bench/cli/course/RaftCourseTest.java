import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import module java.base;
import bench.cli.test.TestCommand;
import bench.course.LevelHeader;
import bench.course.OwnTest;
import bench.course.Progress;
import bench.course.ProgressFiles;
import bench.run.TestOptions;
import bench.search.seeds.Tally;
import bench.search.seeds.TallyLine;
import bench.search.swarm.ChaosRuns;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A learner starts a Raft with {@code new --invariants raft}, and every command follows the header of that file. */
class RaftCourseTest {

    private static final Path PLAIN_RAFT = Shell.home().resolve("lib/examples/plain_raft.java");
    private static final String HEADER = "// test 7c: --invariants raft\n";

    @TempDir private Path folder;

    private Shell.Result run(int status, String command) {
        Shell.Result result = MaelstromCommand.run(folder, command.split(" "));
        assertEquals(status, result.status(), result::toString);
        return result;
    }

    private Path starter(String name) {
        run(0, "new " + name + " -w lin-kv --invariants raft");
        return folder.resolve(name);
    }

    /** The plain Raft, in the place of a starter. */
    private static String solution() throws IOException {
        return Files.readString(PLAIN_RAFT).replace("../Maelstrom", "lib/Maelstrom");
    }

    private static String withoutMajorities() throws IOException {
        return solution().replace("count > node.nodes().size() / 2", "true");
    }

    private Progress progress() {
        return new ProgressFiles(folder, _ -> {}).read();
    }

    @ParameterizedTest
    @ValueSource(strings = {"Raft.java", "raft.py", "raft.js", "raft.go"})
    void aStarterChecksRaftAndKillsNoNodeInItsOwnTest(String name) throws IOException {
        Path file = starter(name);
        assertTrue(LevelHeader.read("7c", file).checksRaft() && LevelHeader.read("7d", file).checksRaft());
        List<String> options = OwnTest.of(Shell.home(), List.of(file)).orElseThrow().options();
        TestOptions test = TestCommand.parse(options);
        assertTrue(test.checksRaft() && ChaosRuns.needsConsensus(test) && !test.killsNodes());
    }

    @Test
    void theStarterDeclaresOnlyWhatThePlainRaftDeclares() throws IOException {
        List<String> solution = Files.readAllLines(PLAIN_RAFT);
        assertEquals(
                List.of(),
                Files.readAllLines(starter("lin_kv.java")).stream()
                        .filter(line -> line.matches("\\w.*") && !line.matches("\\w+Ok \\w+\\(.*|.* todo\\(\\) \\{"))
                        .filter(line -> !solution.contains(line))
                        .toList());
    }

    @Tag("slow")
    @Test
    void hintsFollowTheLastRunAndAPassCounts() throws IOException {
        Path file = starter("lin_kv.java");
        run(1, "test --bin lin_kv.java --time-limit 2 --once");
        run(0, "hint");
        assertEquals(Map.of("7c-raft", 1), progress().hints());

        Files.writeString(file, Files.readString(file).replace(HEADER, ""));
        run(1, "challenge 7c lin_kv.java");
        run(0, "hint");
        assertEquals(Map.of("7c-raft", 1, "7c", 1), progress().hints());

        Files.writeString(file, solution());
        JsonResult pass = JsonResult.run(folder, "challenge", "7c", "lin_kv.java", "--seed", "1");
        pass.finding("raft-rules-held");
        assertEquals(Set.of("7c"), progress().passed().keySet());
    }

    @Tag("slow")
    @Test
    void aSoakRepeatsItsFailuresWithTheCheck() throws IOException {
        Files.writeString(starter("lin_kv.java"), withoutMajorities());
        Tally tally = TallyLine.parse(run(1, "soak 7c lin_kv.java --nemesis kill --runs 2 --shard 1/1").out());
        assertTrue(tally.command().contains("--invariants"), tally::toString);
        assertEquals(2, tally.failures().size());
        for (Tally.Failure failure : tally.failures()) {
            assertEquals("broken-invariant", failure.reason().anomalies().getFirst());
            assertTrue(failure.repeatCommand().orElseThrow().contains("--invariants raft"), failure::toString);
        }
    }

    @Tag("slow")
    @Test
    void noSeriesPassesWithMessagesThatTheCheckCannotRead() throws IOException {
        Files.writeString(
                folder.resolve("write.scenario"),
                """
                test -w lin-kv --node-count 3 --concurrency 2n --seed 1
                ----
                1.000 s  n1 write [0 1]
                """);
        String node = " --invariants raft --bin " + Shell.home().resolve("lib/examples/leader.java");
        for (String command :
                List.of(
                        "soak 7b --shard 2/2",
                        "test --scenario write.scenario --exhaustive",
                        "test --scenario write.scenario --seeds 1..2")) {
            Shell.Result result = run(2, command + node);
            assertTrue((result.out() + result.err()).contains("has checked nothing"), result::toString);
        }
    }

    @Tag("slow")
    @Tag("real")
    @Test
    void watchFollowsTheHeaderFromSaveToSave() throws IOException {
        Path file = starter("lin_kv.java");
        MaelstromCommand.install(folder.resolve("maelstrom"));
        try (Terminal terminal = Terminal.open(folder, 100, 100)) {
            terminal.type("MAELSTROM_OTHER_RUNS=3 ./maelstrom watch 7c");
            terminal.await("✗ lin_kv.java fails");
            terminal.press("h");
            terminal.await("for 7c, Raft");
            Files.writeString(file, withoutMajorities());
            terminal.await("majority of votes");
            terminal.await("fails\n"); // the headline comes before the page that scrolls
            terminal.press("End");
            terminal.await("messages imply");
            Files.writeString(file, solution());
            assertTrue(terminal.await("Press n for level 7d").contains("broke a rule of Raft"));
            terminal.press("r");
            terminal.await("also in 3 randomized runs");
            terminal.press("s");
            terminal.await("lib/examples/plain_raft.java:");
            terminal.await("yours     ours");

            Files.writeString(file, solution().replace(HEADER, ""));
            assertFalse(terminal.await("guide/beyond.md").contains("broke a rule of Raft"));
            terminal.press("h");
            terminal.await("for 7c, Registers");
        }
    }
}
