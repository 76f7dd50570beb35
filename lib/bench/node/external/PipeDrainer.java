package bench.node.external;

import module java.base;

/**
 * Empties the stdout and stderr pipes of node processes on a background thread, so that no writer blocks forever.
 *
 * <p>The library that is preloaded into a node asks the simulator to empty the pipes before they are full. But that
 * library does not see every write: a sanitizer's report and the output of a child process bypass it. Without this
 * class, such a writer could block after as little as one page.
 */
public final class PipeDrainer {

    /** Rare enough to cost nothing, and often enough to move 200 KB a second through a pipe of one page. */
    private static final long PERIOD_MILLIS = 20;

    private static final Set<OutputPipe> PIPES = ConcurrentHashMap.newKeySet();

    static {
        ThreadFactory daemonThreads = Thread.ofPlatform().daemon().name("pipe drainer").factory();
        ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor(daemonThreads);
        timer.scheduleWithFixedDelay(PipeDrainer::drainAll, PERIOD_MILLIS, PERIOD_MILLIS, TimeUnit.MILLISECONDS);
    }

    private PipeDrainer() {}

    /** Drains this pipe regularly, until it is removed or closed. */
    public static void add(OutputPipe pipe) {
        PIPES.add(pipe);
    }

    public static void remove(OutputPipe pipe) {
        PIPES.remove(pipe);
    }

    private static void drainAll() {
        for (OutputPipe pipe : PIPES) {
            try {
                if (!pipe.isBacklogged()) { // an endless writer must not fill the heap
                    pipe.drain();
                }
            } catch (IOException e) {
                remove(pipe); // the pipe has been closed
            }
        }
    }
}
