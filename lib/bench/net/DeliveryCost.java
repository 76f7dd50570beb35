package bench.net;

import module java.base;

/**
 * The time to hand over one message, besides its latency, so that nothing in a simulation takes zero time.
 *
 * <p>A receiver takes one message a hop. That is too few where a node reads each message of a log from a store, and
 * final polls ask for all logs: the real Maelstrom answers 21,000 such reads in little more than a second. So once
 * final operations have asked services very often, the messages of services are quick enough to catch up. A node
 * with a short time-out fails before that, and its final operations get a {@link #secondTry}.
 */
public final class DeliveryCost {

    /** At full length, these take 2.25 s. The helper gives up on a request after 3.3 s, and a client after 5 s. */
    private static final int MOST_REQUESTS = 7_500;
    private static final int QUICKER = 20;

    /** These take 0.3 s, and on the real Maelstrom a fifth of that. */
    private static final int MANY_REQUESTS = 1_000;
    private static final int LIKE_MAELSTROM = 5;

    private final long nanos;
    private boolean isFinal;
    private boolean isSecondTry;
    private long finalRequests;

    /** @param nanos 0 for real processes, which take their own time */
    public DeliveryCost(long nanos) {
        this.nanos = nanos;
    }

    public void beginFinalOperations() {
        isFinal = true;
    }

    public void endFinalOperations() {
        isFinal = false;
        isSecondTry = false;
        finalRequests = 0;
    }

    /**
     * Says whether slow services may be why final operations have failed. Then they are as quick as Maelstrom's from
     * now on, so this holds only once.
     */
    public boolean secondTry() {
        boolean isDue = !isSecondTry && nanos > 0 && finalRequests > MANY_REQUESTS;
        isSecondTry |= isDue;
        return isDue;
    }

    void noteSent(Message message) {
        if (isFinal && Service.NAMES.contains(message.dest())) {
            finalRequests++;
        }
    }

    long nanos(Message message) {
        int quicker = finalRequests > MOST_REQUESTS ? QUICKER : isSecondTry ? LIKE_MAELSTROM : 1;
        return quicker > 1 && Stream.of(message.src(), message.dest()).anyMatch(Service.NAMES::contains)
                ? nanos / quicker : nanos;
    }
}
