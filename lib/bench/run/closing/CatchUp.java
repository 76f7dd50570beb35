package bench.run.closing;

import module java.base;
import bench.run.client.RetryDeadline;
import bench.run.client.RpcClient;
import bench.workload.ClientStep;
import bench.workload.backlog.Backlog;

/**
 * Tells a node that lags from one that has lost values. After the test, it keeps asking the node for the values that
 * the node has yet to show (its {@link Backlog}), until the node has shown them all or the deadline has expired. These
 * requests are not part of the history.
 */
final class CatchUp implements Interview {

    private final Backlog backlog;
    private final RpcClient client;
    private final long timeoutMillis;
    private final RetryDeadline deadline;

    /** The smallest size that the backlog has had so far. Only a smaller one is progress. */
    private int smallestSize;

    /** The request that is in flight, or that follows from the last reply. Empty between two attempts. */
    private Optional<ClientStep.Ask> currentAsk = Optional.empty();

    private boolean isOver;

    /**
     * @param timeoutMillis the usual timeout of a single request
     * @param deadline is shared by all nodes that lag, because one may be waiting for another
     */
    CatchUp(Backlog backlog, RpcClient client, long timeoutMillis, RetryDeadline deadline) {
        this.backlog = backlog;
        this.client = client;
        this.timeoutMillis = timeoutMillis;
        this.deadline = deadline;
        this.smallestSize = backlog.size();
    }

    @Override
    public Optional<Request> nextRequest() {
        if (isOver) {
            return Optional.empty();
        }
        ClientStep.Ask ask = currentAsk.orElseGet(backlog::request);
        currentAsk = Optional.of(ask);
        long millis = deadline.requestTimeoutMillis(timeoutMillis);
        return Optional.of(new Request(client, backlog.node(), ask.request(), millis));
    }

    @Override
    public long readAnswer(RpcClient.Answer answer) {
        currentAsk = updateBacklog(answer);
        if (currentAsk.isPresent()) {
            return 0;
        }
        // A poll may return only a few values. So after progress, the node is asked again even if the time is up.
        if (backlog.size() < smallestSize || backlog.size() == 0) {
            deadline.noteProgress();
            smallestSize = backlog.size();
            isOver = smallestSize == 0;
            return 0;
        }
        isOver = deadline.hasExpired();
        return isOver ? 0 : RetryDeadline.PAUSE_NANOS;
    }

    /** Lets the backlog read a reply, and returns the request that follows from it, if there is one. */
    private Optional<ClientStep.Ask> updateBacklog(RpcClient.Answer answer) {
        if (!(answer instanceof RpcClient.Reply reply)) {
            return Optional.empty();
        }
        try {
            ClientStep nextStep = currentAsk.orElseThrow().take(reply.body());
            return nextStep instanceof ClientStep.Ask followUp ? Optional.of(followUp) : Optional.empty();
        } catch (ClientStep.MalformedReply _) {
            return Optional.empty(); // like an error, a malformed reply shows none of the missing values
        }
    }
}
