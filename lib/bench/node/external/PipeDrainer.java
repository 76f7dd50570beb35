package bench.node.external;

import module java.base;

/**
 * Empties the output pipes of programs in the background. The preloaded library asks the simulator to do that before
 * they are full, but it does not see every write: a sanitizer's report and the output of a child process bypass it.
 * Such a writer would block forever, after as little as one page.
 */
public final class PipeDrainer {

    /** Rare enough to cost nothing, and often enough to move 200 KB a second through a pipe of one page. */
    private static final long PERIOD_MILLIS = 20;

    private static final Set<OutputPipe> PIPES = ConcurrentHashMap.newKeySet();

    static {
        Executors.newSingleThreadScheduledExecutor(Thread.ofPlatform().daemon().name("pipe drainer").factory())
                .scheduleWithFixedDelay(PipeDrainer::drainAll, PERIOD_MILLIS, PERIOD_MILLIS, TimeUnit.MILLISECONDS);
    }

    private PipeDrainer() {}

    public static void add(OutputPipe pipe) {
        PIPES.add(pipe);
    }

    public static void remove(OutputPipe pipe) {
        PIPES.remove(pipe);
    }

    private static void drainAll() {
        for (OutputPipe pipe : PIPES) {
            try {
                if (!pipe.isBacklogged()) {
                    pipe.drain();
                }
            } catch (IOException e) {
                remove(pipe); // it has been closed
            }
        }
    }
}
