import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import module java.base;
import bench.course.Catalogue;
import bench.engine.EngineKind;
import bench.finding.Code;
import bench.finding.Finding;
import bench.report.explain.FindingText;
import bench.scenario.SeedText;
import bench.verify.TestEvent;
import bench.verify.TestListener;
import bench.verify.TestService;
import bench.verify.TestSpec;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A node that has failed once fails every later command, until it is fixed. */
class FailureMemoryTest {

    private static final String TEST = "test --bin node.java -w broadcast --node-count 5 --time-limit 60 --rate 0.2";
    private static final String STILL_FAILS = CodeText.of(Code.REMEMBERED_RUN_FAILS);
    private static final String FIXED = CodeText.of(Code.REMEMBERED_FAILURE_FIXED);
    private static final String SCENARIO_FAILS = CodeText.of(Code.REMEMBERED_SCENARIO_FAILS);

    /** The seed of a failure that this simulator has saved. */
    private static final String OWN_SEED = " --seed " + SeedText.of(1);

    private static final String SAVED_RUN = "test -w broadcast --node-count 5 --time-limit 2" + OWN_SEED + "\n";

    @TempDir private Path folder;

    private void write(String script) throws IOException {
        Files.writeString(
                folder.resolve("node.java"),
                Files.readString(Shell.home().resolve(script))
                        .replace("../broken/", "")
                        .replaceFirst("//SOURCES .*", "//SOURCES " + Shell.home().resolve("lib/Maelstrom.java")));
        Files.copy(
                Shell.home().resolve("tests/broken/Messages.java"),
                folder.resolve("Messages.java"),
                StandardCopyOption.REPLACE_EXISTING);
    }

    private String run(int status, String command) {
        Shell.Result result = MaelstromCommand.run(Shell.in(folder).with("CI", ""), command.split(" "));
        assertEquals(status, result.status(), result.out() + result.err());
        return result.out() + result.err();
    }

    private List<Path> remembered() throws IOException {
        try (Stream<Path> files = Files.list(folder.resolve(".maelstrom-failures/node.java"))) {
            return files.sorted().toList();
        }
    }

    @Tag("slow")
    @Test
    void aRandomizedRunIsReplayedUntilItIsFixed() throws IOException {
        write("tests/broken/broadcast_remembers_the_latest.java");
        run(1, TEST + " --search-seed 1 --other-runs 200");
        assertEquals(
                List.of("command", "scenario"),
                remembered().stream().map(file -> file.toString().replaceFirst(".*\\.", "")).toList());
        assertTrue(run(1, TEST + " --other-runs 1").contains(STILL_FAILS));
        write("broadcast.java");
        assertTrue(run(0, TEST + " --search-seed 1 --other-runs 1").contains("✓ " + FIXED));
        assertFalse(Files.exists(folder.resolve(".maelstrom-failures")));
    }

    /** Earlier releases named the file after either order of the operations. */
    @Tag("slow")
    @Test
    void aFailureIsFoundUnderEachOrderOfWithout() throws IOException {
        write("lib/examples/leader.java");
        String test = "test -w lin-kv --node-count 1 --time-limit 1 --rate 20 --without %s --concurrency 2n";
        for (String order : List.of("cas,read", "read,cas")) {
            String stored = test.formatted(order);
            Files.writeString(
                    Files.createDirectories(folder.resolve(".maelstrom-failures/node.java"))
                            .resolve("lin-kv-%08x.command".formatted(List.of(stored.split(" ")).hashCode())),
                    stored + OWN_SEED);
            assertTrue(run(0, test.formatted("cas,read") + " --bin node.java").contains(FIXED), order);
        }
    }

    @Test
    void aScenarioThatACorrectNodeFailsIsForgotten() throws IOException {
        write("broadcast.java");
        Path kept = Files.createDirectories(folder.resolve(".maelstrom-failures/node.java"));
        Files.writeString(kept.resolve("3b.command"), SAVED_RUN);
        Files.writeString(
                kept.resolve("3b.scenario"),
                """
                test -w broadcast --nodes n0,n1 --seed 1
                ----
                1.1 s  cut n0 | n1
                1.2 s  n0 broadcast 1
                1.3 s  n1 read nil
                """);
        String out = run(0, "challenge 3b node.java --other-runs 1");
        assertFalse(out.contains(STILL_FAILS) || out.contains(SCENARIO_FAILS), out);
        assertFalse(Files.exists(kept));
    }

    /** Earlier releases shrank failures to two nodes, where this one sends nothing. */
    @Tag("slow")
    @Test
    void aScenarioThatFailsOnlyWithFewerNodesThanItsRunIsForgotten() throws IOException {
        Files.copy(Shell.home().resolve("tests/broken/RingMessages.java"), folder.resolve("RingMessages.java"));
        write("tests/good/broadcast_around_a_ring.java");
        Path kept = Files.createDirectories(folder.resolve(".maelstrom-failures/node.java"));
        Files.writeString(kept.resolve("3b.command"), SAVED_RUN);
        Files.writeString(
                kept.resolve("3b.scenario"),
                """
                test -w broadcast --nodes n0,n1 --seed 1
                ----
                0.002 s  n0 broadcast 1
                10.002 s  n1 read nil :final?
                """);
        run(1, "test --bin node.java --scenario " + kept.resolve("3b.scenario"));
        assertTrue(run(0, "challenge 3b node.java --other-runs 1").contains(FIXED));
    }

    @Test
    void aScenarioThatLeavesTheFixTooLittleTimeIsOnlyAWarning() throws IOException {
        write("broadcast.java");
        Path kept = Files.createDirectories(folder.resolve(".maelstrom-failures/node.java"));
        Files.writeString(kept.resolve("3b.command"), SAVED_RUN);
        Files.writeString(
                kept.resolve("3b.scenario"),
                """
                test -w broadcast --nodes n0,n1,n2,n3,n4 --latency 12000 --seed 1
                ----
                20 s  n1 broadcast 0
                30 s  n1 read nil :final?
                30.5 s  n2 read nil :final?
                """);
        assertTrue(run(0, "challenge 3b node.java --other-runs 1").contains(SCENARIO_FAILS));
    }

    /** The fix tells only half of the peers, and so needs more nodes than the bug did. */
    @Tag("slow")
    @Test
    void aScenarioWithTooFewNodesForTheFixFailsOnlyWhileItsBugIsThere() throws IOException {
        write("lib/examples/flooding.java");
        Path kept = Files.createDirectories(folder.resolve(".maelstrom-failures/node.java"));
        Files.writeString(kept.resolve("3b.command"), SAVED_RUN);
        Files.writeString(
                kept.resolve("3b.scenario"),
                """
                test -w broadcast --nodes n0,n1 --seed 1
                ----
                2 s  cut n0 | n1
                3 s  n0 broadcast 0
                4 s  heal
                31 s  n1 read nil :final?
                """);
        assertTrue(run(1, "challenge 3b node.java --other-runs 1").contains(STILL_FAILS));

        Files.copy(Shell.home().resolve("tests/broken/RingMessages.java"), folder.resolve("RingMessages.java"));
        write("tests/good/broadcast_around_a_ring.java");
        assertTrue(run(0, "challenge 3b node.java --other-runs 1").contains(FIXED));
    }

    /** The node never ends its turn if it has a peer, so the simulator gives up on the remembered run alone. */
    @Tag("slow")
    @Tag("real")
    @Test
    void aReplayWithoutAVerdictFixesNothing() throws IOException {
        Python.assumeSimulated();
        Path node =
                Files.writeString(
                        folder.resolve("node.py"),
                        "#!/usr/bin/env python3\n"
                                + Python.ECHO
                                + "    while 'n1' in body.get('node_ids', []): pass\n");
        assertTrue(node.toFile().setExecutable(true));
        Path command = Files.createDirectories(folder.resolve(".maelstrom-failures/node.py")).resolve("1.command");
        Files.writeString(command, "test -w echo --node-count 2 --time-limit 1" + OWN_SEED + "\n");

        Shell.Result result =
                MaelstromCommand.runImpatiently(Shell.in(folder), "challenge", "1", "node.py", "--other-runs", "1");
        assertEquals(0, result.status(), result.out() + result.err());
        Finding finding = Finding.of(Code.REMEMBERED_RUN_UNDECIDED).with("files", folder.relativize(command));
        String undecided = CodeText.of(finding);
        assertTrue(result.out().contains("warning: " + FindingText.of(finding).label()), result.out());
        assertTrue(result.out().contains(undecided), result.out());
        assertFalse(result.out().contains(FIXED), result.out());
        assertTrue(Files.exists(command));
    }

    /** The saved run has no transactions that depend on each other, and so gives the checker nothing to judge. */
    @Tag("slow")
    @Test
    void aRunWithNothingToCheckFixesNothing() throws IOException {
        write("txn.java");
        Path kept = Files.createDirectories(folder.resolve(".maelstrom-failures/node.java"));
        String command = "test -w txn-rw-register --node-count 1 --time-limit 1 --rate 0.1" + OWN_SEED;
        Files.writeString(kept.resolve("6a.command"), command);

        String out = run(0, "challenge 6a node.java --other-runs 1");
        assertFalse(out.contains(FIXED), out);
        assertTrue(out.contains("To forget it, delete .maelstrom-failures/node.java/6a.command"), out);
        assertEquals(List.of("6a.command"), names());
    }

    private List<String> names() throws IOException {
        return remembered().stream().map(file -> file.getFileName().toString()).toList();
    }

    @Tag("slow")
    @Test
    void aSearchAddsItsFailureToThoseThatHaveNeverPassed() throws IOException {
        write("lib/examples/flooding.java");
        run(1, "challenge 3c node.java --search-seed 1");
        String first = Files.readString(remembered().getFirst());
        run(1, "challenge 3c node.java --search-seed 7");
        run(1, "challenge 3c node.java --search-seed 7");
        assertEquals(List.of("3c.2.command", "3c.2.scenario", "3c.command", "3c.scenario"), names());
        assertEquals(first, Files.readString(remembered().get(2)));

        Files.delete(remembered().getLast());
        Files.writeString(remembered().getLast(), SAVED_RUN);
        assertTrue(run(1, "challenge 3c node.java").contains(STILL_FAILS + ": .maelstrom-failures/node.java/3c.2."));
        assertEquals(List.of("3c.2.command", "3c.2.scenario", "3c.command"), names(), "it has not been replayed");

        write("broadcast.java");
        assertEquals(2, run(0, "challenge 3c node.java --other-runs 1").split(Pattern.quote(FIXED)).length);
        assertFalse(Files.exists(folder.resolve(".maelstrom-failures")));
    }

    @Tag("slow")
    @Test
    void aFailureIsRememberedBeforeItIsShrunkAndKeepsItsScenarioUntilThereIsANewOne() throws Exception {
        write("lib/examples/flooding.java");
        TestService service = new TestService(Contexts.in(folder));
        TestSpec level = Catalogue.require("3c").spec("node.java").withEngine(EngineKind.SIM).withSeed(1);
        TestListener cancelsShrinking =
                event -> {
                    if (event instanceof TestEvent.FoundSmaller) {
                        throw new CancellationException();
                    }
                };
        assertThrows(CancellationException.class, () -> service.run(level, cancelsShrinking));
        assertEquals(List.of("3c.command"), names());

        assertFalse(service.run(level, TestListener.NONE).isValid());
        String scenario = Files.readString(remembered().getLast());
        assertThrows(CancellationException.class, () -> service.run(level, cancelsShrinking));
        assertEquals(List.of("3c.command", "3c.scenario"), names());
        assertEquals(scenario, Files.readString(remembered().getLast()));
    }

    @Tag("slow")
    @Test
    void anOfficialRunIsRepeatedWithItsSeed() throws IOException {
        write("lib/examples/flooding.java");
        run(1, "challenge 3c node.java --search-seed 7");
        Path memory = folder.resolve(".maelstrom-failures/node.java");
        assertEquals(List.of(memory.resolve("3c.command"), memory.resolve("3c.scenario")), remembered());
        String again = run(1, "challenge 3c node.java");
        assertTrue(again.contains("--seed 7") && again.contains(STILL_FAILS), again);

        Files.writeString(remembered().getFirst(), "nonsense\n");
        assertTrue(run(254, "challenge 3c node.java").contains("3c.command: expected"));
        assertTrue(Files.exists(remembered().getFirst()));
    }
}
