package bench.base.os;

import module java.base;

/** What a piece of work leaves to do if the JVM ends before it does: after a signal, for example. */
public final class ShutdownHook implements AutoCloseable {

    /** The JVM's own exit status after SIGINT: 128 and the number of the signal. */
    private static final int STATUS_AFTER_CTRL_C = 130;

    private static volatile boolean endsByCtrlC;

    private final Thread thread;

    private ShutdownHook(Runnable action) {
        this.thread = new Thread(action);
    }

    /** Runs the action when the JVM ends, unless this is closed before. Never returns if the JVM is ending already. */
    public static ShutdownHook of(Runnable action) {
        ShutdownHook hook = new ShutdownHook(action);
        try {
            Runtime.getRuntime().addShutdownHook(hook.thread);
        } catch (IllegalStateException e) {
            new Semaphore(0).acquireUninterruptibly(); // the work, too, ends with the JVM
        }
        return hook;
    }

    /** The same, but the action runs only if a signal ends the JVM. */
    public static ShutdownHook onSignal(Runnable action) {
        return of(() -> {
            if (endsBySignal()) {
                action.run();
            }
        });
    }

    /** Never returns if the JVM is ending: the caller's work ends with it. */
    public static void haltIfEnding() {
        of(() -> { }).close();
    }

    /** Ends the JVM as SIGINT does, where Ctrl-C arrives as a key. */
    public static void exitAsAfterCtrlC() {
        endsByCtrlC = true;
        System.exit(STATUS_AFTER_CTRL_C);
    }

    @Override
    public void close() {
        try {
            Runtime.getRuntime().removeShutdownHook(thread);
        } catch (IllegalStateException e) {
            // The JVM is ending already: the action has run or runs.
        }
    }

    /** Whether a signal ends the program that is ending now. The JVM handles each signal on a thread of its own. */
    public static boolean endsBySignal() {
        return endsByCtrlC || Thread.getAllStackTraces().values().stream().flatMap(Stream::of)
                .anyMatch(frame -> frame.getClassName().startsWith("java.lang.Terminator"));
    }
}
