package bench.run.closing;

import module java.base;
import bench.check.Violation;
import bench.net.EventLoop;
import bench.run.client.RpcClient;
import bench.workload.ClientStep;
import bench.workload.backlog.Backlog;
import bench.workload.model.QuietClient;

/**
 * Tells a node that lags from one that has lost values. After the test, it keeps asking each node for the values that
 * the node has yet to show (its {@link Backlog}), until the node has shown them all or the timeout is over. These
 * requests are not part of the history.
 */
final class CatchUp {

    private final EventLoop loop;
    private final long requestTimeoutMillis;
    private final ProgressTimeout timeout;
    private final List<Backlog> backlogs;
    private final Consumer<List<Violation>> done;
    private int unfinishedBacklogs;

    /**
     * Prepares to wait for these backlogs, of which there must be at least one.
     *
     * @param requestTimeoutMillis the usual timeout of a single request
     * @param timeout how long the nodes have to catch up
     * @param done gets the violation of the first node that has not caught up, or an empty list if there is none
     */
    CatchUp(
            EventLoop loop,
            long requestTimeoutMillis,
            ProgressTimeout timeout,
            List<Backlog> backlogs,
            Consumer<List<Violation>> done) {
        this.loop = loop;
        this.requestTimeoutMillis = requestTimeoutMillis;
        this.timeout = timeout;
        this.backlogs = backlogs;
        this.done = done;
        this.unfinishedBacklogs = backlogs.size();
    }

    /** Asks all nodes at once, with a new client for each backlog. */
    void start(Supplier<RpcClient> clients) {
        for (Backlog backlog : backlogs) {
            askForBacklog(clients.get(), backlog, backlog.size());
        }
    }

    /**
     * Asks a node for its missing values. Reading the reply updates the backlog.
     *
     * @param smallestSize the smallest size that the backlog has had so far
     */
    private void askForBacklog(RpcClient client, Backlog backlog, int smallestSize) {
        send(client, backlog.node(), backlog.request(), () -> askAgainOrFinish(client, backlog, smallestSize));
    }

    private void askAgainOrFinish(RpcClient client, Backlog backlog, int smallestSize) {
        if (backlog.size() == 0) {
            timeout.noteProgress();
            finishBacklog();
        } else if (backlog.size() < smallestSize) {
            // A poll may return only a few values. So the node is asked again at once, even if the time is up.
            timeout.noteProgress();
            askForBacklog(client, backlog, backlog.size());
        } else if (timeout.hasExpired()) {
            finishBacklog();
        } else {
            loop.after(QuietClient.MAX_RETRY.toNanos(), () -> askForBacklog(client, backlog, smallestSize));
        }
    }

    /** Sends a request and the requests that follow from its reply, up to the first that fails. Then calls next. */
    private void send(RpcClient client, String node, ClientStep.Ask ask, Runnable next) {
        Consumer<RpcClient.Answer> onAnswer =
                answer -> {
                    Optional<ClientStep.Ask> followUp = readAnswer(ask, answer);
                    if (followUp.isPresent()) {
                        send(client, node, followUp.get(), next);
                    } else {
                        next.run();
                    }
                };
        client.call(node, ask.request(), timeout.nextRequestTimeoutMillis(requestTimeoutMillis), onAnswer);
    }

    /** Lets the backlog read a reply, and returns the request that follows from it, if there is one. */
    private static Optional<ClientStep.Ask> readAnswer(ClientStep.Ask ask, RpcClient.Answer answer) {
        if (!(answer instanceof RpcClient.Reply reply)) {
            return Optional.empty();
        }
        try {
            ClientStep nextStep = ask.take(reply.body());
            return nextStep instanceof ClientStep.Ask followUp ? Optional.of(followUp) : Optional.empty();
        } catch (ClientStep.MalformedReply _) {
            return Optional.empty(); // like an error, a malformed reply shows none of the missing values
        }
    }

    private void finishBacklog() {
        unfinishedBacklogs--;
        if (unfinishedBacklogs == 0) {
            done.accept(firstViolation().stream().toList());
        }
    }

    private Optional<Violation> firstViolation() {
        return backlogs.stream().flatMap(backlog -> backlog.violation(timeout.lengthNanos()).stream()).findFirst();
    }
}
