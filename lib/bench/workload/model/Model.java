package bench.workload.model;

import module java.base;

/**
 * The plain object that the nodes of a workload must act like. A model is used once, and has two roles.
 * {@link #exercise} is the script that chooses the requests of a quiet run. The other methods are the oracle, which
 * judges these requests or any part of them, and does not depend on the script.
 */
public interface Model {

    /** Sends every kind of request to every node. It may look at the model's state, but does not change it. */
    void exercise(QuietClient client);

    /** Whether the script needs the reply to one request for another. */
    default boolean buildsOnReplies() {
        return false;
    }

    /**
     * What the reply to a request must be. Empty if no client would send this request in the current state, so that
     * correct nodes may differ, and for one that is malformed or of another workload. Checking then ends without a
     * failure. It is never empty for a request of {@link #exercise}.
     */
    Optional<Expected> expect(Request request);

    /** Updates the state with a request that got the expected reply, or a tolerated one. */
    void apply(Exchange exchange);

    /** Those of the changes so far that bear on an unexpected reply, oldest first. */
    List<Exchange> causes(Exchange failed, List<Exchange> changes);

    /**
     * Whether a node that serves such a request shows that the election is over. That holds for the kind of request
     * with which the script begins. Other kinds may need no leader.
     */
    default boolean provesElection(Expected served) {
        return served.isChange();
    }
}
