import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import module java.base;
import bench.base.Context;
import bench.base.os.Children;
import bench.check.Status;
import bench.engine.EngineKind;
import bench.run.TestOptions;
import bench.search.pool.Worker;
import bench.verify.BatchTest;
import bench.verify.TestSpec;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A worker keeps its process, unless something of a script would outlive its test. */
@Tag("slow")
@Tag("real")
class WorkerTest {

    private static final String ENDLESS_STREAM = "Stream.generate(() -> 1).anyMatch(n -> n == 0);";

    private final List<Process> started = new CopyOnWriteArrayList<>();
    private Worker worker;

    @TempDir private Path folder;

    @BeforeEach
    void createWorker() {
        worker =
                workerIn(
                        Contexts.of(
                                Shell.in(folder),
                                OutputStream.nullOutputStream(),
                                OutputStream.nullOutputStream(),
                                1,
                                Context.NodeLimits.DEFAULT));
    }

    private Worker workerIn(Context context, String... javaOptions) {
        String options = "-Dbench.patience=3 " + String.join(" ", javaOptions);
        return new Worker(
                context.with(Context.JAVA_OPTIONS, options),
                command -> {
                    started.add(Children.start(command));
                    return started.getLast();
                },
                Worker.Purpose.TESTS,
                _ -> {});
    }

    @AfterEach
    void closeWorker() {
        worker.close();
        assertFalse(started.stream().anyMatch(Process::isAlive));
    }

    /** Tests an echo whose handler begins with this statement. */
    private Status test(String directive, String statement) throws IOException, InterruptedException {
        Files.writeString(
                folder.resolve("echo.java"),
                directive
                        + "\n"
                        + Files.readString(Shell.home().resolve("echo.java"))
                                .replace("lib/Maelstrom.java", Shell.home().resolve("lib/Maelstrom.java").toString())
                                .replace(
                                        "new EchoOk(request.echo())",
                                        "{" + statement + "return new EchoOk(request.echo());}"));
        TestOptions options = TestOptions.builder("echo").nodeCount(1).timeLimitSeconds(2).build();
        TestSpec spec = TestSpec.of("echo.java", options).withEngine(EngineKind.SIM).withRandomizedRuns(0);
        return new BatchTest(spec).runIn(worker, Worker.NO_TIMEOUT).ending();
    }

    @Test
    void versionsShareTheProcessButNoProperty() throws Exception {
        worker = workerIn(Contexts.in(folder)); // without a jar, as in an IDE
        String bug = "if (!Boolean.getBoolean(\"fixed\")) { return new EchoOk(\"wrong\"); }";
        assertEquals(Status.VALID, test("//JAVA_OPTIONS -Dfixed=true", bug));
        assertEquals(Status.REFUSED, test("", "does not compile"));
        assertEquals(Status.INVALID, test("", bug));
        assertEquals(1, started.size());
    }

    @Test
    void theGarbageOfEarlierJobsDoesNotGrowTheHeap() throws Exception {
        worker = workerIn(Contexts.in(folder), "-Xms96m", "-Xmx2g", "-Xlog:gc:file=gc.log");
        for (int job = 0; job < 40; job++) {
            assertEquals(Status.VALID, test("", "byte[][] history = new byte[10][1_000_000];"));
        }
        int peakMegabytes =
                Pattern.compile("\\((\\d+)M\\)")
                        .matcher(Files.readString(folder.resolve("gc.log")))
                        .results()
                        .mapToInt(capacity -> Integer.parseInt(capacity.group(1)))
                        .max()
                        .orElseThrow();
        assertTrue(peakMegabytes < 800, peakMegabytes + " MB"); // all that garbage is about 1,800 MB
    }

    @ParameterizedTest
    @ValueSource(strings = {ENDLESS_STREAM, "System.class.getMethod(\"exit\", int.class).invoke(null, 0);"})
    void aSpoiledProcessIsReplaced(String statement) throws Exception {
        assertEquals(Status.BROKEN, test("", statement));
        assertFalse(started.getFirst().isAlive());
        assertEquals(Status.VALID, test("", ""));
    }

    @Test
    void aCancelledTestLeavesNothingRunning() throws Exception {
        Path looping = folder.resolve("looping");
        FutureTask<Status> test =
                new FutureTask<>(() ->
                        test(
                                "",
                                """
                                if (System.getProperty("bench.home") != null) { new File("%s").mkdir(); }
                                """
                                                .formatted(looping)
                                        + ENDLESS_STREAM));
        Thread thread = Thread.ofPlatform().start(test);
        Await.until("the node loops", () -> Files.exists(looping) || !thread.isAlive());
        thread.interrupt();
        thread.join();
        assertInstanceOf(InterruptedException.class, test.exceptionNow());
        assertFalse(started.getFirst().isAlive());
    }
}
