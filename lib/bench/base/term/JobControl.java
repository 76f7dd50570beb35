package bench.base.term;

import module java.base;
import org.jline.utils.Signals;

/** Gives the terminal to the shell while this process is stopped, and takes it back afterwards. Not for Windows. */
final class JobControl implements AutoCloseable {

    /** What {@code kill} takes for all processes of the caller's group. */
    private static final long WHOLE_JOB = 0;

    /** The time for the JVM to start the handler of a signal. If it needs more, the user types fg twice. */
    private static final long DELIVERY_MILLIS = 100;

    private final Runnable releaseKeys;
    private final Runnable takeKeys;
    private final Semaphore continued = new Semaphore(0);
    private final Object earlierStopHandler;
    private final Object earlierContinueHandler;
    private volatile Consumer<Runnable> aroundSuspension = Runnable::run;
    private boolean isClosed;

    JobControl(Runnable releaseKeys, Runnable takeKeys) {
        this.releaseKeys = releaseKeys;
        this.takeKeys = takeKeys;
        this.earlierStopHandler = Signals.register("TSTP", this::onStop);
        this.earlierContinueHandler = Signals.register("CONT", this::onContinue);
    }

    /** @param wrapper gets what stops the process, and returns when it goes on */
    void aroundSuspension(Consumer<Runnable> wrapper) {
        aroundSuspension = wrapper;
    }

    /** Stops the whole job, as the terminal would after Ctrl-Z, but only once the shell can use the terminal. */
    void suspendJob() {
        suspend(() -> {
            releaseKeys.run();
            stop(WHOLE_JOB);
        });
    }

    /**
     * If the signal has also stopped a script that started the bench, the shell may have the terminal already. Then
     * the system stops this process while it releases the keys, and it must not stop again after {@code fg}.
     */
    private void onStop() {
        continued.drainPermits();
        suspend(() -> {
            releaseKeys.run();
            if (!hasContinued()) {
                stop(ProcessHandle.current().pid());
            }
        });
    }

    /** SIGSTOP cannot be handled, so this may be the only sign that the shell has used the terminal. */
    private void onContinue() {
        continued.release();
        suspend(() -> {});
    }

    private boolean hasContinued() {
        try {
            return continued.tryAcquire(DELIVERY_MILLIS, TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    private synchronized void suspend(Runnable untilContinued) {
        if (isClosed) {
            return;
        }
        try {
            aroundSuspension.accept(() -> {
                untilContinued.run();
                takeKeys.run();
            });
        } catch (IOError | UncheckedIOException | IllegalStateException e) {
            // The terminal is gone, or the process is ending. Both can come with a SIGCONT.
        }
    }

    private void stop(long target) {
        Signals.unregister("TSTP", earlierStopHandler);
        try {
            new ProcessBuilder("sh", "-c", "kill -s TSTP " + target).start().onExit().join();
        } catch (IOException e) {
            // Without a shell, there is nothing to return to.
        }
        Signals.register("TSTP", this::onStop);
    }

    @Override
    public synchronized void close() {
        isClosed = true;
        Signals.unregister("TSTP", earlierStopHandler);
        Signals.unregister("CONT", earlierContinueHandler);
    }
}
