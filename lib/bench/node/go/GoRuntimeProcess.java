package bench.node.go;

import module java.base;
import bench.base.os.Children;
import bench.node.LaunchSpec;
import bench.node.NodeContext;
import bench.node.SimulationAbortedException;
import bench.node.external.ByteQueue;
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
    private static final int MOST_BYTES = 1 << 16;

    /** What the wall clock shows when the simulation begins: May 2033, as in the preloaded library. */
    private static final long WALL_EPOCH_NANOS = TimeUnit.SECONDS.toNanos(2_000_000_000);

    /** What stands before a question, and before a piece of what the program has printed, with its size. */
    private static final int ASKS = 0x80;
    private static final int SPEAKS = 0x81;
    private static final int LOGS = 0x82;
    private static final int SIZE = (1 << 24) - 1;

    /** What the program finds out, in the order of its numbers. */
    private static final List<String> MISFITS = List.of(
            "has connected to another program, and that does not live in virtual time",
            "has started another program that answers for it, and that lives in real time",
            "starts another program in its place, and that lives in real time");

    private final String node;
    private final boolean stalls;
    private final LongSupplier wallLag;
    private final Process process;
    private final InputStream questions;
    private final ByteQueue spoken = new ByteQueue();
    private final ByteQueue logged = new ByteQueue();
    private final PreloadProcess.Pipe stdout = new PreloadProcess.Pipe(spoken);
    private final PreloadProcess.Pipe stderr = new PreloadProcess.Pipe(logged);
    /** An answer, as far as it is written. */
    private final ByteBuffer answer = ByteBuffer.allocate(ANSWER_BYTES + MOST_BYTES).order(ByteOrder.nativeOrder());
    /** What was read last. */
    private final ByteBuffer heard = ByteBuffer.allocate(MOST_BYTES).order(ByteOrder.nativeOrder());

    /** Starts it at some moment of its clock. */
    public GoRuntimeProcess(NodeContext around, LaunchSpec launch, long nanos) throws IOException {
        node = around.id();
        stalls = around.stalls();
        wallLag = around.wallLag();
        ProcessBuilder builder = launch.builder(around.disk().get());
        PreloadProcess.calmGo(builder.environment());
        process = Children.start(builder);
        questions = process.getInputStream();
        answer.position(ANSWER_BYTES);
        answer(nanos, around.random().seed());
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
    public PreloadProcess.Pipe stdout() {
        return stdout;
    }

    @Override
    public PreloadProcess.Pipe stderr() {
        return stderr;
    }

    @Override
    public void answer(long nanos, long seed) {
        int size = answer.position();
        answer.putLong(0, nanos).putLong(Long.BYTES, seed).putLong(2 * Long.BYTES, size - ANSWER_BYTES)
                .putLong(3 * Long.BYTES, stalls ? 1 : 0)
                .putLong(4 * Long.BYTES, WALL_EPOCH_NANOS - wallLag.getAsLong());
        try {
            process.getOutputStream().write(answer.array(), 0, size);
            process.getOutputStream().flush();
        } catch (IOException e) {
            // It has ended, and asks no more.
        }
        answer.position(ANSWER_BYTES);
    }

    @Override
    public PreloadProcess.Question listen() throws IOException, InterruptedException {
        boolean hasSpoken = false;
        boolean hasLogged = false;
        while (hears(Integer.BYTES)) {
            int mark = heard.getInt(0);
            int kind = mark >>> 24;
            int size = mark & SIZE;
            if (kind == ASKS) {
                return hears(QUESTION_BYTES) ? question(hasSpoken, hasLogged) : end();
            } else if (kind != SPEAKS && kind != LOGS || size > MOST_BYTES) {
                throw new SimulationAbortedException(node, "writes to stdout in another way than programs in Go mostly "
                        + "do, or lets another program do so", null);
            } else if (!hears(size)) {
                return end();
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

    private PreloadProcess.Question question(boolean hasSpoken, boolean hasLogged) throws IOException {
        heard.clear();
        int unread = heard.getInt();
        long until = heard.getLong();
        int children = heard.getInt();
        int misfit = heard.getInt();
        if (misfit != 0) {
            throw new SimulationAbortedException(node, MISFITS.get(misfit - 1), null);
        }
        boolean childrenLog = children > 0 && takeRest();
        return new PreloadProcess.Question(until, unread, children > 0, children > 1, hasSpoken,
                hasLogged || childrenLog, hasSpoken);
    }

    private PreloadProcess.Question end() throws IOException, InterruptedException {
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
    public void kill(boolean isAlone) {
        if (isAlone) {
            Children.killAlone(process);
        } else {
            Children.kill(process);
        }
    }
}
