package bench.run.budget;

/**
 * Accounts for the work of timers: each wake-up, and each message that is sent in one. A steady rate is allowed however
 * high it is, and so are retries that pile up during a fault. The account is exhausted by work that has kept growing,
 * and that stays high on a healthy network.
 */
final class TimerAccount {

    /** A timer every 4 ms. */
    private static final int WORK_PER_NODE_SECOND = 250;

    /** A message to each node every 20 ms. */
    private static final int WORK_PER_LINK_SECOND = 50;

    /** Retries have three seconds to end after a fault. */
    private static final int MAX_EXCESSIVE_WINDOWS = 3 * RunBudget.WINDOWS_PER_SECOND;

    private final long links;
    private final long idleAllowance;
    private final Growth total = new Growth();

    /** The part that retries during a fault do not explain. It also rises when a partition heals. */
    private final Growth unexplained = new Growth();

    private Window window = new Window();
    private Window previous = new Window();
    private long expectedTimeouts;
    private int excessiveWindows;

    /** Whether the network has been congested ever since a fault. Acknowledgements are late then, and retries grow. */
    private boolean isCatchingUp;

    private static final class Window {
        private long wakeUps;
        private long timeouts;
        private long sent;
        private long lost;
        private long requests;
    }

    TimerAccount(int nodes) {
        this.links = (long) nodes * nodes;
        this.idleAllowance =
                (nodes * WORK_PER_NODE_SECOND + links * WORK_PER_LINK_SECOND) / RunBudget.WINDOWS_PER_SECOND;
    }

    /** A handler has sent a message, and may have set a timeout for it. That wake-up is free. */
    void expectTimeout() {
        expectedTimeouts++;
    }

    void noteWakeUp() {
        window.wakeUps++;
        if (expectedTimeouts > 0) {
            expectedTimeouts--;
            window.timeouts++;
        }
    }

    void noteSend() {
        window.sent++;
    }

    void noteLoss() {
        window.lost++;
    }

    void noteRequest() {
        window.requests++;
    }

    void endWindow(boolean hadFault, boolean isCongested) {
        long work = window.sent + window.wakeUps - window.timeouts;
        long allowance = idleAllowance + window.requests * links;
        isCatchingUp = hadFault || isCatchingUp && isCongested;
        long unexplainedWork = hadFault ? window.sent - window.lost : work;
        long noise = allowance / 2; // small numbers rise by chance
        if (work > noise) {
            total.sample(work);
        }
        if (unexplainedWork > noise && !(isCatchingUp && isCongested)) {
            unexplained.sample(unexplainedWork);
        }
        excessiveWindows = !hadFault && work > allowance && total.isNearPeak(work) ? excessiveWindows + 1 : 0;
        previous = window;
        window = new Window();
    }

    boolean isCatchingUp() {
        return isCatchingUp;
    }

    boolean isSuspect() {
        return total.hasBegun() && unexplained.hasBegun() && excessiveWindows > 0 && !isCatchingUp;
    }

    boolean isExhausted() {
        return total.isSustained() && excessiveWindows >= MAX_EXCESSIVE_WINDOWS && unexplained.isSustained();
    }

    long wakeUpsPerSecond() {
        return previous.wakeUps * RunBudget.WINDOWS_PER_SECOND;
    }

    long messagesPerSecond() {
        return previous.sent * RunBudget.WINDOWS_PER_SECOND;
    }
}
