package bench.workload.model;

import module java.base;
import bench.check.MissedWrite;

/**
 * A plain, sequential implementation of a workload, such as a set for {@code broadcast}. The quiet run, which has no
 * faults and sends one request at a time, compares the nodes' replies with it.
 *
 * <p>A model is used for one run, and has two roles. {@link #exercise} is the <em>script</em>, which chooses the
 * requests. The other methods are the <em>oracle</em>, which says what each reply must be. The oracle must not depend
 * on the script, because the shrinker removes requests, and the remaining ones are checked again.
 */
public interface Model {

    /**
     * Sends every kind of request to every node. It may read the model's state, but must not change it: the client
     * calls {@link #apply} after each correct reply.
     */
    void exercise(QuietClient client);

    /** Whether the script needs the replies to some requests to make others, so that none may be skipped. */
    default boolean buildsOnReplies() {
        return false;
    }

    /**
     * Returns what the reply to a request must be in the current state.
     *
     * <p>It returns empty if the request is malformed or of another workload, or if no client would send it in this
     * state, so that correct nodes may differ. Checking then ends without a failure. It never returns empty for a
     * request of {@link #exercise}.
     */
    Optional<Expected> expect(Request request);

    /** Whether the node has replied with an error that is as good as the expected reply. */
    default boolean acceptsError(Exchange exchange) {
        return false;
    }

    /** Updates the state with a request that got the expected reply, or one that deserves only a warning. */
    void apply(Exchange exchange);

    /**
     * Returns the earlier changes that help to explain an unexpected reply, oldest first.
     *
     * @param changes all accepted requests so far that may have changed the state, oldest first
     */
    List<Exchange> causes(Exchange failed, List<Exchange> changes);

    /**
     * Returns the write that an unexpected reply should have shown, if that is what is wrong with the reply.
     *
     * @param changes as for {@link #causes}
     */
    default Optional<MissedWrite> missedWrite(Exchange failed, List<Exchange> changes) {
        return Optional.empty();
    }

    /**
     * Whether serving a request of this kind proves that the nodes have elected a leader. From then on, the checker no
     * longer waits for an election. That holds for the kind of request with which the script begins, by default a
     * change. Other kinds may need no leader.
     */
    default boolean provesElection(Expected served) {
        return served.isChange();
    }
}
