package bench.run.budget;

/**
 * Detects timer leaks, as when a node starts a periodic timer for each request and never cancels it.
 *
 * <p>The account measures the work of timers in each window of virtual time. Each wake-up is one unit of work, and so
 * is each message that is sent in a wake-up. A steady rate is allowed however high it is, and so are retries that pile
 * up during a fault. The account is <i>exhausted</i>, which stops the run, by work that has kept growing, and that
 * stays high on a healthy network.
 */
final class TimerAccount {

    /** Allows each node a timer that fires every 4 ms. */
    private static final int WORK_PER_NODE_SECOND = 250;

    /** Allows each node a message to each node every 20 ms. */
    private static final int WORK_PER_LINK_SECOND = 50;

    /** How long the work may stay too high without a fault. Retries get these three seconds to end after a fault. */
    private static final int MAX_EXCESSIVE_WINDOWS = 3 * RunBudget.WINDOWS_PER_SECOND;

    /** The number of ordered pairs of nodes. */
    private final long links;

    /** The work that is allowed in a window without client requests. */
    private final long idleAllowance;

    private final Growth totalWork = new Growth();

    /**
     * The work that retries do not explain: during a fault, only the timers' messages that were not lost. This measure
     * alone is no proof of a leak, because it also rises when a partition heals.
     */
    private final Growth unexplainedWork = new Growth();

    private Window current = new Window();
    private Window previous = new Window();

    /** How many of the next wake-ups are free, because they may be the timeouts of requests. */
    private long expectedTimeouts;

    /** For how many windows in a row the work has been too high without a fault. */
    private int excessiveWindows;

    private boolean isCatchingUp;

    /** What has happened in one window of time. */
    private static final class Window {
        private long wakeUps;
        private long freeWakeUps;
        private long sentByTimers;
        private long lostMessages;
        private long clientRequests;
    }

    TimerAccount(int nodes) {
        this.links = (long) nodes * nodes;
        long workPerSecond = nodes * WORK_PER_NODE_SECOND + links * WORK_PER_LINK_SECOND;
        this.idleAllowance = workPerSecond / RunBudget.WINDOWS_PER_SECOND;
    }

    /** Makes one later wake-up free, because a handler may have set a timeout for a request. */
    void expectTimeout() {
        expectedTimeouts++;
    }

    void noteWakeUp() {
        current.wakeUps++;
        if (expectedTimeouts > 0) {
            expectedTimeouts--;
            current.freeWakeUps++;
        }
    }

    /** Notes a message that a timer has sent. */
    void noteSend() {
        current.sentByTimers++;
    }

    void noteLoss() {
        current.lostMessages++;
    }

    /** Notes a client's request, which allows one more unit of work per link in this window. */
    void noteRequest() {
        current.clientRequests++;
    }

    /** Evaluates the current window, and begins the next. */
    void endWindow(boolean hadFault, boolean isCongested) {
        long work = current.sentByTimers + current.wakeUps - current.freeWakeUps;
        long allowance = idleAllowance + current.clientRequests * links;
        long noise = allowance / 2; // small numbers rise by chance
        if (work > noise) {
            totalWork.sample(work);
        }

        isCatchingUp = hadFault || (isCatchingUp && isCongested);
        boolean isCongestedByFault = isCatchingUp && isCongested;
        long unexplained = hadFault ? current.sentByTimers - current.lostMessages : work;
        if (unexplained > noise && !isCongestedByFault) {
            unexplainedWork.sample(unexplained);
        }

        boolean isExcessive = !hadFault && work > allowance && totalWork.isNearPeak(work);
        excessiveWindows = isExcessive ? excessiveWindows + 1 : 0;

        previous = current;
        current = new Window();
    }

    /**
     * Whether the last window had a fault, or the network has been congested ever since a fault. Acknowledgements are
     * late then, so the retries of a correct node grow, too.
     */
    boolean isCatchingUp() {
        return isCatchingUp;
    }

    /** Whether a leak may have begun, although the evidence is too weak to stop the run. */
    boolean isSuspect() {
        boolean hasBegunToGrow = totalWork.hasBegunToGrow() && unexplainedWork.hasBegunToGrow();
        return hasBegunToGrow && excessiveWindows > 0 && !isCatchingUp;
    }

    /** Whether the run must be stopped as a timer leak. */
    boolean isExhausted() {
        boolean hasKeptGrowing = totalWork.isSustained() && unexplainedWork.isSustained();
        return hasKeptGrowing && excessiveWindows >= MAX_EXCESSIVE_WINDOWS;
    }

    /** Returns the rate of wake-ups in the last complete window. */
    long wakeUpsPerSecond() {
        return previous.wakeUps * RunBudget.WINDOWS_PER_SECOND;
    }

    /** Returns the rate at which timers have sent messages in the last complete window. */
    long messagesPerSecond() {
        return previous.sentByTimers * RunBudget.WINDOWS_PER_SECOND;
    }
}
