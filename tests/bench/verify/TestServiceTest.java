import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import module java.base;
import bench.base.Context;
import bench.check.Status;
import bench.engine.EngineKind;
import bench.report.StoredRun;
import bench.report.finding.Finding;
import bench.run.TestOptions;
import bench.verify.TestEvent;
import bench.verify.TestListener;
import bench.verify.TestResult;
import bench.verify.TestService;
import bench.verify.TestSpec;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A test runs from a few lines of Java, without the command line. */
class TestServiceTest {

    private static final TestOptions ECHO = TestOptions.builder("echo").nodeCount(1).timeLimitSeconds(2).seed(1)
            .build();
    private static final TestSpec CORRECT = TestSpec.of(Shell.home().resolve("echo.java").toString(), ECHO)
            .withEngine(EngineKind.SIM).withRandomizedRuns(2);

    @TempDir
    Path folder;

    private TestService service;
    private final List<TestEvent> events = new ArrayList<>();

    @BeforeEach
    void createService() {
        service = new TestService(Contexts.of(Shell.in(folder), OutputStream.nullOutputStream(),
                OutputStream.nullOutputStream(), 1, Context.NodeLimits.DEFAULT));
    }

    @Test
    void aCorrectNodePassesTheOfficialRunAndTheSearch() throws Exception {
        TestResult result = service.run(CORRECT, events::add);
        assertEquals(Status.VALID, result.ending());
        assertEquals(Optional.of(new TestResult.Search(1, 2)), result.search());
        assertEquals(new TestEvent.Finished(result), events.getLast());
    }

    @Test
    void aResultSurvivesJson() throws Exception {
        TestResult result = service.run(throwing(), TestListener.NONE);
        TestResult read = TestResult.fromJson(result.toJson());
        assertFalse(read.isValid());
        assertEquals(result.toMap(), read.toMap());
        assertEquals(result.results().names(), read.results().names());
    }

    @Test
    void shrinkingAndExplainingLeadWithTheFindingOfTheTest() throws Exception {
        TestSpec spec = throwing().withShrinkTime(Duration.ofMinutes(1));
        assertEquals(Finding.Kind.EXCEPTION, service.run(spec, events::add).findings().ranked().getFirst().kind());
        assertEquals(1, StoredRun.allIn(folder.resolve("store")).size(), "shrinking stores no run");
        service.explain(service.prepare(spec), events::add);
        List<String> scenarios = events.stream().filter(TestEvent.ScenarioFound.class::isInstance)
                .map(event -> ((TestEvent.ScenarioFound) event).scenario().write()).toList();
        assertEquals(2, scenarios.size());
        scenarios.forEach(text -> assertTrue(text.contains("IllegalStateException"), text));
    }

    @Test
    void anInterruptCancelsOneTestButNotTheNext() throws Exception {
        assertThrows(InterruptedException.class, () -> service.run(CORRECT.withRandomizedRuns(100_000), event -> {
            if (event instanceof TestEvent.SearchBegan) {
                Thread.currentThread().interrupt();
            }
        }));
        assertTrue(service.run(CORRECT, TestListener.NONE).isValid());
    }

    @Test
    void aStormStaysAWarningAfterTheRestartInRealTime() throws Exception {
        TestOptions options = TestOptions.builder("broadcast").nodeCount(2).timeLimitSeconds(1).seed(1).build();
        TestResult result = service.run(TestSpec.of(Shell.home() + "/tests/benchmarks/nodes/traffic.java", options)
                .withArgs(List.of("pingpong")).with(TestSpec.Rule.NO_UPSTREAM, TestSpec.Rule.ONCE), events::add);
        assertTrue(events.contains(TestEvent.Notice.RESTARTING_IN_REAL_TIME), events::toString);
        assertTrue(result.findings().warning().contains("storm"), result.findings()::toString);
    }

    private TestSpec throwing() throws IOException {
        Files.writeString(folder.resolve("throwing.java"), Files.readString(Shell.home().resolve("echo.java"))
                .replace("lib/", Shell.home() + "/lib/").replace("request.echo()", "fail()")
                + "String fail() { throw new IllegalStateException(); }\n");
        return TestSpec.of("throwing.java", ECHO).withEngine(EngineKind.SIM);
    }
}
