package bench.net;

import module java.base;

/**
 * The time to hand over one message, besides its latency, so that nothing in a simulation takes zero time.
 *
 * <p>A receiver takes one message a hop. That is too few where a node reads each message of a log from a store, and
 * final polls ask for all logs: the real Maelstrom answers 21,000 such reads in little more than a second. So once
 * final operations have asked services very often, the messages of services are quick enough to catch up.
 */
public final class Hop {

    /** At full length, these take 2.25 s. The helper gives up on a request after 3.3 s, and a client after 5 s. */
    private static final int MOST_REQUESTS = 7_500;
    private static final int QUICKER = 20;

    private final long nanos;
    private boolean isFinal;
    private long finalRequests;

    /** @param nanos 0 for real processes, which take their own time */
    public Hop(long nanos) {
        this.nanos = nanos;
    }

    public void beginFinalOperations() {
        isFinal = true;
    }

    public void endFinalOperations() {
        isFinal = false;
        finalRequests = 0;
    }

    void noteSent(Message message) {
        if (isFinal && Service.NAMES.contains(message.dest())) {
            finalRequests++;
        }
    }

    long nanos(Message message) {
        return finalRequests > MOST_REQUESTS && Stream.of(message.src(), message.dest())
                .anyMatch(Service.NAMES::contains) ? nanos / QUICKER : nanos;
    }
}
