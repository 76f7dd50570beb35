import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import module java.base;
import bench.base.Context;
import bench.course.Catalogue;
import bench.engine.EngineKind;
import bench.history.Journal;
import bench.node.jvm.NodeConsole;
import bench.report.explain.trace.Trace;
import bench.run.result.Reason;
import bench.scenario.Scenario;
import bench.verify.Counterexample;
import bench.verify.ShownRun;
import bench.verify.TestListener;
import bench.verify.TestResult;
import bench.verify.TestService;
import bench.verify.TestSpec;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Each node in tests/broken fails as users see it, and is shrunk once for all assertions: the scenario is small, a
 * correct node passes it, and its trace is true.
 */
@Order(1)
@Tag("slow")
class ShrunkFailuresTest {

    private static final int FEW_OPERATIONS = 12;

    /** One bug hits every fiftieth operation, one forgets after twenty, and one is chance. */
    private static final Set<String> NEED_MANY = Set.of("kafka_lost_write", "broadcast_of_the_newest", "ids_by_luck");

    private static CorrectNodes correct;

    @TempDir private Path folder;

    @BeforeAll
    static void compile(@TempDir Path classes) throws IOException {
        correct = new CorrectNodes(classes);
    }

    /** Ids that collide by chance are detected by an estimate of their entropy, which has no trace. */
    static Stream<Specimen> broken() {
        return Stream.concat(Specimen.in("broken").stream(), Specimen.withOnlyALevel("broken").stream())
                .filter(each -> !each.name().matches("ids_of_31_random_bits|ids_by_millisecond_and_luck"));
    }

    @ParameterizedTest
    @MethodSource("broken")
    void ofAScript(Specimen broken) throws IOException, InterruptedException {
        TestResult result = test(broken);
        assertTraceAgreesWithJournal(result);

        Counterexample found = result.deciding().flatMap(ShownRun::counterexample).orElseThrow();
        int operations = found.shrunk().orElseThrow().operationsAfter();
        String stored = new Scenario("", found.shrunk().orElseThrow().after(), List.of(), "").write();
        correct.assertOnlyFailedBy(Specimen.compiled().player(broken.name()), broken.twin(), found.original(), stored);
        if (broken.neededOperations().isPresent()) {
            assertTrue(operations <= 2 * broken.neededOperations().get(), stored);
            assertEquals(
                    Reason.valid(),
                    Specimen.compiled()
                            .player(broken.twin().orElseThrow())
                            .play(found.shrunk().orElseThrow().after(), Journal.NOBODY)
                            .reason(),
                    stored);
        } else if (!broken.crime().isEmpty() && !NEED_MANY.contains(broken.name())) {
            assertTrue(operations <= FEW_OPERATIONS, stored);
        }
    }

    @Tag("real")
    @ParameterizedTest
    @ValueSource(
            strings = {
                "broadcast_ranges_without_a_lock.go",
                "kafka_appends_in_two_steps.go",
                "broadcast_with_short_ids.py",
                "ids_by_the_microsecond.py",
                "registers_that_lag.py"
            })
    void ofAProcess(String file) throws IOException, InterruptedException {
        if (file.endsWith(".go")) {
            Shell.assumeThereIs("go");
        } else {
            Python.assumeSimulated();
        }
        assertTraceAgreesWithJournal(test(new Specimen(Shell.home().resolve("tests/broken/" + file), List.of(), "")));
    }

    private TestResult test(Specimen broken) throws IOException, InterruptedException {
        NodeConsole.install();
        OutputStream nowhere = OutputStream.nullOutputStream();
        Context context = Contexts.of(Shell.in(folder), nowhere, nowhere, 1, Context.NodeLimits.DEFAULT);
        String file = broken.file().toString();
        TestSpec spec =
                broken.crime().isEmpty()
                        ? Catalogue.require(broken.level()).benchSpec(context, file, 1)
                        : TestSpec.of(file, broken.conviction().options());
        TestService service = new TestService(context);
        return service.runPlan(
                        service.prepare(spec.withEngine(EngineKind.SIM).with(TestSpec.Policy.STATELESS)),
                        TestListener.NONE)
                .orElseThrow()
                .result();
    }

    private static void assertTraceAgreesWithJournal(TestResult result) {
        Trace trace = result.findings().firstTrace();
        TraceOracle oracle = new TraceOracle(result.run().orElseThrow().store().orElseThrow().recording()::replay);
        assertFalse(trace.steps().isEmpty(), result.explanationLines()::toString);
        assertEquals(List.of(), oracle.falseSteps(trace));
    }
}
