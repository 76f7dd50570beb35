import module java.base;
import bench.finding.Frame;
import bench.history.Body;
import bench.history.Cause;
import bench.net.EventLoop;
import bench.net.Message;
import bench.net.nemesis.Fates.Dice;
import bench.node.NodeContext;
import bench.node.NodeContext.LocalFaults;
import bench.node.NodeFactory;
import bench.node.SimulatedNode;
import bench.node.stack.LineListener;
import bench.node.stack.StackListener;
import bench.node.stack.Stall;
import bench.node.stack.ThreadState;

/** A simulation of the nodes of a {@link SampleProgram}, without a network. Three seeds of four have stalls. */
final class SampleRun {
    /** About twenty million iterations, so that an endless loop is stopped soon. */
    private static final Duration PATIENCE = Duration.ofMillis(200);

    /** Every sample ends within this virtual time. */
    private static final long SAMPLE_MILLIS = 2_000;

    private final EventLoop loop = new EventLoop(new EventLoop.Clock.Virtual());
    private final long seed;
    private final List<Line> printed = new ArrayList<>();
    private final List<String> log = new ArrayList<>();
    private Optional<StackListener> replay = Optional.empty();
    private Optional<Path> disk = Optional.empty();

    record Line(long nanos, String text) {}

    private record Replay(LineListener lines, Cause cause) implements StackListener {
        @Override
        public void wrote(byte[] bytes, List<Frame> stack, List<Frame> origin) {}

        @Override
        public void threadsAtEnd(List<ThreadState> threads) {}

        @Override
        public void stalled(Stall stall) {}
    }

    SampleRun(long seed) {
        this.seed = seed;
    }

    static Message message(String type) {
        return new Message(1, "c0", "n0", Body.of("{\"type\":\"" + type + "\"}"), "c0");
    }

    SampleRun asReplay() {
        replay = Optional.of(new Replay(LineListener.NONE, Cause.UNKNOWN));
        return this;
    }

    SampleRun withDisk(Path folder) {
        disk = Optional.of(folder);
        return this;
    }

    /** Starts a node, which begins with this sample. */
    SimulatedNode start(NodeFactory program, String sample) {
        SimulatedNode node =
                program.create(
                        new NodeContext(
                                loop,
                                "n0",
                                line -> printed.add(new Line(loop.now(), line.text())),
                                log::add,
                                Dice.of(seed, "n0"),
                                disk::orElseThrow,
                                new LocalFaults(seed % 4 != 0, /* hasBulkInput= */ false, () -> 0, Optional.empty()),
                                PATIENCE,
                                replay));
        node.start();
        node.receive(message(sample));
        return node;
    }

    /** Runs a sample on a new node, and kills that. */
    SampleRun finish(NodeFactory program, String sample) {
        SimulatedNode node = start(program, sample);
        pass(SAMPLE_MILLIS);
        node.kill();
        return this;
    }

    /** Like {@link #finish}. Returns the node and the class loader of its program. */
    List<WeakReference<Object>> remains(NodeFactory program, List<String> samples) {
        SimulatedNode node = start(program, samples.getFirst());
        samples.stream().skip(1).map(SampleRun::message).forEach(node::receive);
        pass(SAMPLE_MILLIS);
        node.kill();
        return List.of(
                new WeakReference<>(node), new WeakReference<>(node.state().orElseThrow().getClass().getClassLoader()));
    }

    /** How many of these objects survive garbage collections. Cleaners and caches let go on other threads. */
    static long survivors(List<WeakReference<Object>> objects) throws InterruptedException {
        long count = objects.size();
        for (int attempt = 0; attempt < 20 && count > 0; attempt++) {
            Thread.sleep(10L * attempt);
            System.gc();
            count = objects.stream().filter(object -> !object.refersTo(null)).count();
        }
        return count;
    }

    void pass(long millis) {
        loop.sleep(TimeUnit.MILLISECONDS.toNanos(millis));
    }

    List<Line> history() {
        return printed.stream().filter(line -> !line.text.equals("ready")).toList();
    }

    List<String> lines() {
        return history().stream().map(Line::text).toList();
    }

    @Override
    public String toString() {
        return "seed " + seed + " logged:\n" + String.join("\n", log);
    }
}
