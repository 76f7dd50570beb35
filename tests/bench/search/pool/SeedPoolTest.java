import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import module java.base;
import bench.base.Context;
import bench.base.TimeAndChance;
import bench.base.os.Children;
import bench.run.result.Reason;
import bench.search.SearchProgress;
import bench.search.pool.NodeProgram;
import bench.search.pool.SeedPool;
import bench.search.pool.WorkerMessage;
import bench.search.seeds.Seeds;
import bench.search.seeds.Series;
import bench.search.seeds.SeriesRunner;
import bench.search.seeds.SeriesRunner.AfterFailure;
import bench.search.seeds.Tally;
import bench.search.seeds.TallyLine;
import bench.search.seeds.Variants;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A pool ends the processes that it has started. */
@Tag("real")
class SeedPoolTest {

    private static final Tally VALID =
            new Tally(List.of(), Seeds.only(1), 1, List.of(), Tally.Counts.NONE, new TreeMap<>());

    private static final String ANSWER = TallyLine.write(VALID);

    private static final String READY = new WorkerMessage.Ready().toLine();

    @TempDir
    private Path folder;

    private final List<Long> shownRuns = new ArrayList<>();
    private final List<Tally> reportedPieces = new ArrayList<>();

    private static String done(String result) {
        return new WorkerMessage.Done(result).toLine();
    }

    private SeedPool pool(String worker) throws IOException {
        String program = Shell.program(folder.resolve("worker"), worker).toString();
        return new SeedPool(Contexts.of(Shell.in(folder), System.out, System.err, 2, Context.NodeLimits.DEFAULT),
                command -> Children.start(command.command(program)), _ -> { },
                Series.of(new NodeProgram("node", List.of(), Optional.empty()),
                        Variants.only(Scripts.parse(List.of("-w", "echo"), 1))));
    }

    /** Sweeps these pieces, and returns the result. */
    private SeriesRunner.Result sweep(SeedPool pool, AfterFailure afterFailure, String... pieces) throws Exception {
        List<Seeds> ranges = Stream.of(pieces).map(Seeds::parse).toList();
        try (SeriesRunner runner = new SeriesRunner(TimeAndChance.REPEATABLE, (runs, _) -> shownRuns.add(runs),
                _ -> { })) {
            runner.run(pool, new SeriesRunner.Task(List.of("test"), ranges, afterFailure, reportedPieces::add));
            return runner.result();
        }
    }

    /** Otherwise they still count as running, and the bench looks for them again when it ends. */
    @Tag("slow")
    @Test
    void aPoolThatIsClosedHasSeenItsProcessesEnd() throws Exception {
        Path ended = folder.resolve("ended");
        SeedPool pool = pool("read -r order; printf %%s '%s'; cat; sleep 1; touch '%s'"
                .formatted(done(ANSWER), ended));
        assertEquals(VALID, pool.run(1));
        pool.close();
        assertTrue(Files.exists(ended));
    }

    /** A script may end the whole process, whose last words would then be shown as the folder. */
    @Test
    void aProcessThatEndsHasStoredNothingAndTheNextRunHasANewOne() throws Exception {
        Path second = folder.resolve("second");
        SeedPool.Stored stored = new SeedPool.Stored(second, Reason.parse("invalid: G1c, lost-update"));
        try (SeedPool pool = pool(("read -r order; printf %%s '%s'; if mkdir '%s'; then echo 'The test broke'; "
                + "else printf %%s '%s'; cat; fi").formatted(READY, second, done(stored.toLine())))) {
            assertEquals(List.of(Optional.empty(), Optional.of(stored)), List.of(pool.store(1), pool.store(2)));
        }
    }

    @Test
    void aNodeThatEndsTheProcessInItsFirstRunBreaksOnlyThatRun() throws Exception {
        try (SeedPool pool = pool("read -r order; printf %%s '%s'; mkdir '%s' && exit; printf %%s '%s'; cat"
                .formatted(READY, folder.resolve("ended"), done(ANSWER)))) {
            assertEquals(List.of(new Tally.Failure(1, Reason.broken(), "a node ended the whole process")),
                    pool.run(1).failures());
            assertEquals(VALID, pool.run(2));
        }
    }

    @Test
    void aWorkerThatCannotStartIsNotBlamedOnANode() throws Exception {
        try (SeedPool pool = pool("read -r order; echo 'no memory'")) {
            String message = assertThrows(IOException.class, () -> sweep(pool, AfterFailure.STOP, "1..1")).getMessage();
            assertTrue(message.endsWith("no memory"), message);
        }
    }

    @Tag("slow")
    @Test
    void aLongSweepKeepsItsWarmProcesses() throws Exception {
        Path started = folder.resolve("started");
        try (SeedPool pool = pool("echo >>'%s'; while read -r order; do printf %%s '%s'; done"
                .formatted(started, done(ANSWER)))) {
            assertEquals(1500, sweep(pool, AfterFailure.KEEP_GOING, "1..1500").ran());
            assertEquals(pool.size(), Files.readAllLines(started).size());
        }
    }

    /** Otherwise a sweep would count only the seeds of the other workers, and call them valid. */
    @Test
    void aWorkerThatBreaksBreaksTheWholeWork() throws Exception {
        try (SeedPool pool = pool("while read -r order; do printf %%s '%s'; done".formatted(done("no result")))) {
            Throwable bug = assertThrows(IllegalStateException.class,
                    () -> sweep(pool, AfterFailure.KEEP_GOING, "1..2")).getCause();
            assertTrue(bug.getMessage().endsWith("no result"), bug::toString);
        }
    }

    @Test
    void noRunAfterTheFirstFailureCounts() throws Exception {
        Path started = folder.resolve("started");
        // Each run ends its worker.
        try (SeedPool pool = pool("echo >>'%s'; read -r order; printf %%s '%s'".formatted(started, READY))) {
            Tally piece = sweep(pool, AfterFailure.STOP, "1..999999999999999").pieces().getFirst();
            assertEquals(1, piece.ran());
            assertEquals(1, piece.failures().getFirst().seed());
        }
        assertEquals(List.of(1L), shownRuns);
        assertTrue(Files.readAllLines(started).size() < 10, "the workers do not go on with the waiting runs");
    }

    @Test
    void piecesAreReportedInOrderWithTheirOwnRuns() throws Exception {
        try (SeedPool pool = pool("read -r order; printf %%s '%s'".formatted(READY))) {
            assertEquals(reportedPieces, sweep(pool, AfterFailure.KEEP_GOING, "1..3", "7..8").pieces());
        }
        assertEquals(List.of(List.of(1L, 2L, 3L), List.of(7L, 8L)), reportedPieces.stream()
                .map(piece -> piece.failures().stream().map(Tally.Failure::seed).toList()).toList());
    }

    /** A signal's handler prints this result. */
    @Test
    void theResultSoFarHasTheRunsOfAnOpenPiece() throws Exception {
        AtomicReference<SeriesRunner> running = new AtomicReference<>();
        List<Long> runsSoFar = new ArrayList<>();
        SearchProgress look = (_, _) -> runsSoFar.add(running.get().result().pieces().getFirst().ran());
        try (SeedPool pool = pool("while read -r order; do printf %%s '%s'; done".formatted(done(ANSWER)));
                SeriesRunner runner = new SeriesRunner(TimeAndChance.REPEATABLE, look, _ -> { })) {
            running.set(runner);
            List<Seeds> pieces = List.of(Seeds.parse("1..3"));
            runner.run(pool, new SeriesRunner.Task(List.of("test"), pieces, AfterFailure.STOP, _ -> { }));
        }
        assertEquals(List.of(1L, 2L, 3L), runsSoFar);
    }
}
