package bench.net;

import module java.base;
import bench.history.Event;
import bench.history.Journal;
import bench.history.Op;

/**
 * The time that a simulated receiver needs to take one message, on top of its latency, so that nothing takes zero time.
 *
 * <p>The normal cost is too high for the bulk traffic of the <em>final operations</em>, with which clients read
 * everything once more at the end of a run. Kafka's final polls ask for whole logs, and some nodes read each message
 * from a store: upstream Maelstrom answers 21,000 such reads in little more than a second. So during the final
 * operations, this class counts the requests to services such as lin-kv. Messages to and from services become
 * cheaper once the count is very high, or once it is fairly high and a final operation has failed.
 *
 * <p>The cost depends only on the events of the run. A replay has the same events, and therefore the same times.
 */
public final class DeliveryCost implements Journal {

    /** The normal cost, calibrated on upstream Maelstrom. */
    public static final long NORMAL_NANOS = 300_000;

    /**
     * After this many requests to services, the cost is divided by {@link #CATCH_UP_SPEEDUP}. They take 2.25 s at the
     * normal cost. The helper gives up on a request after 3.3 s, and a client after 5 s.
     */
    private static final int MAX_REQUESTS_AT_NORMAL_COST = 7_500;

    /** Makes 21,000 deliveries take about 0.3 s, in place of more than 6 s. */
    private static final int CATCH_UP_SPEEDUP = 20;

    /**
     * After this many requests to services, the cost may be the reason why an operation fails. They take 0.3 s at the
     * normal cost, and a fifth of that on upstream Maelstrom.
     */
    private static final int MANY_REQUESTS = 1_000;

    /** How much faster upstream Maelstrom is at bulk traffic. The cost is divided by this after such a failure. */
    private static final int UPSTREAM_SPEEDUP = 5;

    /** This many waiting messages take 30 ms at the normal cost, which is less than the usual timeout of a retry. */
    private static final int LONG_INBOX_MESSAGES = 100;

    private final long normalNanos;
    private final Predicate<Op> beginsFinalPhase;
    private boolean drainsLongInboxes;

    /** Whether an operation has matched {@link #beginsFinalPhase}, so that all later ones count as final. */
    private boolean hasFinalPhaseBegun;

    private boolean isLatestOperationFinal;

    /** How many messages went to services during the current final operations, or 0 outside of them. */
    private long serviceRequests;

    /** Whether one of the current final operations has ended with an error. */
    private boolean hasFailure;

    /**
     * @param normalNanos      the normal cost; 0 for real processes, which take their own time
     * @param beginsFinalPhase whether all operations from this one on are final, although they are not flagged so
     */
    public DeliveryCost(long normalNanos, Predicate<Op> beginsFinalPhase) {
        this.normalNanos = normalNanos;
        this.beginsFinalPhase = beginsFinalPhase;
    }

    @Override
    public void record(long nanos, Event event) {
        if (event instanceof Event.Operation(Op op, _, _)) {
            noteOperation(op);
        } else if (isLatestOperationFinal && event instanceof Event.Send send && isService(send.dest())) {
            serviceRequests++;
        }
    }

    /** A run may have several rounds, each with final operations of its own. So an ordinary one resets the count. */
    private void noteOperation(Op op) {
        hasFinalPhaseBegun |= beginsFinalPhase.test(op);
        isLatestOperationFinal = hasFinalPhaseBegun || op.isFinal();
        if (!isLatestOperationFinal) {
            serviceRequests = 0;
            hasFailure = false;
        } else if (op.error() != null) {
            hasFailure = true;
        }
    }

    /**
     * Whether a final operation has failed, and services got so many requests that the delivery cost may have caused
     * the failure.
     */
    public boolean mayHaveCausedFailure() {
        return hasFailure && serviceRequests > MANY_REQUESTS && normalNanos > 0;
    }

    /**
     * Lowers the cost from now on for any receiver whose inbox is long. At the normal cost, the acknowledgements of a
     * large backlog all come after their timeouts, and a correct node's retries never end.
     */
    public void drainLongInboxes() {
        drainsLongInboxes = true;
    }

    /** Returns the cost of a message, given how many other messages wait behind it in the inbox. */
    long nanos(Message message, int waitingMessages) {
        if (drainsLongInboxes && waitingMessages > LONG_INBOX_MESSAGES) {
            return normalNanos / CATCH_UP_SPEEDUP;
        }
        return nanos(message);
    }

    /** Returns the cost of a message, regardless of its receiver's inbox. */
    long nanos(Message message) {
        int speedup = serviceSpeedup();
        if (speedup > 1 && (isService(message.src()) || isService(message.dest()))) {
            return normalNanos / speedup;
        }
        return normalNanos;
    }

    /** Returns how many times faster than normal the messages to and from services are at the moment. */
    private int serviceSpeedup() {
        if (serviceRequests > MAX_REQUESTS_AT_NORMAL_COST) {
            return CATCH_UP_SPEEDUP;
        }
        return mayHaveCausedFailure() ? UPSTREAM_SPEEDUP : 1;
    }

    private static boolean isService(String id) {
        return Service.NAMES.contains(id);
    }
}
