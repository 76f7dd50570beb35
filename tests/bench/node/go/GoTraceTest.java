import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import module java.base;
import bench.base.os.CpuActivityProbe;
import bench.finding.Frame;
import bench.history.Cause;
import bench.net.EventLoop;
import bench.net.EventLoop.Clock;
import bench.net.nemesis.Fates.Dice;
import bench.node.LaunchSpec;
import bench.node.NodeContext;
import bench.node.NodeContext.LocalFaults;
import bench.node.external.SteppedProcess.Question;
import bench.node.go.GoRuntimeProcess;
import bench.node.go.PatchedGoBuild;
import bench.node.stack.LineListener;
import bench.node.stack.StackListener;
import bench.node.stack.Stall;
import bench.node.stack.ThreadState;
import bench.program.Program;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The patched Go runtime reports who writes a line and where goroutines wait, without changing the run. */
@Tag("slow")
@Tag("go")
@Tag("real")
class GoTraceTest implements StackListener {

    private static final Path SOURCE = Shell.home().resolve("tests/programs/stacks.go");
    private static final long END_NANOS = TimeUnit.MINUTES.toNanos(1);

    /** In processor time. The program takes about 3 ms to start. */
    private static final Duration SURELY_LOOPING = Duration.ofMillis(100);

    @TempDir static Path folder;

    private static LaunchSpec launch;
    private static List<String> lines;

    private final List<Stall> stalls = new ArrayList<>();
    private final List<String> writes = new ArrayList<>();
    private final List<String> threads = new ArrayList<>();

    @BeforeAll
    static void build() throws IOException {
        Shell.assumeThereIs("go");
        lines = Files.readAllLines(Files.copy(SOURCE, folder.resolve("stacks.go")));
        launch = buildWithFlags("node", List.of());
    }

    private static LaunchSpec buildWithFlags(String name, List<String> flags) throws IOException {
        Program.GoPackage source = new Program.GoPackage(folder, List.of(), folder, List.of("stacks.go"), flags);
        Path program =
                PatchedGoBuild.onPath(Contexts.in(folder), Contexts.cache(folder.resolve("cache")))
                        .build(source, Map.of(), folder.resolve(name));
        return new LaunchSpec(List.of(program.toString()), folder, Map.of());
    }

    @Override
    public LineListener lines() {
        return LineListener.NONE;
    }

    @Override
    public Cause cause() {
        return Cause.TIMER;
    }

    @Override
    public void stalled(Stall stall) {
        stalls.add(stall);
    }

    /** The comments at the ends of the program's lines in a stack. */
    private static List<String> labels(List<Frame> stack) {
        return stack.stream()
                .filter(frame -> frame.file().endsWith("/stacks.go"))
                .map(frame -> lines.get(frame.line() - 1).split(" // "))
                .filter(parts -> parts.length > 1)
                .map(parts -> parts[1])
                .toList();
    }

    @Override
    public void wrote(byte[] bytes, List<Frame> stack, List<Frame> origin) {
        writes.add(new String(bytes, StandardCharsets.UTF_8).strip() + " " + labels(stack) + " " + labels(origin));
    }

    @Override
    public void threadsAtEnd(List<ThreadState> all) {
        all.forEach(thread ->
                threads.add(
                        thread.kind()
                                + " "
                                + labels(thread.stack())
                                + thread.holder()
                                        .map(holder -> " " + holder.status() + " " + labels(holder.lockedAt()))
                                        .orElse("")));
    }

    private static NodeContext context(boolean stalls) {
        return new NodeContext(
                new EventLoop(new Clock.Virtual()),
                "n0",
                null,
                null,
                Dice.of(1, "n0"),
                () -> folder,
                new LocalFaults(stalls, /* hasBulkInput= */ false, () -> 0, Optional.empty()),
                null,
                Optional.empty());
    }

    private static GoRuntimeProcess start(LaunchSpec program, String task, NodeContext context) throws Exception {
        GoRuntimeProcess process = new GoRuntimeProcess(context, program, Optional.empty(), 0);
        process.listen();
        byte[] line = (task + "\n").getBytes(StandardCharsets.UTF_8);
        process.stdin.add(line, 0, line.length);
        process.answer(0, 1);
        return process;
    }

    private static String run(String task, NodeContext context) throws Exception {
        return run(launch, task, context);
    }

    /** Runs a task until nothing is left to do, and returns the output. */
    private static String run(LaunchSpec program, String task, NodeContext context) throws Exception {
        GoRuntimeProcess process = start(program, task, context);
        try {
            for (Question next = process.listen(); next.untilNanos() < END_NANOS; next = process.listen()) {
                process.answer(next.untilNanos(), 1);
            }
            process.stdout.makeReadable();
            byte[] output = new byte[1 << 16];
            return new String(output, 0, process.stdout.read(output), StandardCharsets.UTF_8);
        } finally {
            process.kill(true);
        }
    }

    @Test
    void aWriteNamesWhoQueuedItAndWhoStartedTheWriter() throws Exception {
        run("queues", context(false).with(this));
        assertEquals(
                Map.of(
                        "first [write] [first, start]",
                        16L,
                        "second [write] [second, start]",
                        16L,
                        "third [write] [third, start]",
                        16L),
                writes.stream().collect(Collectors.groupingBy(write -> write, Collectors.counting())));
    }

    @Test
    void goroutinesAreListedWithTheHoldersOfTheirLocks() throws Exception {
        run("locks", context(false).with(this));
        assertEquals(
                List.of(
                        "INPUT [input]",
                        "LOCK [finds abandoned] ENDED [abandons]",
                        "LOCK [finds overtaken] ALIVE [overtaken]",
                        "LOCK [finds reader] ENDED [leaves reading]",
                        "LOCK [finds writer] ENDED [leaves writing]",
                        "LOCK [twice] SAME_THREAD [once]",
                        "PUT [sends]",
                        "SLEEP [sleeps]",
                        "TAKE [receives]"),
                threads.stream().sorted().toList());
    }

    @Test
    void reportsDoNotChangeTheRun() throws Exception {
        String plain = run("chance", context(true));
        assertEquals(300, plain.lines().count());
        assertTrue(plain.contains("heads") && plain.contains("tails"), plain);
        assertEquals(plain, run("chance", context(true).with(this)));
        assertFalse(stalls.isEmpty());
    }

    /** Otherwise, any change to the patch would give a saved scenario other stalls. */
    @Test
    void stallsDoNotDependOnTheAddressesOfTheCode() throws Exception {
        LaunchSpec unoptimized = buildWithFlags("unoptimized", List.of("-gcflags=-N"));
        String times = run("places", context(true));
        assertNotEquals(run("places", context(false)), times);
        assertEquals(times, run(unoptimized, "places", context(true)));
    }

    @Test
    void aLoopThatNeverWaitsIsLocated() throws Exception {
        GoRuntimeProcess process = start(launch, "loop", context(false));
        Thread.ofPlatform().start(new FutureTask<>(process::listen));
        try {
            Await.until(
                    "the program loops",
                    () -> new CpuActivityProbe().processorTime(process.program()).compareTo(SURELY_LOOPING) >= 0);
            assertEquals(List.of("spins", "calls"), labels(process.interrupt()));
        } finally {
            process.kill(false);
        }
    }
}
