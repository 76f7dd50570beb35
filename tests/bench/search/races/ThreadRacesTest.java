import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import module java.base;
import bench.base.Context;
import bench.engine.EngineKind;
import bench.engine.sim.Player;
import bench.history.Event;
import bench.node.jvm.NodeConsole;
import bench.node.threads.stall.ExactStall;
import bench.report.explain.Explanation;
import bench.report.explain.trace.print.ExplanationLayout;
import bench.run.TestOptions;
import bench.search.swarm.SwarmResult;
import bench.search.swarm.SwarmResult.Ending;
import bench.verify.TestListener;
import bench.verify.TestResult;
import bench.verify.TestService;
import bench.verify.TestSpec;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** The nodes of tests/races fail their levels, and their twins pass. The tool Races tries more seeds and runs. */
@Tag("slow")
class ThreadRacesTest {
    private static final int RUNS_OF_A_TWIN = 20;

    @TempDir private Path folder;

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    counter_in_an_array           | thread is stalled
                    counter_through_references    | thread is stalled
                    gossip_clears_too_much        | .unsent: −
                    gossip_copies_and_clears      | thread is stalled
                    gossip_dies_of_a_race         | It ended a periodic task
                    ids_read_after_increment      | thread is stalled
                    ids_under_a_read_lock         | thread is stalled
                    log_created_twice             | thread is stalled
                    log_entry_escapes             | thread is stalled
                    set_copied_by_reference       | ConcurrentModificationException
                    set_copied_on_write           | thread is stalled
                    set_created_lazily            | thread is stalled
                    set_deadlocks_in_a_vector     | Deadlock:
                    set_deadlocks_in_its_log      | Deadlock:
                    set_escapes_its_lock          | ConcurrentModificationException
                    set_in_a_rewritten_file       | thread is stalled
                    set_in_lazy_buckets           | thread is stalled
                    set_iterated_without_its_lock | future keeps the exception
                    set_retried_wrongly           | thread is stalled
                    set_with_a_lost_wakeup        | At the end
                    set_with_two_monitors         | Deadlock:
                    """)
    void aRaceIsExplainedWithItsLine(String name, String text) throws IOException, InterruptedException {
        RacyNode node = RacyNode.named(name);
        TestResult result = challenge(node);

        assertFalse(result.isValid());
        Explanation leading = result.findings().errors().getFirst();
        String screen =
                leading.title()
                        + leading.lines()
                        + leading.source()
                        + String.join("\n", ExplanationLayout.ofFailure(leading).table(120).rows());
        assertTrue(screen.contains(text), screen);
        assertTrue(screen.contains("// fix:"), screen);
        TraceOracle oracle = new TraceOracle(result.run().orElseThrow().store().orElseThrow().recording()::replay);
        assertEquals(List.of(), oracle.falseSteps(leading.trace()));
    }

    @ParameterizedTest
    @CsvSource({"ids_read_after_increment", "set_copied_by_reference"})
    void theShownRunHasOneStallAtTheFaultyLine(String name) throws IOException, InterruptedException {
        RacyNode node = RacyNode.named(name);
        long faulty = node.source().lines().takeWhile(line -> !line.contains("// fix:")).count() + 1;
        assertEquals(
                List.of(name + ".java:" + faulty),
                challenge(node).run().orElseThrow().test().stallAt().stream().map(ExactStall::lineOf).toList());
    }

    @ParameterizedTest
    @MethodSource("RacyNode#names")
    void aTwinPasses(String name) throws IOException, InterruptedException {
        RacyNode twin = RacyNode.named(name).twin();
        SwarmResult result = twin.search(twin.build(folder), 1, OptionalInt.of(RUNS_OF_A_TWIN));
        assertEquals(List.of(), result.failures());
        assertEquals(0, result.count(Ending.ABANDONED));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    return List.of(values.toArray(new Long[0])); | false
                    throw new IllegalStateException();           | true
                    """)
    void aCaughtRaceCountsIfItCostsTheReply(String reaction, boolean fails) throws IOException {
        RacyNode racy = RacyNode.named("set_iterated_without_its_lock");
        Player player =
                new RacyNode(
                                racy.name(),
                                racy.source().replace("read()));", "guarded()));")
                                        + """
                                        List<Long> guarded() {
                                            try {
                                                return read();
                                            } catch (ConcurrentModificationException e) {
                                                %s
                                            }
                                        }
                                        """
                                                .formatted(reaction))
                        .build(folder);
        TestOptions test = racy.level().test().stressed(5, 20, 1).withClients(2);
        int races = 0;
        for (int seed = 1; seed <= RUNS_OF_A_TWIN; seed++) {
            List<Event> events = new ArrayList<>();
            List<String> anomalies =
                    player.play(test.withSeed(seed), (_, event) -> events.add(event)).reason().anomalies();
            boolean hasRace = events.stream().anyMatch(Event.Log.class::isInstance);
            assertEquals(fails && hasRace, anomalies.contains("failed-handler"), "seed " + seed);
            races += hasRace ? 1 : 0;
        }
        assertTrue(races > 0);
    }

    private TestResult challenge(RacyNode node) throws IOException, InterruptedException {
        NodeConsole.install();
        OutputStream nowhere = OutputStream.nullOutputStream();
        Context context = Contexts.of(Shell.in(folder), nowhere, nowhere, 1, Context.NodeLimits.DEFAULT);
        TestSpec spec = node.level().benchSpec(context, node.file().toString(), 1);
        TestService service = new TestService(context);
        return service.runPlan(
                        service.prepare(spec.withEngine(EngineKind.SIM).with(TestSpec.Policy.STATELESS)),
                        TestListener.NONE)
                .orElseThrow()
                .result();
    }
}
