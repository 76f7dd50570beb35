import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import module java.base;
import bench.base.Context;
import bench.base.os.CommandLauncher;
import bench.run.result.Reason;
import bench.search.pool.Crew;
import bench.search.pool.SeedWorker;
import bench.search.seeds.Seeds;
import bench.search.seeds.Tally;
import bench.search.seeds.Variants;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A crew ends the processes that it has started. */
class CrewTest {

    private static final String ANSWER = new Tally(List.of(), Seeds.only(1), 1,
            List.of(new Tally.Failure(1, Reason.broken(), null)), Tally.Counts.NONE, new TreeMap<>()).toLine();

    @TempDir
    private Path folder;

    private Crew crew(String worker) throws IOException {
        Shell shell = Shell.in(folder).with(Context.JAVA_OPTIONS, ""); // not those of the suite
        return new Crew(Contexts.of(shell, System.out, System.err, 2, Context.NodeLimits.DEFAULT),
                CommandLauncher.PROCESSES, List.of(Shell.program(folder.resolve("worker"), worker).toString()),
                Variants.only(Scripts.parse(List.of("-w", "echo"), 1)));
    }

    /** Otherwise they still count as running, and the bench looks for them again when it ends. */
    @Test
    void aCrewThatIsClosedHasSeenItsProcessesEnd() throws Exception {
        Path ended = folder.resolve("ended");
        Crew crew = crew("read -r order; echo '%s'; cat; sleep 1; touch '%s'".formatted(ANSWER, ended));
        crew.play(Stream.of(Seeds.only(1)), _ -> { }, run -> assertEquals(ANSWER, run.toLine()));
        crew.close();
        assertTrue(Files.exists(ended));
    }

    /** A script may end the whole process, whose last words would then be shown as the folder. */
    @Test
    void aProcessThatEndsHasStoredNothingAndTheNextRunHasANewOne() throws Exception {
        Path second = folder.resolve("second");
        try (Crew crew = crew("read -r order; if [ -e '%s' ]; then echo '%1$s'; cat; else mkdir '%1$s'; "
                .formatted(second) + "echo 'The test broke: n0 has ended the whole bench'; fi")) {
            assertEquals(List.of(Optional.empty(), Optional.of(second)), List.of(crew.store(1), crew.store(2)));
        }
    }

    @Test
    void aNodeThatEndsTheProcessInItsFirstRunBreaksOnlyThatRun() throws Exception {
        List<String> runs = new ArrayList<>();
        try (Crew crew = crew("read -r order; echo %s; mkdir '%s' 2>/dev/null && exit; echo '%s'; cat"
                .formatted(SeedWorker.READY, folder.resolve("ended"), ANSWER))) {
            crew.play(Stream.of(Seeds.parse("1..2")), run -> runs.add(run.toLine()), _ -> { });
        }
        assertEquals(List.of(Tally.ofBroken(1, Crew.Worker.PROCESS_ENDED).toLine(), ANSWER), runs);
    }

    @Test
    void aWorkerThatCannotStartIsNotBlamedOnANode() throws Exception {
        try (Crew crew = crew("read -r order; echo 'no memory'")) {
            assertEquals("a process that should run seeds ended, and said: no memory", assertThrows(IOException.class,
                    () -> crew.play(Stream.of(Seeds.only(1)), _ -> { }, _ -> { })).getMessage());
        }
    }

    @Test
    void aLongSweepKeepsItsWarmProcess() throws Exception {
        Path started = folder.resolve("started");
        try (Crew crew = crew("echo >>'%s'; while read -r order; do echo '%s'; done"
                .formatted(started, ANSWER))) {
            int[] runs = {0};
            crew.play(Stream.of(Seeds.parse("1..1500")), _ -> runs[0]++, _ -> { });
            assertEquals(1500, runs[0]);
        }
        assertEquals(1, Files.readAllLines(started).size());
    }

    /** Otherwise a sweep would count only the seeds of the other workers, and call them valid. */
    @Test
    void aWorkerThatBreaksBreaksTheWholeWork() throws Exception {
        Error bug = new AssertionError("a bug of the bench");
        try (Crew crew = crew("while read -r order; do echo '%s'; done".formatted(ANSWER))) {
            assertSame(bug, assertThrows(IllegalStateException.class, () ->
                    crew.play(Stream.of(Seeds.only(1), Seeds.only(2)), _ -> { }, _ -> {
                        throw bug;
                    })).getCause());
        }
    }
}
