import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import module java.base;
import bench.check.Status;
import bench.history.Event;
import bench.history.History;
import bench.history.Journal;
import bench.history.Op;
import bench.history.format.Edn;
import bench.net.ReplyLinker;
import bench.report.explain.Explanation;
import bench.report.explain.ExplanationFile;
import bench.report.explain.ViolationDetail;
import bench.report.explain.trace.Trace;
import bench.report.explain.trace.print.ExplanationLayout;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** What holds for the trace of every buggy node in tests/broken. */
class TraceTest {

    /** A terminal of 100 by 30, without the rows for the keys of a watch session. */
    private static final int COLUMNS = 100;

    /** A journal can have millions of events. */
    private static final int MAX_REPLAYS = 4;

    static List<Specimen> broken() {
        return Specimen.in("broken");
    }

    private static Explanation explain(Specimen.Conviction run, Consumer<Journal> events) {
        return new Explainer(run.run().outcome().history(), events).leading(run.run().verdicts());
    }

    private static Explanation explain(String script) {
        Specimen.Conviction run =
                broken().stream().filter(each -> each.name().equals(script)).findFirst().orElseThrow().conviction();
        return explain(run, run::replay);
    }

    @Tag("slow")
    @ParameterizedTest
    @MethodSource("broken")
    void theStepsAreInTheJournalIncludeTheProofAndFitTheScreen(Specimen broken) {
        Specimen.Conviction first = broken.conviction();
        for (Specimen.Conviction run : List.of(first, broken.run(first.options().seed() + 1))) {
            if (run.run().ending() == Status.INVALID) {
                AtomicInteger replays = new AtomicInteger();
                Explanation explanation =
                        explain(
                                run,
                                journal -> {
                                    replays.incrementAndGet();
                                    run.replay(journal);
                                });
                assertFalse(explanation.trace().steps().isEmpty());
                assertEquals(
                        List.of(),
                        new TraceOracle(journal -> run.replay(new ReplyLinker(journal)))
                                .falseSteps(explanation.trace()));
                explanation.finding().operations().forEach(index -> assertIncluded(index, explanation.trace(), run));
                assertFits(explanation);
                assertTrue(replays.get() <= MAX_REPLAYS, replays + " replays");
                Object stored = Edn.read(Edn.write(ExplanationFile.toMaps(List.of(explanation))));
                assertEquals(explanation.trace().steps(), ExplanationFile.ofMaps(stored).firstTrace().steps());
            }
        }
    }

    /** Some step has a request that the operation's client sent while the operation was under way. */
    private static void assertIncluded(int index, Trace trace, Specimen.Conviction run) {
        History history = run.run().outcome().history();
        Op begin = history.invocationOf(history.ops().get(index));
        List<Event> events =
                run.events().stream()
                        .map(Specimen.Timed::event)
                        .dropWhile(event -> !(event instanceof Event.Operation each && each.op().equals(begin)))
                        .toList();
        String client = ((Event.Operation) events.getFirst()).client();
        assertTrue(
                events.stream()
                        .skip(1)
                        .takeWhile(event -> !(event instanceof Event.Operation end && end.client().equals(client)))
                        .anyMatch(event ->
                                event instanceof Event.Send send
                                        && send.src().equals(client)
                                        && trace.messages().contains(send.id())),
                begin::toString);
    }

    private static void assertFits(Explanation explanation) {
        for (int columns : List.of(80, COLUMNS)) {
            List<String> table = ExplanationLayout.ofFailure(explanation).table(columns).rows();
            assertTrue(table.stream().allMatch(row -> row.length() <= columns), table::toString);
        }
    }

    @Tag("slow")
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    broadcast_sent_once             | (dropped by the partition)
                    broadcast_without_memory        | kill n
                    counter_read_stale              | (stale: the newest is
                    counter_that_does_not_try_again | ⇒ error 22
                    ids_after_a_restart             | restarts
                    ids_read_then_written           | (overwrites
                    kafka_refused_and_kept          | error 11
                    kafka_unseen                    | poll offsets=
                    txn_aborted_and_kept            | error 30
                    txn_last_to_arrive              | T1: writes
                    """)
    void theScreenHasTheDecisiveStep(String script, String step) {
        String screen = String.join("\n", ExplanationLayout.ofFailure(explain(script)).table(200).rows());
        assertTrue(screen.contains(step), screen);
    }

    @ParameterizedTest
    @CsvSource({"counter_read_stale,true", "counter_that_does_not_try_again,false"})
    void aStaleReadIsBlamedOnlyIfItAccountsForTheError(String script, boolean isStale) {
        assertEquals(isStale, explain(script).finding().detail(ViolationDetail.class).orElseThrow().isStaleRead());
    }
}
