package bench.node.threads.substitute;

import module java.base;
import bench.node.jvm.rewrite.LoggingSubstitutes;
import bench.node.threads.NodeStreams;
import bench.node.threads.ThreadedNode;
import bench.node.threads.classpath.UncachedUrls;
import bench.node.threads.rewrite.JdkCopy;
import java.lang.management.RuntimeMXBean;
import java.util.logging.Logger;

/**
 * Replaces the methods by which a program uses its process: the standard streams, the environment, {@code exit}, and
 * the system class loader. All nodes share the bench's JVM, so these methods answer for the caller's node instead.
 *
 * <p>Each public method has the name and the contract of the JDK's method or static field that it replaces. The
 * receiver of an instance method is the first parameter, so {@code runtime.exit(1)} becomes {@code exit(runtime, 1)}.
 */
public final class SystemSubstitutes {
    /** The number of processors that a node sees. The sizes of pools depend on it, so it is the same everywhere. */
    private static final int PROCESSORS = 4;

    /** On Unix, only the low 8 bits of an exit status reach the parent process. */
    private static final int EXIT_STATUS_MASK = 0xFF;

    /** Matches the start of a URL for a file, an entry of a jar file, or a resource of the JDK. */
    private static final Pattern LOCAL_URL = Pattern.compile("(jar:)?file:|jrt:");

    /** Matches the start of a URL with a relative file name, such as {@code file:config.xml}. */
    private static final Pattern RELATIVE_URL = Pattern.compile("(jar:)?file:[^/]");

    private SystemSubstitutes() {}

    private static NodeStreams streams() {
        return ThreadedNode.current().streams;
    }

    // ---- The standard streams of System ----

    public static InputStream in() {
        return streams().in();
    }

    public static PrintStream out() {
        return streams().out();
    }

    public static PrintStream err() {
        return streams().err();
    }

    public static void setIn(InputStream in) {
        streams().setIn(in);
    }

    public static void setOut(PrintStream out) {
        streams().setOut(out);
    }

    public static void setErr(PrintStream err) {
        streams().setErr(err);
    }

    // ---- java.lang.IO ----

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

    /** Converts a value to text, and then waits until no other thread holds the monitor of {@code System.out}. */
    private static Object whenPrintable(Object value) {
        Object text = StreamMonitors.text(out(), value);
        StreamMonitors.await(out());
        return text;
    }

    public static String readln() {
        try {
            String line = streams().lineReader().readLine();
            Hooks.inputReturned(line);
            return line;
        } catch (IOException e) {
            throw new IOError(e); // as the JDK specifies
        }
    }

    public static String readln(String prompt) {
        print(prompt);
        return readln();
    }

    // ---- The process ----

    public static void exit(int status) {
        ThreadedNode node = ThreadedNode.current();
        node.exitWith(status & EXIT_STATUS_MASK, Optional.empty());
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
        boolean isOwnProcess = process.equals(ProcessHandle.current());
        return isOwnProcess ? ThreadedNode.current().process.pid : process.pid();
    }

    public static List<String> getInputArguments(RuntimeMXBean runtime) {
        return ThreadedNode.current().program.command().options().options();
    }

    /** Replaces the static field {@code Logger.global}. */
    public static Logger global() {
        return LoggingSubstitutes.getGlobal();
    }

    public static Map<String, String> getenv() {
        return ThreadedNode.current().process.environment();
    }

    public static String getenv(String name) {
        return ThreadedNode.current().process.environmentVariable(name);
    }

    // ---- Classes and resources ----

    public static ClassLoader getSystemClassLoader() {
        return ThreadedNode.currentIfSimulating() instanceof ThreadedNode node ? node.process.loader : JdkCopy.INSTANCE;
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

    /** Opens a URL if it is local, which is how libraries read their configuration. Other URLs need a process. */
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

    // ---- Cleaner ----

    /**
     * Registers an action that runs only if the program calls {@code clean()}. The JDK would also run the action on a
     * real thread, at some time after the owner has become unreachable. But it does not promise when, so leaving that
     * out is legal.
     */
    public static Cleaner.Cleanable register(Cleaner cleaner, Object owner, Runnable action) {
        AtomicBoolean isDone = new AtomicBoolean();
        return () -> {
            boolean wasDone = isDone.getAndSet(true);
            if (!wasDone) {
                action.run();
            }
        };
    }
}
