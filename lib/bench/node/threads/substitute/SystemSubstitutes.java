package bench.node.threads.substitute;

import module java.base;
import bench.node.jvm.rewrite.LoggingSubstitutes;
import bench.node.threads.NodeStreams;
import bench.node.threads.ThreadedNode;
import bench.node.threads.UncachedUrls;
import bench.node.threads.rewrite.JdkCopy;
import java.lang.management.RuntimeMXBean;
import java.util.logging.Logger;

/** What a program asks of its process, answered for the current node. A receiver is the first parameter. */
public final class SystemSubstitutes {
    /** The sizes of pools follow from it, so it must be the same on each machine. */
    private static final int PROCESSORS = 4;

    private static final int STATUS_MASK = 0xFF;
    private static final Pattern LOCAL_URL = Pattern.compile("(jar:)?file:|jrt:");
    private static final Pattern RELATIVE_URL = Pattern.compile("(jar:)?file:[^/]");

    private SystemSubstitutes() {}

    private static NodeStreams streams() {
        return ThreadedNode.current().streams;
    }

    public static InputStream in() {
        return streams().in;
    }

    public static PrintStream out() {
        return streams().out;
    }

    public static PrintStream err() {
        return streams().err;
    }

    public static void setIn(InputStream in) {
        streams().in = in;
    }

    public static void setOut(PrintStream out) {
        streams().out = out;
    }

    public static void setErr(PrintStream err) {
        streams().err = err;
    }

    public static void println() {
        StreamMonitors.await(out());
        out().println();
    }

    public static void println(Object value) {
        out().println(whenPrintable(value));
    }

    public static void print(Object value) {
        out().print(whenPrintable(value));
        out().flush();
    }

    private static Object whenPrintable(Object value) {
        Object text = StreamMonitors.text(out(), value);
        StreamMonitors.await(out());
        return text;
    }

    public static String readln() {
        try {
            return streams().lines.get().readLine();
        } catch (IOException e) {
            throw new IOError(e); // as the JDK specifies
        }
    }

    public static String readln(String prompt) {
        print(prompt);
        return readln();
    }

    public static void exit(int status) {
        ThreadedNode node = ThreadedNode.current();
        node.end(status & STATUS_MASK, Optional.empty());
        throw node.scheduler.halt();
    }

    public static void exit(Runtime runtime, int status) {
        exit(status);
    }

    public static void halt(Runtime runtime, int status) {
        exit(status);
    }

    public static int availableProcessors(Runtime runtime) {
        return PROCESSORS;
    }

    public static long pid(ProcessHandle process) {
        return process.equals(ProcessHandle.current()) ? ThreadedNode.current().process.pid : process.pid();
    }

    public static List<String> getInputArguments(RuntimeMXBean runtime) {
        return ThreadedNode.current().stack.program().command().options().words();
    }

    public static Logger global() {
        return LoggingSubstitutes.getGlobal();
    }

    public static Map<String, String> getenv() {
        return ThreadedNode.current().process.environment.get();
    }

    public static String getenv(String name) {
        return ThreadedNode.current().process.variable(name);
    }

    public static ClassLoader getSystemClassLoader() {
        return ThreadedNode.active() instanceof ThreadedNode node ? node.process.loader : JdkCopy.INSTANCE;
    }

    public static URL getSystemResource(String name) {
        return getSystemClassLoader().getResource(name);
    }

    public static Enumeration<URL> getSystemResources(String name) throws IOException {
        return getSystemClassLoader().getResources(name);
    }

    public static InputStream getSystemResourceAsStream(String name) {
        return getSystemClassLoader().getResourceAsStream(name);
    }

    /** Libraries read their configuration in this way. */
    public static URLConnection openConnection(URL url) throws IOException {
        if (!LOCAL_URL.matcher(url.toString()).lookingAt()) {
            Hooks.unsupported("a connection by " + url.getProtocol());
        } else if (RELATIVE_URL.matcher(url.toString()).lookingAt()) {
            RelativeFiles.use(url.getPath());
        }
        return UncachedUrls.connect(url);
    }

    public static InputStream openStream(URL url) throws IOException {
        return openConnection(url).getInputStream();
    }

    /** The garbage collector would run the action at any time, on a real thread. It may as well never do so. */
    public static Cleaner.Cleanable register(Cleaner cleaner, Object owner, Runnable action) {
        AtomicBoolean isDone = new AtomicBoolean();
        return () -> {
            if (!isDone.getAndSet(true)) {
                action.run();
            }
        };
    }
}
