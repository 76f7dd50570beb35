package bench.node.threads.substitute;

import module java.base;
import bench.node.threads.NodeStreams;
import bench.node.threads.ThreadedNode;
import bench.rules.Rule;

/**
 * Simulates the monitors that streams and a StringBuffer take themselves. These classes cannot be copied, because the
 * JDK passes them around. So a call first waits for the simulated monitor, and turns its arguments into text. The JDK
 * then holds the real monitor only while no code of the program runs.
 */
public final class StreamMonitors {

    private StreamMonitors() {}

    /** For code of the JDK that prints on the stderr of the bench, from where the text gets into the node's log. */
    public static void awaitStderr() {
        NodeStreams.awaitStderr();
    }

    /** Returns when no other thread has the monitor that a call of this object takes. */
    public static void await(Object stream) {
        if (node() instanceof ThreadedNode node) {
            if (stream instanceof PrintWriter) {
                node.monitors.awaitFree(node.process.writerLocks.get(stream));
            } else if (stream instanceof PrintStream
                    || stream instanceof BufferedOutputStream
                    || stream instanceof ByteArrayOutputStream
                    || stream instanceof StringBuffer) {
                node.monitors.awaitFree(stream);
            }
        }
    }

    /** A StringBuffer calls {@code toString} with its monitor, and {@code print} does so before it takes that. */
    public static Object text(Object stream, Object value) {
        if (node() != null && stream instanceof StringBuffer) {
            return holding(stream, () -> String.valueOf(value));
        }
        return isSimulatedPrinter(stream) ? String.valueOf(value) : value;
    }

    public static String formatted(Object stream, String format, Object[] args) {
        return formatted(stream, Locale.getDefault(Locale.Category.FORMAT), format, args);
    }

    /** Returns a format that gives the same text without looking at the arguments. */
    public static String formatted(Object stream, Locale locale, String format, Object[] args) {
        if (!isSimulatedPrinter(stream)) {
            return format;
        }
        Object monitor = stream instanceof PrintWriter writer ? node().process.lockOf(writer) : stream;
        return holding(monitor, () -> String.format(locale, format, args)).replace("%", "%%");
    }

    /** A subclass may do anything else with its arguments. */
    private static boolean isSimulatedPrinter(Object stream) {
        return node() != null
                && stream != null
                && (stream.getClass() == PrintStream.class || stream.getClass() == PrintWriter.class);
    }

    private static String holding(Object monitor, Supplier<String> text) {
        Hooks.enter(monitor);
        try {
            return text.get();
        } finally {
            Hooks.leave(monitor);
        }
    }

    /** Null where these monitors are not simulated. */
    private static ThreadedNode node() {
        ThreadedNode node = ThreadedNode.active();
        return node != null && node.follows(Rule.SIMULATE_JDK_MONITORS) ? node : null;
    }
}
