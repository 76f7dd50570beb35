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
 * Records which source lines of a node's process send each message, by loading a little code into that process. Each
 * subclass does this for one kind of program, and an instance serves all processes of one run.
 *
 * <p>The loaded code appends a record for each write to a trace file, which the bench reads after the run. A process
 * with threads maps the file into memory. Appending then takes no system call, so it cannot change the order in which
 * the threads run. A record has the four fields of a {@link Write}, each ended by a zero byte. The file is initially
 * full of zeros, so a record with an empty first field marks the end.
 */
public abstract sealed class StackHook implements AutoCloseable permits PythonHook, JavaScriptHook, NativeHook {

    /** The environment variable that tells the loaded code the path of its trace file. */
    private static final String TRACE_VARIABLE = "MAELSTROM_STACK_TRACE";

    /** The size of a trace file, which is sparse. It suffices for the longest replay; later records are dropped. */
    private static final int TRACE_BYTES = 32 << 20;

    private final TemporaryFolder folder = TemporaryFolder.create("maelstrom-stacks");
    private final List<Trace> traces = new CopyOnWriteArrayList<>();

    /**
     * A record in a trace file. Each stack has one string per frame, in the notation of the loaded code, and is empty
     * if that code does not record it.
     *
     * @param text   what the process wrote to stdout, or encoded as a message
     * @param stack  the stack of the thread that did so
     * @param origin where that thread got its work, such as the stack that put the message into a queue
     * @param wokeAt where that thread last waited, or where its timer was set
     */
    record Write(byte[] text, List<String> stack, List<String> origin, List<String> wokeAt) {}

    /** The trace file of one process, and the listener that receives the stacks of that process. */
    public record Trace(StackHook hook, Path file, StackListener listener) {

        /** Changes the environment of a process that is about to start, so that it records into this file. */
        public void install(Map<String, String> environment) {
            environment.put(TRACE_VARIABLE, file.toString());
            hook.install(environment);
        }

        /**
         * Reports the threads of the process, which is about to be killed, if the hook can list them.
         *
         * @param isRunning whether the process is in its turn, rather than waiting for the simulator
         */
        public void reportThreads(ProcessHandle process, boolean isRunning) {
            hook.dumpThreads(file, process, isRunning).ifPresent(listener::threadsAtEnd);
        }

        /** Reports the lines that the process has executed since the last call, if the hook records them. */
        public void reportExecutedLines() throws IOException {
            hook.takeExecutedLines(file).forEach(listener.lines()::executes);
        }

        /** Discards the lines that the process has executed so far, which belong to its startup. */
        public void discardExecutedLines() throws IOException {
            hook.takeExecutedLines(file);
        }

        /** Reads all records of the file. */
        List<Write> readWrites() throws IOException {
            List<Write> writes = new ArrayList<>();
            try (InputStream in = new BufferedInputStream(Files.newInputStream(file))) {
                for (byte[] text = readField(in); text.length > 0; text = readField(in)) {
                    List<String> stack = readStack(in);
                    List<String> origin = readStack(in);
                    List<String> wokeAt = readStack(in);
                    writes.add(new Write(text, stack, origin, wokeAt));
                }
            }
            return writes;
        }

        /** Reads a field that has one frame per line. */
        private static List<String> readStack(InputStream in) throws IOException {
            return new String(readField(in), StandardCharsets.UTF_8).lines().toList();
        }

        /** Returns the bytes before the next zero byte, or before the end of the file. */
        private static byte[] readField(InputStream in) throws IOException {
            ByteArrayOutputStream field = new ByteArrayOutputStream();
            for (int next = in.read(); next > 0; next = in.read()) {
                field.write(next);
            }
            return field.toByteArray();
        }
    }

    /** Creates the temporary folder for the hook's files, which {@link #close} deletes. */
    StackHook() throws IOException {}

    /** Whether there is a hook for this kind of program. */
    public static boolean existsFor(LaunchSpec launch) {
        return PythonHook.supports(launch) || JavaScriptHook.supports(launch) || NativeHook.supports(launch);
    }

    /** Creates the hook for a program. The caller must have checked that one {@linkplain #existsFor exists}. */
    public static StackHook open(LaunchSpec launch, Context context, Cache cache) throws IOException {
        if (PythonHook.supports(launch)) {
            return new PythonHook();
        }
        if (JavaScriptHook.supports(launch)) {
            return new JavaScriptHook();
        }
        return NativeHook.of(launch, context, cache);
    }

    /** Creates the trace file for a process that is about to start. */
    public final Trace newTrace(StackListener listener) throws IOException {
        Trace trace = new Trace(this, folder().resolve(traces.size() + ".trace"), listener);
        try (RandomAccessFile file = new RandomAccessFile(trace.file.toFile(), "rw")) {
            file.setLength(TRACE_BYTES);
        }
        traces.add(trace);
        return trace;
    }

    /** Sets the environment variables that make a process load this hook's code. */
    abstract void install(Map<String, String> environment);

    /** Reports the writes of all processes to their listeners. Call this after the run. */
    public abstract void report() throws IOException;

    /** Returns the lines that a process has executed since the last call. By default, a hook records none. */
    List<Frame> takeExecutedLines(Path traceFile) throws IOException {
        return List.of();
    }

    /** Returns what each thread of a process is doing, and may end the process. Empty if the hook cannot tell. */
    Optional<List<ThreadState>> dumpThreads(Path traceFile, ProcessHandle process, boolean isRunning) {
        return Optional.empty();
    }

    /**
     * Passes the recorded writes of all processes to their listeners, as {@link #report} must.
     *
     * @param parseStack converts a stack from the notation of the loaded code
     */
    final void reportWrites(Function<List<String>, List<Frame>> parseStack) throws IOException {
        for (Trace trace : traces) {
            for (Write write : trace.readWrites()) {
                trace.listener.wokeAt(parseStack.apply(write.wokeAt));
                trace.listener.wrote(write.text, parseStack.apply(write.stack), parseStack.apply(write.origin));
            }
        }
    }

    final List<Trace> traces() {
        return traces;
    }

    /** Returns the temporary folder with the trace files, in which a subclass may keep further files. */
    final Path folder() {
        return folder.path();
    }

    @Override
    public final void close() {
        folder.close();
    }
}
