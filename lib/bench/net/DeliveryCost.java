package bench.net;

import module java.base;
import bench.history.Event;
import bench.history.Journal;
import bench.history.Op;

/**
 * The time that a simulated receiver needs to take one message, on top of its latency, so that nothing takes zero time.
 *
 * <p>The normal cost is too high for bulk traffic. Kafka's final polls ask for whole logs, and some nodes read each
 * message from a store: upstream Maelstrom answers 21,000 such reads in little more than a second. So during the final
 * operations, messages to and from services become cheaper once there were very many of them, or once an operation has
 * failed after many.
 *
 * <p>The cost depends only on the events of the run. A replay has the same events, and therefore the same times.
 */
public final class DeliveryCost implements Journal {

    /** The normal cost, calibrated on upstream Maelstrom. */
    public static final long NORMAL_NANOS = 300_000;

    /** At the normal cost, these take 2.25 s. The helper gives up on a request after 3.3 s, and a client after 5 s. */
    private static final int MAX_REQUESTS = 7_500;

    private static final int CATCH_UP_FACTOR = 20;

    /** These take 0.3 s at the normal cost, and a fifth of that on upstream Maelstrom. */
    private static final int MANY_REQUESTS = 1_000;

    private static final int UPSTREAM_FACTOR = 5;

    /** These take 30 ms at the normal cost, which is less than the usual timeout of a retry. */
    private static final int LONG_INBOX = 100;

    private final long nanos;
    private final Predicate<Op> beginsFinalPhase;
    private boolean drainsLongInboxes;
    private boolean isInFinalPhase;
    private boolean isFinal;
    private long finalRequests;
    private boolean hasFinalError;

    /**
     * @param nanos            the normal cost; 0 for real processes, which take their own time
     * @param beginsFinalPhase whether all operations from this one on are final, although they are not flagged so
     */
    public DeliveryCost(long nanos, Predicate<Op> beginsFinalPhase) {
        this.nanos = nanos;
        this.beginsFinalPhase = beginsFinalPhase;
    }

    @Override
    public void record(long now, Event event) {
        if (event instanceof Event.Operation(Op op, _, _)) {
            isInFinalPhase |= beginsFinalPhase.test(op);
            isFinal = isInFinalPhase || op.isFinal();
            finalRequests = isFinal ? finalRequests : 0;
            hasFinalError = isFinal && (hasFinalError || op.error() != null);
        } else if (isFinal && event instanceof Event.Send send && Service.NAMES.contains(send.dest())) {
            finalRequests++;
        }
    }

    /** Whether a final operation has failed, and there were so many requests that the services may be to blame. */
    public boolean mayHaveCausedFailure() {
        return hasFinalError && finalRequests > MANY_REQUESTS && nanos > 0;
    }

    /**
     * From now on, a receiver takes messages faster while many wait. At the normal cost, the acknowledgements of a
     * large backlog all come after their timeouts, and a correct node's retries never end.
     */
    public void drainLongInboxes() {
        drainsLongInboxes = true;
    }

    /** @param waiting how many messages are behind this one in the inbox */
    long nanos(Message message, int waiting) {
        return drainsLongInboxes && waiting > LONG_INBOX ? nanos / CATCH_UP_FACTOR : nanos(message);
    }

    long nanos(Message message) {
        int factor = finalRequests > MAX_REQUESTS ? CATCH_UP_FACTOR : mayHaveCausedFailure() ? UPSTREAM_FACTOR : 1;
        return factor > 1 && Stream.of(message.src(), message.dest()).anyMatch(Service.NAMES::contains)
                ? nanos / factor
                : nanos;
    }
}
