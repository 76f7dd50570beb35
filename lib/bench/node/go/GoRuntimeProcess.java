package bench.node.go;

import module java.base;
import bench.base.os.Children;
import bench.finding.Frame;
import bench.node.LaunchSpec;
import bench.node.NodeClock;
import bench.node.NodeContext;
import bench.node.SimulationAbortedException;
import bench.node.external.ByteQueue;
import bench.node.external.OutputPipe;
import bench.node.external.SteppedProcess;
import bench.node.preload.PreloadProcess;

/**
 * A program in Go with the simulator's clock inside: {@code virtual_time.go} is the other side. What we write
 * to its stdin says what time it is, and has the messages that it can read. What it writes to its stdout says until
 * when it waits, and has all that it has printed.
 */
public final class GoRuntimeProcess implements SteppedProcess {

    private static final int ANSWER_BYTES = 40;

    /** Without the mark that stands before it. */
    private static final int QUESTION_BYTES = 20;

    private static final int MAX_BYTES = 1 << 16;

    /** What stands before a question, and before a piece of what the program has printed, with its size. */
    private static final int ASKS = 0x80;

    private static final int SPEAKS = 0x81;
    private static final int LOGS = 0x82;
    private static final int TRACES = 0x83;
    private static final int SIZE = (1 << 24) - 1;

    /** The byte before the first answer, and before every answer if the program reports events. */
    private static final int STAY_QUIET = 0;

    private static final int REPORT_EVENTS = 1;
    private static final int LIST_GOROUTINES = 2;

    /** A program prints its stacks within milliseconds of SIGQUIT, unless it handles that signal itself. */
    private static final Duration TRACEBACK_PATIENCE = Duration.ofSeconds(5);

    /** What the program finds out, in the order of its numbers. */
    private static final List<String> MISFITS =
            List.of(
                    "has connected to another program, which does not run in virtual time",
                    "has started another program that answers for it, and that program runs in real time",
                    "starts another program in its place, and that program runs in real time");

    private final String node;
    private final boolean stalls;
    private final LongSupplier wallLag;
    private final LongSupplier runTime;
    private final Process process;
    private final InputStream questions;
    private final ByteQueue spoken = new ByteQueue();
    private final ByteQueue logged = new ByteQueue();
    private final OutputPipe stdout = new OutputPipe(spoken);
    private final OutputPipe stderr = new OutputPipe(logged);

    /** An answer, as far as it is written. */
    private final ByteBuffer answer = ByteBuffer.allocate(ANSWER_BYTES + MAX_BYTES).order(ByteOrder.nativeOrder());

    /** What was read last. */
    private final ByteBuffer heard = ByteBuffer.allocate(MAX_BYTES).order(ByteOrder.nativeOrder());

    private final Optional<GoTrace> trace;

    /** What the program has logged since SIGQUIT, and all of that once it has ended. */
    private final ByteArrayOutputStream lastWords = new ByteArrayOutputStream();

    private final CompletableFuture<String> traceback = new CompletableFuture<>();
    private final CountDownLatch killed = new CountDownLatch(1);
    private volatile boolean isQuitting;
    private volatile boolean awaitsAnswer;

    /** Starts it at some moment of its clock. */
    public GoRuntimeProcess(NodeContext around, LaunchSpec launch, long nanos) throws IOException {
        node = around.id();
        stalls = around.stalls();
        wallLag = around.wallLag();
        trace = around.stacks().map(listener -> new GoTrace(node, listener));
        runTime = around.loop()::now;
        ProcessBuilder builder = launch.builder(around);
        PreloadProcess.calmGo(builder.environment());
        process = Children.start(builder);
        questions = process.getInputStream();
        if (trace.isEmpty()) {
            process.getOutputStream().write(STAY_QUIET); // into a buffer, which the answer flushes
        }
        answer.position(ANSWER_BYTES);
        answer(nanos, around.random().seed());
    }

    /** Fixes the variables by which Go itself would give a seed another run. Loading a time zone changes the heap. */
    public static LaunchSpec withFixedSettings(LaunchSpec launch) {
        Map<String, String> environment = new HashMap<>(launch.environment());
        environment.keySet().removeAll(Set.of("GOGC", "GOMEMLIMIT", "GODEBUG"));
        environment.put("TZ", "UTC");
        return new LaunchSpec(launch.words(), launch.folder(), environment);
    }

    @Override
    public OutputStream stdin() {
        return new OutputStream() {
            @Override
            public void write(int single) {
                answer.put((byte) single);
            }

            @Override
            public void write(byte[] from, int at, int size) {
                answer.put(from, at, size);
            }
        };
    }

    @Override
    public OutputPipe stdout() {
        return stdout;
    }

    @Override
    public OutputPipe stderr() {
        return stderr;
    }

    @Override
    public void answer(long nanos, long seed) {
        int size = answer.position();
        answer.putLong(0, nanos)
                .putLong(Long.BYTES, seed)
                .putLong(2 * Long.BYTES, size - ANSWER_BYTES)
                .putLong(3 * Long.BYTES, stalls ? 1 : 0)
                .putLong(4 * Long.BYTES, NodeClock.WALL_EPOCH_NANOS - wallLag.getAsLong());
        awaitsAnswer = false;
        try {
            if (trace.isPresent()) {
                trace.get().beginTurn(runTime.getAsLong());
                process.getOutputStream().write(REPORT_EVENTS);
            }
            process.getOutputStream().write(answer.array(), 0, size);
            process.getOutputStream().flush();
        } catch (IOException e) {
            // It has ended, and asks no more.
        }
        answer.position(ANSWER_BYTES);
    }

    @Override
    public Question listen() throws IOException, InterruptedException {
        boolean hasSpoken = false;
        boolean hasLogged = false;
        while (hears(Integer.BYTES)) {
            int mark = heard.getInt(0);
            int kind = mark >>> 24;
            int size = mark & SIZE;
            if (kind == ASKS) {
                return hears(QUESTION_BYTES) ? question(hasSpoken, hasLogged) : end();
            } else if (kind == TRACES && trace.isPresent()) {
                trace.get().read(questions);
                continue;
            } else if (kind != SPEAKS && kind != LOGS || size > MAX_BYTES) {
                throw new SimulationAbortedException(
                        node,
                        "writes to stdout in a way that is unusual for " + "Go, or lets another program do so",
                        null);
            } else if (!hears(size)) {
                return end();
            }
            if (isQuitting && kind == LOGS) {
                lastWords.write(heard.array(), 0, size);
                continue;
            }
            (kind == SPEAKS ? spoken : logged).add(heard.array(), 0, size);
            hasSpoken |= kind == SPEAKS;
            hasLogged |= kind == LOGS;
        }
        return end();
    }

    /**
     * Reads so many bytes; false if the program has ended before. To ask for more would take two more system calls,
     * because Java then looks whether they are there.
     */
    private boolean hears(int bytes) throws IOException {
        return questions.readNBytes(heard.array(), 0, bytes) == bytes;
    }

    private Question question(boolean hasSpoken, boolean hasLogged) throws IOException {
        heard.clear();
        int unread = heard.getInt();
        long until = heard.getLong();
        int children = heard.getInt();
        int misfit = heard.getInt();
        if (misfit != 0) {
            throw new SimulationAbortedException(node, MISFITS.get(misfit - 1), null);
        }
        awaitsAnswer = true;
        boolean childrenLog = children > 0 && takeRest();
        return new Question(until, unread, children > 0, children > 1, hasSpoken, hasLogged || childrenLog, hasSpoken);
    }

    private Question end() throws IOException, InterruptedException {
        if (isQuitting) {
            traceback.complete(lastWords.toString(StandardCharsets.UTF_8));
            killed.await(); // its end is our doing, and must not look like a crash
        }
        process.waitFor();
        takeRest();
        return null;
    }

    /** Takes what others than the program itself have written to its stderr. */
    private boolean takeRest() throws IOException {
        byte[] rest = process.getErrorStream().readNBytes(process.getErrorStream().available());
        logged.add(rest, 0, rest.length);
        return rest.length > 0;
    }

    @Override
    public int exitValue() {
        return process.exitValue();
    }

    @Override
    public ProcessHandle program() {
        return process.toHandle();
    }

    @Override
    public List<Frame> interrupt() throws InterruptedException {
        isQuitting = true;
        try {
            Children.complaint(new ProcessBuilder("/bin/sh", "-c", "kill -s QUIT " + process.pid()));
            return GoTraceback.running(traceback.get(TRACEBACK_PATIENCE.toMillis(), TimeUnit.MILLISECONDS));
        } catch (IOException | ExecutionException | TimeoutException e) {
            return List.of(); // the failure is then reported without a line
        }
    }

    /** Has the program report all its goroutines, which ends it. */
    private void listGoroutines(GoTrace reader) {
        try {
            process.getOutputStream().write(LIST_GOROUTINES);
            process.getOutputStream().flush();
            for (boolean hasMore = true; hasMore; ) {
                hasMore = hears(Integer.BYTES) && heard.getInt(0) >>> 24 == TRACES && reader.read(questions);
            }
        } catch (IOException e) {
            // Somebody else has ended it, so it has no goroutines.
        }
    }

    @Override
    public void kill(boolean isAlone) {
        if (awaitsAnswer) {
            awaitsAnswer = false;
            trace.ifPresent(this::listGoroutines);
        }
        if (isAlone) {
            Children.killAlone(process);
        } else {
            Children.kill(process);
        }
        killed.countDown();
    }
}
