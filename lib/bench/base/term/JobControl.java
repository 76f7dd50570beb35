package bench.base.term;

import module java.base;
import bench.base.os.Children;
import org.jline.utils.Signals;

/**
 * Supports the shell's job control (Ctrl-Z and {@code fg}) while the bench reads single keys. For that reading, the
 * terminal is in raw mode, which the shell cannot use. So this class restores the terminal before the process stops,
 * and sets raw mode again when the process continues. It is not used on Windows.
 */
final class JobControl implements AutoCloseable {

    /** The process id with which {@code kill} addresses all processes in the caller's process group. */
    private static final long WHOLE_JOB = 0;

    /** How long the JVM may take to start the handler of SIGCONT. If it takes longer, the user must type fg twice. */
    private static final long SIGNAL_DELIVERY_MILLIS = 100;

    private final Runnable restoreTerminal;
    private final Runnable enterRawMode;

    /** Gets a permit for each SIGCONT. */
    private final Semaphore continueSignals = new Semaphore(0);

    private final Object previousStopHandler;
    private final Object previousContinueHandler;
    private volatile Consumer<Runnable> suspensionWrapper = Runnable::run;
    private boolean isClosed;

    JobControl(Runnable restoreTerminal, Runnable enterRawMode) {
        this.restoreTerminal = restoreTerminal;
        this.enterRawMode = enterRawMode;
        this.previousStopHandler = Signals.register("TSTP", this::onStopSignal);
        this.previousContinueHandler = Signals.register("CONT", this::onContinueSignal);
    }

    /**
     * Lets the caller act before and after each suspension, for example to leave the alternate screen and enter it
     * again.
     *
     * @param wrapper must run the action that it receives. The action stops the process, and returns when it continues
     */
    void aroundSuspension(Consumer<Runnable> wrapper) {
        suspensionWrapper = wrapper;
    }

    /** Handles Ctrl-Z: restores the terminal, and only then stops the whole job, as the terminal itself would. */
    void suspendJob() {
        runAndReenterRawMode(() -> {
            restoreTerminal.run();
            sendStopSignal(WHOLE_JOB);
        });
    }

    /**
     * Handles a SIGTSTP from another process: restores the terminal, and stops this process.
     *
     * <p>If the signal has also stopped a script that started the bench, the shell may have taken the terminal already.
     * The operating system then stops this process when it tries to restore the terminal. After {@code fg}, the process
     * must not stop itself a second time.
     */
    private void onStopSignal() {
        continueSignals.drainPermits();
        runAndReenterRawMode(() -> {
            restoreTerminal.run();
            boolean wasStoppedAlready = awaitContinueSignal();
            if (!wasStoppedAlready) {
                sendStopSignal(ProcessHandle.current().pid());
            }
        });
    }

    /**
     * Handles SIGCONT by setting the terminal up again. A process cannot handle SIGSTOP, so SIGCONT may be the only
     * sign that the process was stopped, and that the shell has used the terminal meanwhile.
     */
    private void onContinueSignal() {
        continueSignals.release();
        Runnable alreadyContinued = () -> {};
        runAndReenterRawMode(alreadyContinued);
    }

    /** Waits briefly for the handler of SIGCONT, and returns whether it has run. */
    private boolean awaitContinueSignal() {
        try {
            return continueSignals.tryAcquire(SIGNAL_DELIVERY_MILLIS, TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    /**
     * Runs an action that returns when the process continues, and then sets raw mode again. The lock keeps a signal
     * handler from setting raw mode after {@link #close}, when the terminal belongs to the shell again.
     */
    private synchronized void runAndReenterRawMode(Runnable stopUntilContinued) {
        if (isClosed) {
            return;
        }
        try {
            suspensionWrapper.accept(() -> {
                stopUntilContinued.run();
                enterRawMode.run();
            });
        } catch (IOError | UncheckedIOException | IllegalStateException e) {
            // The terminal is gone, or the process is ending. Both can come with a SIGCONT.
        }
    }

    /** Sends SIGTSTP, and returns when this process continues. Meanwhile, the signal has its previous handler. */
    private void sendStopSignal(long pid) {
        Signals.unregister("TSTP", previousStopHandler);
        try {
            Children.signal("TSTP", pid);
        } catch (IOException e) {
            // Without a shell, the user has nothing to return to, so the process need not stop.
        }
        Signals.register("TSTP", this::onStopSignal);
    }

    @Override
    public synchronized void close() {
        isClosed = true;
        Signals.unregister("TSTP", previousStopHandler);
        Signals.unregister("CONT", previousContinueHandler);
    }
}
