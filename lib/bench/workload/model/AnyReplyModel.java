package bench.workload.model;

import module java.base;
import bench.history.Op;

/**
 * The {@link Model} of a workload that does not say in advance what a reply must be. It asks only that each request is
 * answered, and so finds a missing or failing handler.
 */
public final class AnyReplyModel implements Model {

    /** A quiet run has at least this many requests, so that it probably has each of a handful of types. */
    private static final int MIN_REQUESTS = 20;

    private final Function<String, Map<String, Object>> nextRequest;
    private final Predicate<Op> isAnswer;

    /**
     * @param nextRequest returns the body of the next request for a node
     * @param isAnswer whether an operation has ended with an error that counts as an answer
     */
    public AnyReplyModel(Function<String, Map<String, Object>> nextRequest, Predicate<Op> isAnswer) {
        this.nextRequest = nextRequest;
        this.isAnswer = isAnswer;
    }

    @Override
    public void exercise(QuietClient client) {
        for (int turn = 0; turn < Math.max(MIN_REQUESTS, client.nodes().size()); turn++) {
            String node = client.nodeForTurn(turn);
            client.sendUntilAccepted(node, nextRequest.apply(node));
        }
    }

    @Override
    public Optional<Expected> expect(Request request) {
        return Optional.of(Expected.ACKNOWLEDGED_CHANGE);
    }

    @Override
    public boolean acceptsError(Exchange exchange) {
        return isAnswer.test(exchange.end());
    }

    @Override
    public void apply(Exchange exchange) {}

    @Override
    public List<Exchange> causes(Exchange failed, List<Exchange> changes) {
        return List.of();
    }
}
