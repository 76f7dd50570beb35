package bench.node.jvm.rewrite;

import module java.base;
import java.util.logging.Handler;
import java.util.logging.Level;
import java.util.logging.Logger;

/**
 * The {@code java.util.logging} loggers of one in-process node, in place of the JVM-wide set in the JDK's
 * {@code LogManager}. They start as in the JDK's default configuration: the root logger prints INFO and above.
 */
final class NodeLoggers {
    private static final String ROOT = "";

    private final Map<String, Logger> loggers = new ConcurrentHashMap<>();

    /** Whether the node has read a logging configuration: see {@link #forwardToJvm}. */
    private boolean forwardsToJvm;

    /** A logger that is not registered with the JDK's {@code LogManager}. */
    private static final class NodeLogger extends Logger {
        private NodeLogger(String name) {
            super(name, /* resourceBundleName= */ null);
        }
    }

    NodeLoggers() {
        Logger root = getOrCreate(ROOT);
        root.setLevel(Level.INFO);
        root.addHandler(new LoggingSubstitutes.NodeConsoleHandler());
        getOrCreate(Logger.GLOBAL_LOGGER_NAME);
    }

    /** Returns the logger with this name, or null if the node has not created it. */
    Logger find(String name) {
        return loggers.get(name);
    }

    Logger getOrCreate(String name) {
        if (!loggers.containsKey(name)) {
            add(new NodeLogger(name));
        }
        return loggers.get(name);
    }

    /** Registers a logger. Returns false if the node already has a logger with that name. */
    boolean add(Logger logger) {
        if (loggers.putIfAbsent(logger.getName(), logger) != null) {
            return false;
        }
        // The new logger needs a parent, and may become the parent of loggers whose names begin with its name.
        for (Logger affected : loggers.values()) {
            if (affected.getName().startsWith(logger.getName())) {
                updateParent(affected);
            }
        }
        return true;
    }

    Set<String> names() {
        return loggers.keySet();
    }

    Logger createAnonymous() {
        Logger logger = new NodeLogger(/* name= */ null);
        logger.setParent(getOrCreate(ROOT));
        return logger;
    }

    private void updateParent(Logger logger) {
        String name = logger.getName();
        if (forwardsToJvm) {
            logger.setParent(Logger.getLogger(name));
        } else if (!name.equals(ROOT)) {
            logger.setParent(nearestAncestor(name));
        }
    }

    /** Returns the nearest ancestor that exists. For {@code a.b.c}, that is {@code a.b}, {@code a} or the root. */
    private Logger nearestAncestor(String name) {
        String ancestor = parentName(name);
        while (!loggers.containsKey(ancestor)) {
            ancestor = parentName(ancestor);
        }
        return loggers.get(ancestor);
    }

    private static String parentName(String name) {
        int lastDot = name.lastIndexOf('.');
        return lastDot < 0 ? ROOT : name.substring(0, lastDot);
    }

    /** Closes and removes all handlers, and resets all levels, as {@code LogManager.reset} does. */
    void reset() {
        for (Logger logger : loggers.values()) {
            for (Handler handler : logger.getHandlers()) {
                logger.removeHandler(handler);
                handler.close();
            }
            boolean isRoot = logger.getParent() == null;
            logger.setLevel(isRoot ? Level.INFO : null); // Without a level, a logger inherits its parent's.
        }
    }

    /**
     * Makes each logger inherit its level and handlers from the JVM-wide logger with the same name, from now on. This
     * is how a logging configuration reaches the node, since only the JDK's {@code LogManager} can apply one.
     */
    void forwardToJvm() {
        forwardsToJvm = true;
        loggers.values().forEach(this::updateParent);
        reset();
    }
}
