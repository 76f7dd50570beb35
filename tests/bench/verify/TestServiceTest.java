import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import module java.base;
import bench.base.Context;
import bench.check.Status;
import bench.cli.print.progress.TestMonitor;
import bench.cli.print.progress.TestUpdate;
import bench.course.Catalogue;
import bench.engine.EngineKind;
import bench.engine.RunFlag;
import bench.finding.Finding;
import bench.finding.Frame;
import bench.report.StoredRun;
import bench.report.explain.Explanation;
import bench.run.TestOptions;
import bench.run.result.RunResult;
import bench.verify.TestEvent;
import bench.verify.TestListener;
import bench.verify.TestResult;
import bench.verify.TestService;
import bench.verify.TestSpec;
import bench.verify.TestSpec.Policy;
import bench.verify.TestState;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A test runs from a few lines of Java, without the command line. */
class TestServiceTest {

    private static final TestOptions ECHO =
            TestOptions.builder("echo").nodeCount(1).timeLimitSeconds(2).seed(1).build();
    private static final TestSpec CORRECT =
            TestSpec.of(Shell.home().resolve("echo.java").toString(), ECHO)
                    .withEngine(EngineKind.SIM)
                    .withRandomizedRuns(2);

    @TempDir Path folder;

    private TestService service;
    private final ByteArrayOutputStream printed = new ByteArrayOutputStream();
    private final List<TestEvent> events = new ArrayList<>();

    @BeforeEach
    void createService() {
        service = new TestService(Contexts.of(Shell.in(folder), printed, printed, 1, Context.NodeLimits.DEFAULT));
    }

    @Test
    void aCorrectNodePassesTheOfficialRunAndTheSearch() throws Exception {
        TestState test = service.runToEnd(CORRECT, TestListener.NONE);
        TestResult result = test.result();
        assertEquals(Status.VALID, result.ending());
        assertEquals(Optional.of(new TestResult.Search(1, 2)), result.search());
        assertEquals(2, test.search().counts().ended());
    }

    @Test
    void thePassIsKnownWhileItsRunIsProfiled() throws Exception {
        List<TestUpdate> updates = new ArrayList<>();
        service.run(CORRECT, new TestMonitor(service.engines().context(), updates::add));

        TestUpdate expected = new TestUpdate.StatusText("the official test passes; ", "profiling the run");
        assertTrue(updates.contains(expected), updates::toString);
    }

    @Tag("slow")
    @Tag("real")
    @Test
    void aTestWithoutAListenerPrintsNothing() throws Exception {
        TestSpec loud = throwing().withFlags(Set.of(RunFlag.LOG_STDERR, RunFlag.LOG_NET_SEND));
        assertTrue(service.run(CORRECT, TestListener.NONE).isValid());
        assertFalse(service.run(loud, TestListener.NONE).isValid());
        assertFalse(service.run(loud.withEngine(EngineKind.LIVE), TestListener.NONE).isValid());
        assertEquals("", printed.toString());
    }

    @Test
    void aFindingNamesItsCodeNodeTimeProofAndLine() throws Exception {
        List<Finding> errors =
                service.run(throwing(), TestListener.NONE).findings().errors().stream()
                        .map(Explanation::finding)
                        .toList();
        assertEquals(List.of("exception", "never-succeeded"), errors.stream().map(Finding::code).toList());
        errors.forEach(error -> assertEquals(List.of("n0"), error.nodes()));
        assertTrue(errors.getFirst().nanos().orElseThrow() <= errors.getLast().nanos().orElseThrow());
        assertEquals(
                new Frame("throwing.java", Files.readAllLines(folder.resolve("throwing.java")).size()),
                errors.getFirst().stack().getFirst());
        assertFalse(errors.getLast().operations().isEmpty());
    }

    @Test
    void aResultSurvivesJson() throws Exception {
        TestResult result = service.run(throwing(), TestListener.NONE);
        TestResult read = TestResult.fromJson(result.toJson());
        assertFalse(read.isValid());
        assertEquals(result.toMap(), read.toMap());
        assertEquals(result.results().names(), read.results().names());
        assertEquals(
                result.wholeRun().orElseThrow().results().names(), read.wholeRun().orElseThrow().results().names());
    }

    @Tag("slow")
    @Test
    void shrinkingAndExplainingLeadWithTheFindingOfTheTest() throws Exception {
        String script = throwing().bin();
        int stored = 0;
        for (String command : List.of("test --shrink", "why")) {
            MaelstromCommand.run(
                    folder, (command + " -w echo --node-count 1 --time-limit 2 --seed 1 --bin " + script).split(" "));
            assertEquals(++stored, StoredRun.allIn(folder.resolve("store")).size(), "shrinking stores no further run");
            String text = Files.readString(folder.resolve("store/latest/shrunk.scenario"));
            assertTrue(text.contains("IllegalStateException"), text);
        }
    }

    @Test
    void anInterruptCancelsOneTestButNotTheNext() throws Exception {
        assertThrows(
                InterruptedException.class,
                () ->
                        service.run(
                                CORRECT.withRandomizedRuns(100_000),
                                event -> {
                                    if (event instanceof TestEvent.Searching) {
                                        Thread.currentThread().interrupt();
                                    }
                                }));
        assertTrue(service.run(CORRECT, TestListener.NONE).isValid());
    }

    @Tag("slow")
    @Tag("real")
    @Test
    void aStormStaysAWarningAfterTheRestartInRealTime() throws Exception {
        TestOptions options = TestOptions.builder("broadcast").nodeCount(2).timeLimitSeconds(1).seed(1).build();
        TestResult result =
                service.run(
                        TestSpec.of(Shell.home() + "/tests/benchmarks/nodes/traffic.java", options)
                                .withArgs(List.of("pingpong"))
                                .avoidingUpstream()
                                .with(Policy.ONCE),
                        events::add);
        assertTrue(events.contains(TestEvent.Restart.REAL_TIME), events::toString);
        assertTrue(result.findings().warning().contains("storm"), result.findings()::toString);
    }

    @Tag("slow")
    @Test
    void aLoopInTheQuietRunEndsALevel() throws Exception {
        Files.writeString(
                folder.resolve("loop.java"),
                Files.readString(Shell.home().resolve("echo.java"))
                        .replace("lib/", Shell.home() + "/lib/")
                        .replace("new EchoOk(request.echo())", "{ for (;;) { } }"));
        Context impatient =
                Contexts.of(Shell.in(folder), printed, printed, 1, new Context.NodeLimits(Duration.ofSeconds(3), 1));
        TestSpec level = Catalogue.require("1").benchSpec(impatient, "loop.java", 1);
        RunResult run = new TestService(impatient).run(level, events::add).run().orElseThrow();
        assertTrue(run.hasEndlessLoop() && run.test().isQuietRun());
        assertFalse(events.stream().anyMatch(TestEvent.Searching.class::isInstance));
    }

    private TestSpec throwing() throws IOException {
        Files.writeString(
                folder.resolve("throwing.java"),
                Files.readString(Shell.home().resolve("echo.java"))
                                .replace("lib/", Shell.home() + "/lib/")
                                .replace("request.echo()", "fail()")
                        + "String fail() { throw new IllegalStateException(); }\n");
        return TestSpec.of("throwing.java", ECHO).withEngine(EngineKind.SIM);
    }
}
