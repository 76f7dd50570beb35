import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import module java.base;
import bench.base.Context;
import bench.base.os.Children;
import bench.run.result.Reason;
import bench.run.result.Reason;
import bench.search.pool.NodeProgram;
import bench.search.pool.SeedPool;
import bench.search.pool.WorkerMessage;
import bench.search.seeds.Seeds;
import bench.search.seeds.Series;
import bench.search.seeds.SeriesRunner;
import bench.search.seeds.Tally;
import bench.search.seeds.Variants;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A pool ends the processes that it has started. */
class SeedPoolTest {

    private static final String ANSWER = new Tally(List.of(), Seeds.only(1), 1,
            List.of(new Tally.Failure(1, Reason.broken(), null, "")), Tally.Counts.NONE, new TreeMap<>()).toLine();

    private static final String READY = new WorkerMessage.Ready().toLine();

    @TempDir
    private Path folder;

    private static String done(String result) {
        return new WorkerMessage.Done(result).toLine();
    }

    private SeedPool pool(String worker) throws IOException {
        String program = Shell.program(folder.resolve("worker"), worker).toString();
        return new SeedPool(Contexts.of(Shell.in(folder), System.out, System.err, 2, Context.NodeLimits.DEFAULT),
                command -> Children.start(command.command(program)), _ -> { },
                new NodeProgram("node", List.of(), Optional.empty()),
                Series.of(Variants.only(Scripts.parse(List.of("-w", "echo"), 1))));
    }

    /** Otherwise they still count as running, and the bench looks for them again when it ends. */
    @Tag("slow")
    @Test
    void aPoolThatIsClosedHasSeenItsProcessesEnd() throws Exception {
        Path ended = folder.resolve("ended");
        SeedPool pool = pool("read -r order; printf %%s '%s'; cat; sleep 1; touch '%s'"
                .formatted(done(ANSWER), ended));
        pool.run(Stream.of(Seeds.only(1)), _ -> { }, run -> assertEquals(ANSWER, run.toLine()));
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
        List<String> runs = new ArrayList<>();
        try (SeedPool pool = pool("read -r order; printf %%s '%s'; mkdir '%s' && exit; printf %%s '%s'; cat"
                .formatted(READY, folder.resolve("ended"), done(ANSWER)))) {
            pool.run(Stream.of(Seeds.parse("1..2")), run -> runs.add(run.toLine()), _ -> { });
        }
        assertEquals(List.of(Tally.ofEndedProcess(1).toLine(), ANSWER), runs);
    }

    @Test
    void aWorkerThatCannotStartIsNotBlamedOnANode() throws Exception {
        try (SeedPool pool = pool("read -r order; echo 'no memory'")) {
            String message = assertThrows(IOException.class,
                    () -> pool.run(Stream.of(Seeds.only(1)), _ -> { }, _ -> { })).getMessage();
            assertTrue(message.endsWith("no memory"), message);
        }
    }

    @Tag("slow")
    @Test
    void aLongSweepKeepsItsWarmProcess() throws Exception {
        Path started = folder.resolve("started");
        try (SeedPool pool = pool("echo >>'%s'; while read -r order; do printf %%s '%s'; done"
                .formatted(started, done(ANSWER)))) {
            int[] runs = {0};
            pool.run(Stream.of(Seeds.parse("1..1500")), _ -> runs[0]++, _ -> { });
            assertEquals(1500, runs[0]);
        }
        assertEquals(1, Files.readAllLines(started).size());
    }

    /** Otherwise a sweep would count only the seeds of the other workers, and call them valid. */
    @Test
    void aWorkerThatBreaksBreaksTheWholeWork() throws Exception {
        Error bug = new AssertionError("a bug of the bench");
        try (SeedPool pool = pool("while read -r order; do printf %%s '%s'; done".formatted(done(ANSWER)))) {
            assertSame(bug, assertThrows(IllegalStateException.class, () ->
                    pool.run(Stream.of(Seeds.only(1), Seeds.only(2)), _ -> { }, _ -> {
                        throw bug;
                    })).getCause());
        }
    }

    @Test
    void progressCountsNoRunThatTheFirstFailureDiscards() throws Exception {
        List<Long> shown = new ArrayList<>();
        SeriesRunner runner = new SeriesRunner(false, (runs, _) -> shown.add(runs));
        try (SeedPool pool = pool("read -r order; printf %%s '%s'".formatted(READY))) { // each run ends its worker
            runner.run(pool, LongStream.rangeClosed(1, 9).mapToObj(Seeds::only), UnaryOperator.identity(), _ -> { });
        }
        assertEquals(List.of(1L), shown);
        assertEquals(1, runner.end().ran());
    }

    @Test
    void anInterruptKeepsThePiecesThatWereReported() throws Exception {
        SeriesRunner runner = new SeriesRunner(true, (_, _) -> { });
        try (SeedPool pool = pool("read -r order; printf %%s '%s'".formatted(READY))) {
            runner.run(pool, Stream.of(Seeds.parse("1..3")), UnaryOperator.identity(), _ -> { });
        }
        assertEquals(3, runner.interrupt().ran());
    }
}
