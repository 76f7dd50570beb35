package bench.node.jvm.rewrite;

import module java.base;
import java.util.logging.ConsoleHandler;
import java.util.logging.LogManager;
import java.util.logging.LogRecord;
import java.util.logging.Logger;

/** The ways to a logger of {@code java.util.logging}, on the current {@link Machine}. */
public final class LoggingSubstitutes {

    /** Created and extended in place of the JDK's, which does not know the monitor of the node's own stderr. */
    public static class NodeConsoleHandler extends ConsoleHandler {
        @Override
        public void publish(LogRecord entry) {
            if (entry != null && entry.getLevel().intValue() >= getLevel().intValue()) {
                Machine.current().awaitStderr();
            }
            super.publish(entry);
        }
    }

    private LoggingSubstitutes() {}

    private static NodeLoggers loggers() {
        return Machine.current().loggers.get();
    }

    @Replaces(Logger.class)
    public static Logger getLogger(String name) {
        return loggers().named(name);
    }

    @Replaces(Logger.class)
    public static Logger getLogger(String name, String bundle) {
        Logger logger = getLogger(name);
        if (bundle != null) {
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
        return loggers().anonymous();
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

    @Replaces(LogManager.class)
    public static void readConfiguration(LogManager manager, InputStream properties) throws IOException {
        manager.readConfiguration(properties);
        loggers().forwardToJvm();
    }
}
