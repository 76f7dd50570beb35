import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import module java.base;
import bench.report.html.StoreServer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** How commands find a workload file, and when they load it. */
@Tag("slow")
class WorkloadCommandsTest {

    @TempDir private Path folder;

    /** Makes the workload create a file when its class is initialized, and returns that file. */
    private Path markLoading(SumSystem system) throws IOException {
        Path mark = folder.resolve("loaded");
        String code = "static { new File(URI.create(\"%s\")).mkdir(); }".formatted(mark.toUri());
        system.editWorkload("record AddOk() {}", "record AddOk() {} " + code);
        return mark;
    }

    @Test
    void theStarterFindsTheBugOfItsNodeInAFolderWithSpaces() throws IOException {
        Files.createDirectory(folder.resolve("my work"));
        SumSystem.assertEnds(0, MaelstromCommand.run(folder, "new", "my work/JobQueueWorkload.java"));
        SumSystem.assertEnds(254, MaelstromCommand.run(folder, "new", "my work/JobQueueWorkload.java"), "exists");

        String node = "my work/job_queue_node.java";
        Shell.Result result = MaelstromCommand.run(folder, "test", "--bin", node, "--search-seed", "1");
        SumSystem.assertEnds(1, result, "Loading the workload my work/JobQueueWorkload.java", "lacks the item");

        String scenario = new SumSystem(folder).rememberedScenario().toString();
        SumSystem.assertEnds(1, MaelstromCommand.run(folder, "test", "--scenario", scenario, "--bin", node), "lacks");
    }

    @Tag("real")
    @Test
    void theStarterCompilesWithoutTheBench() {
        MaelstromCommand.run(folder, "new", "BankWorkload.java");
        Path jbang = Shell.home().resolve("lib/bin/jbang");
        Shell.Result result = Shell.in(folder).run("", jbang, "build", "BankWorkload.java");
        assertEquals(0, result.status(), result::toString);
    }

    @Test
    void aCopyOfTheApiFromAnotherReleaseIsIgnored() throws IOException {
        String oldApi = "package bench.spec;\npublic interface WorkloadSpec { record Client(long number) {} }";
        Files.writeString(folder.resolve("WorkloadSpec.java"), oldApi);
        SumSystem system = SumSystem.in(folder);
        system.editWorkload("import module", "//SOURCES WorkloadSpec.java\nimport module");
        SumSystem.assertEnds(0, system.test("--seed 1"));
    }

    @Test
    void aScenarioFindsTheWorkloadBesideItAndNamesItBeforeItIsLoaded() throws IOException {
        SumSystem system = SumSystem.in(folder.resolve("far"));
        system.editWorkload("record AddOk() {}", "record AddOk() {} static { Integer.parseInt(\"x\"); }");
        Files.writeString(system.folder().resolve("a.scenario"), "test -w SumWorkload.java\n----\n");

        Shell.Result result = new SumSystem(folder).run("test --scenario far/a.scenario --bin far/sum.java");
        SumSystem.assertEnds(254, result, "SumWorkload.java:5: java.lang.NumberFormatException");
        assertEquals("Loading the workload far/SumWorkload.java, which the scenario names\n", result.out());
    }

    @Test
    void whyPrefersTheUsersFileAndFallsBackOnTheCopyInTheRun() throws IOException {
        SumSystem system = SumSystem.in(folder).withBug();
        SumSystem.assertEnds(1, system.test("--seed 1"));

        system.editWorkload("The sum is not", "Edited:");
        SumSystem.assertEnds(1, system.run("why"), "Loading the workload SumWorkload.java, which", "Edited:");

        Files.delete(folder.resolve("SumWorkload.java"));
        SumSystem.assertEnds(1, system.run("why"), "the run's copy, because there is no SumWorkload.java");
    }

    @Tag("real")
    @Test
    void commandsThatOnlyReadRunsLoadNoWorkload() throws IOException {
        SumSystem system = SumSystem.in(folder).withBug();
        system.test("--seed 1");
        Path mark = markLoading(system);
        Path run = folder.resolve("store/latest").toRealPath();
        Files.write(run.resolve("workload/SumWorkload.java"), Files.readAllBytes(folder.resolve("SumWorkload.java")));
        Files.delete(run.resolve("report.html"));

        SumSystem.assertEnds(0, MaelstromCommand.run(Shell.in(folder).with("BROWSER", "true"), "report"));
        SumSystem.assertEnds(0, system.run("runs"), "SumWorkload");
        SumSystem.assertEnds(0, system.run("hint"));
        try (StoreServer server = new StoreServer(folder.resolve("store"), "localhost", 0, List.of());
                InputStream index = server.address().resolve("runs.json").toURL().openStream()) {
            assertTrue(new String(index.readAllBytes(), StandardCharsets.UTF_8).contains("SumWorkload"));
        }
        assertFalse(Files.exists(mark));

        system.test("--seed 1");
        assertTrue(Files.exists(mark), "a test does load it");
    }

    @Test
    void aRememberedFailureIsReplayedUntilItIsFixed() throws IOException {
        SumSystem system = SumSystem.in(folder).withBug();
        SumSystem.assertEnds(1, system.test("--search-seed 1"));
        SumSystem.assertEnds(1, system.test("--other-runs 1"), "remembered");

        Files.writeString(folder.resolve("sum.java"), SumSystem.NODE);
        SumSystem.assertEnds(0, system.test("--other-runs 1"), "fixed");
    }

    @Test
    void aRememberedScenarioThatNoLongerFitsIsNotCalledFixed() throws IOException {
        SumSystem system = SumSystem.in(folder).withBug();
        SumSystem.assertEnds(1, system.test("--search-seed 1"));

        Files.writeString(folder.resolve("sum.java"), SumSystem.NODE);
        system.editNode("amount", "delta").editWorkload("amount", "delta");
        SumSystem.assertEnds(0, system.test("--other-runs 1"), "Maybe not fixed", "no longer fits the workload");
    }

    @Tag("real")
    @Test
    void workerProcessesGetTheWorkloadAndTheStepsOfAScenario() throws IOException {
        SumSystem system = SumSystem.in(folder);
        Files.writeString(
                folder.resolve("a.scenario"),
                "test -w SumWorkload.java --nodes n0,n1 --seed 1\n----\n2 s n0 {\"type\":\"add\",\"amount\":7}");
        String[] command = "test --scenario a.scenario --bin sum.java --seeds 1..20".split(" ");
        SumSystem.assertEnds(1, MaelstromCommand.runWithProcesses(Shell.in(folder), command), "The sum is not 7");
        SumSystem.assertEnds(0, system.test("--seeds 1..3"));
    }

    @Tag("real")
    @Test
    void watchPicksUpAnEditOfTheWorkload() throws IOException {
        SumSystem system = SumSystem.in(folder);
        MaelstromCommand.install(folder.resolve("maelstrom"));
        try (Terminal terminal = Terminal.open(folder)) {
            terminal.type("./maelstrom test --watch -w SumWorkload.java --bin sum.java --time-limit 2 --seed 1");
            terminal.await("Everything looks good!");
            terminal.await("q quit");
            system.editWorkload("== sum", "== 0");
            terminal.await("SumWorkload.java saved");
            terminal.await("failed-check: 0 → 1");
        }
    }

    @Tag("real")
    @Test
    void watchWaitsForAWorkloadThatDoesNotCompile() throws IOException {
        SumSystem system = SumSystem.in(folder).editWorkload("== sum", "== misspelled");
        MaelstromCommand.install(folder.resolve("maelstrom"));
        try (Terminal terminal = Terminal.open(folder)) {
            terminal.type("./maelstrom test --watch -w SumWorkload.java --bin sum.java --time-limit 2 --seed 1");
            terminal.await("cannot find symbol");
            terminal.await("q quit");
            system.editWorkload("== misspelled", "== sum");
            terminal.await("Everything looks good!");
        }
    }

    @Tag("real")
    @Test
    void itRunsInRealTime() throws IOException {
        SumSystem system = SumSystem.in(folder).editWorkload("return List.of(new Read());", "return List.of();");
        system.editWorkload(
                "long sum =", "require(false, \"Checked \" + calls.getFirst().outcome(), calls); long sum =");
        SumSystem.assertEnds(1, system.test("--engine live --node-count 1 --rate 20"), "Checked OK");
    }

    @Tag("real")
    @Test
    void aJUnitTestNeedsOneLineAndMayAddInvariants() throws IOException {
        SumSystem.in(folder);
        Files.writeString(
                folder.resolve("SumTest.java"),
                """
                import bench.testkit.*;
                import org.junit.jupiter.api.Test;
                class SumTest {
                    static final String OPTIONS = "-w SumWorkload.java --node-count 2 --time-limit 2";
                    @Test void passes() { Tests.assertPasses(OPTIONS, "sum.java"); }
                    @Test void fails() { Tests.assertPasses(OPTIONS + " --nemesis partition", "sum.java"); }
                    @Test void talks() {
                        Tests.assertPasses(OPTIONS, "sum.java", Invariant.always("silence",
                                step -> step.messages().stream().noneMatch(sent -> sent.type().equals("tell"))));
                    }
                }
                """);
        Shell.Result result = MaelstromCommand.alone(Shell.in(folder), "junit", "SumTest.java");
        SumSystem.assertEnds(1, result, "✓ passes()", "✗ fails()", "The sum is not", "invariant: silence");
    }
}
