package bench.node.jvm.rewrite;

import module java.base;
import java.util.logging.ConsoleHandler;
import java.util.logging.LogManager;
import java.util.logging.LogRecord;
import java.util.logging.Logger;

/**
 * Substitutes for the methods of {@code java.util.logging} that find loggers, which give each node loggers of its own.
 *
 * <p>The JDK has one set of loggers per JVM. Without these substitutes, a handler that one in-process node adds would
 * also get the log records of all other nodes.
 */
public final class LoggingSubstitutes {

    /**
     * Rewritten code instantiates and extends this class in place of {@link ConsoleHandler}. It waits while another of
     * the node's threads is {@code synchronized} on {@code System.err}, as a real process would. The JDK's handler does
     * not, because it writes to the bench's stderr, which has another monitor than the node's.
     */
    public static class NodeConsoleHandler extends ConsoleHandler {
        @Override
        public void publish(LogRecord entry) {
            boolean isLevelEnabled = entry != null && entry.getLevel().intValue() >= getLevel().intValue();
            if (isLevelEnabled) {
                Machine.current().awaitStderr();
            }
            super.publish(entry);
        }
    }

    private LoggingSubstitutes() {}

    /** Is called after each read of {@code System.out}. Returns the stream that the node sees in its place. */
    public static PrintStream systemOut(PrintStream shared) {
        return Machine.current().systemOut(shared);
    }

    private static NodeLoggers loggers() {
        return Machine.current().loggers.get();
    }

    @Replaces(Logger.class)
    public static Logger getLogger(String name) {
        return loggers().getOrCreate(name);
    }

    @Replaces(Logger.class)
    public static Logger getLogger(String name, String bundle) {
        Logger logger = getLogger(name);
        if (bundle != null) {
            // Like the JDK, look for the resource bundle with the class loader of the caller.
            Class<?> caller = StackWalker.getInstance(StackWalker.Option.RETAIN_CLASS_REFERENCE).getCallerClass();
            logger.setResourceBundle(ResourceBundle.getBundle(bundle, Locale.getDefault(), caller.getClassLoader()));
        }
        return logger;
    }

    @Replaces(LogManager.class)
    public static Logger getLogger(LogManager manager, String name) {
        return loggers().find(name);
    }

    @Replaces(Logger.class)
    public static Logger getGlobal() {
        return getLogger(Logger.GLOBAL_LOGGER_NAME);
    }

    @Replaces(Logger.class)
    public static Logger getAnonymousLogger() {
        return loggers().createAnonymous();
    }

    @Replaces(LogManager.class)
    public static boolean addLogger(LogManager manager, Logger logger) {
        return loggers().add(logger);
    }

    @Replaces(LogManager.class)
    public static Enumeration<String> getLoggerNames(LogManager manager) {
        return Collections.enumeration(loggers().names());
    }

    @Replaces(LogManager.class)
    public static void reset(LogManager manager) {
        loggers().reset();
    }

    /** Applies the configuration to the whole JVM, since only the JDK can do that, and makes the node follow it. */
    @Replaces(LogManager.class)
    public static void readConfiguration(LogManager manager, InputStream properties) throws IOException {
        manager.readConfiguration(properties);
        loggers().forwardToJvm();
    }
}
