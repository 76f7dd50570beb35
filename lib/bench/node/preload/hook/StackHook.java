package bench.node.preload.hook;

import module java.base;
import bench.base.Context;
import bench.base.io.TemporaryFolder;
import bench.finding.Frame;
import bench.node.LaunchSpec;
import bench.node.stack.StackListener;
import bench.node.stack.ThreadState;
import bench.program.Cache;

/**
 * Code that is loaded into the processes of one run to record their stacks.
 *
 * <p>Each process appends records to a trace file. One with threads maps it into memory: that takes no system call,
 * so it cannot change their order. A record is four fields, each ended by a zero byte: the text that was written, the
 * stack, its origin, and where its thread was woken. An empty text ends the trace.
 */
public abstract sealed class StackHook implements AutoCloseable permits PythonHook, JavaScriptHook, NativeHook {

    private static final String TRACE_VARIABLE = "MAELSTROM_STACK_TRACE";

    /** The file is sparse. This is enough for the longest run that is replayed; later records are dropped. */
    private static final int TRACE_BYTES = 32 << 20;

    private final TemporaryFolder folder = TemporaryFolder.create("maelstrom-stacks");
    private final List<Trace> traces = new CopyOnWriteArrayList<>();

    /** The trace file of one process. */
    public record Trace(StackHook hook, Path file, StackListener listener) {

        /** Changes the environment of the process so that it loads the hook. */
        public void install(Map<String, String> environment) {
            environment.put(TRACE_VARIABLE, file.toString());
            hook.install(environment);
        }

        /**
         * Reports the threads of the process, which is about to be killed, if the hook can.
         *
         * @param isRunning whether the process has the turn, and so does not wait for the simulator
         */
        public void reportThreads(ProcessHandle process, boolean isRunning) {
            hook.threads(file, process, isRunning).ifPresent(listener::threadsAtEnd);
        }

        /** Reports the lines that the process has executed since the last call, if the hook can. */
        public void reportLines() throws IOException {
            hook.newLines(file).forEach(listener.lines()::executes);
        }

        /** Forgets the lines so far, with which the program has only started. */
        public void skipLines() throws IOException {
            hook.newLines(file);
        }

        List<Write> writes() throws IOException {
            List<Write> writes = new ArrayList<>();
            try (InputStream in = new BufferedInputStream(Files.newInputStream(file))) {
                for (byte[] text = field(in); text.length > 0; text = field(in)) {
                    writes.add(new Write(text, frames(field(in)), frames(field(in)), frames(field(in))));
                }
            }
            return writes;
        }

        private static byte[] field(InputStream in) throws IOException {
            ByteArrayOutputStream field = new ByteArrayOutputStream();
            for (int next = in.read(); next > 0; next = in.read()) {
                field.write(next);
            }
            return field.toByteArray();
        }

        private static List<String> frames(byte[] field) {
            return new String(field, StandardCharsets.UTF_8).lines().toList();
        }
    }

    /** A record of a trace. Its frames are in the notation of the hook. */
    record Write(byte[] text, List<String> stack, List<String> origin, List<String> wokeAt) {}

    StackHook() throws IOException {}

    /** Whether there is a hook for this kind of program. */
    public static boolean existsFor(LaunchSpec launch) {
        return PythonHook.suits(launch) || JavaScriptHook.suits(launch) || NativeHook.suits(launch);
    }

    /** The hook for a program for which one {@linkplain #existsFor exists}. */
    public static StackHook open(LaunchSpec launch, Context context, Cache cache) throws IOException {
        return PythonHook.suits(launch)
                ? new PythonHook()
                : JavaScriptHook.suits(launch) ? new JavaScriptHook() : NativeHook.of(launch, context, cache);
    }

    /** Creates the trace for a process that is about to start. */
    public final Trace newTrace(StackListener listener) throws IOException {
        Trace trace = new Trace(this, folder().resolve(traces.size() + ".trace"), listener);
        try (RandomAccessFile file = new RandomAccessFile(trace.file.toFile(), "rw")) {
            file.setLength(TRACE_BYTES);
        }
        traces.add(trace);
        return trace;
    }

    List<Frame> newLines(Path trace) throws IOException {
        return List.of();
    }

    abstract void install(Map<String, String> environment);

    Optional<List<ThreadState>> threads(Path trace, ProcessHandle process, boolean isRunning) {
        return Optional.empty();
    }

    /** Reports all writes to the listeners, after the run. */
    public abstract void report() throws IOException;

    /** @param frames reads a stack in the notation of the hook */
    final void report(Function<List<String>, List<Frame>> frames) throws IOException {
        for (Trace trace : traces) {
            for (Write write : trace.writes()) {
                trace.listener.wokeAt(frames.apply(write.wokeAt));
                trace.listener.wrote(write.text, frames.apply(write.stack), frames.apply(write.origin));
            }
        }
    }

    final List<Trace> traces() {
        return traces;
    }

    final Path folder() {
        return folder.path();
    }

    @Override
    public final void close() {
        folder.close();
    }
}
