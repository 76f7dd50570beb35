package bench.node.jvm;

import module java.base;
import bench.node.LineReader;

/**
 * What a script's nodes print, each on its own. Without this they would all share the stdout and stderr of the bench.
 *
 * <p>A node's {@code System.out} changes as in a process: at first it is the node's stdout, where a line that is no
 * message makes the node deaf. Once the node serves, the helper sends what it prints to the log. But whoever kept the
 * first one, such as a static logger, still prints on stdout. The JVM's own {@code System.out} stays the same, because
 * several simulations may run at once. Rewritten code asks {@link #systemOut} instead.
 */
public final class NodeConsole {

    private static final InheritableThreadLocal<NodeConsole> CONSOLE = new InheritableThreadLocal<>();
    private static PrintStream benchOut = System.out;
    private static boolean isInstalled;

    private final LineSplitter stdout;
    private final LineSplitter log;
    private final PrintStream firstOut;
    private volatile boolean serves;

    private NodeConsole(Consumer<String> stdout, Consumer<String> log) {
        this.stdout = new LineSplitter(stdout, LineReader.LONGEST_LOG_LINE);
        this.log = new LineSplitter(log, LineReader.LONGEST_LOG_LINE);
        this.firstOut = switchable(benchOut, console -> console == this ? this.stdout : console.out());
    }

    /** From now on, this thread, and those that it starts, belong to a node that does not serve yet. */
    static NodeConsole connect(Consumer<String> stdout, Consumer<String> log) {
        NodeConsole node = new NodeConsole(stdout, log);
        CONSOLE.set(node);
        return node;
    }

    /** For a node that has streams of its own: what the JDK prints for this thread and its children goes to the log. */
    public static void connectLog(Consumer<String> log) {
        CONSOLE.set(new NodeConsole(log, log));
    }

    /** From now on, the node serves. */
    void serve() {
        serves = true;
    }

    /** Returns what the node sees as {@code System.out} now, given the JVM's. */
    PrintStream systemOut(PrintStream shared) {
        return serves ? shared : firstOut;
    }

    boolean serves() {
        return serves;
    }

    private OutputStream out() {
        return serves ? log : stdout;
    }

    /** What the node has printed on stdout without a line end, from where its next message goes on. */
    String takeUnfinished() {
        return stdout.take();
    }

    /** Replaces {@code System.out} and {@code System.err}. Threads that belong to no node print as before. */
    public static synchronized void install() {
        if (isInstalled) {
            return;
        }
        isInstalled = true;
        benchOut = System.out;
        System.setOut(switchable(System.out, NodeConsole::out));
        System.setErr(switchable(System.err, console -> console.log));
    }

    private static PrintStream switchable(PrintStream bench, Function<NodeConsole, OutputStream> ofNode) {
        return new PrintStream(new OutputStream() {
            @Override
            public void write(int b) throws IOException {
                target().write(b);
            }

            @Override
            public void write(byte[] bytes, int offset, int length) throws IOException {
                target().write(bytes, offset, length);
            }

            private OutputStream target() {
                return CONSOLE.get() == null ? bench : ofNode.apply(CONSOLE.get());
            }

            @Override
            public void flush() {
                bench.flush();
            }
        }, true, StandardCharsets.UTF_8) {
            @Override
            public void close() {
                flush(); // a script may close its own output, but not the output of the bench and of other nodes
            }
        };
    }
}
