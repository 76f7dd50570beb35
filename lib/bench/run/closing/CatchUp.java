package bench.run.closing;

import module java.base;
import bench.check.Violation;
import bench.net.EventLoop;
import bench.run.client.RetryDeadline;
import bench.run.client.RpcClient;
import bench.workload.ClientStep;
import bench.workload.backlog.Backlog;

/**
 * Tells a node that lags from one that has lost values. After the test, it keeps asking each node for the values that
 * the node has yet to show (its {@link Backlog}), until the node has shown them all or the deadline has expired. These
 * requests are not part of the history.
 */
final class CatchUp {

    private final EventLoop loop;
    private final long timeoutMillis;
    private final RetryDeadline deadline;

    /** The smallest size that each backlog has had so far. Only a smaller one is progress. */
    private final Map<Backlog, Integer> smallestSizes = new IdentityHashMap<>();

    private final Map<Backlog, RpcClient> clientsByBacklog = new IdentityHashMap<>();
    private final List<Backlog> unfinished;

    private record Request(Backlog backlog, ClientStep.Ask ask, Future<RpcClient.Answer> answer) {}

    /**
     * Prepares to wait for these backlogs, with a new client for each.
     *
     * @param timeoutMillis the usual timeout of a single request
     */
    CatchUp(
            EventLoop loop,
            Supplier<RpcClient> clients,
            long timeoutMillis,
            RetryDeadline deadline,
            List<Backlog> all) {
        this.loop = loop;
        this.timeoutMillis = timeoutMillis;
        this.deadline = deadline;
        this.unfinished = new ArrayList<>(all);
        for (Backlog backlog : all) {
            smallestSizes.put(backlog, backlog.size());
            clientsByBacklog.put(backlog, clients.get());
        }
    }

    /** Waits for the nodes. Returns the violation of the first node that has not caught up, if there is one. */
    Optional<Violation> run() {
        List<Backlog> left = deadline.retryUntil(List::isEmpty, this::askAllNodes);
        return left.stream().flatMap(backlog -> backlog.violation(deadline.lengthNanos()).stream()).findFirst();
    }

    /** Asks all lagging nodes at once, each for as long as it makes progress. Returns the backlogs that are left. */
    private List<Backlog> askAllNodes() {
        Queue<Request> inFlight = new ArrayDeque<>();
        unfinished.forEach(backlog -> inFlight.add(send(backlog, backlog.request())));
        while (!inFlight.isEmpty()) {
            Request request = inFlight.remove();
            Backlog backlog = request.backlog();
            Optional<ClientStep.Ask> followUp = readAnswer(request.ask(), loop.await(request.answer()));
            if (followUp.isPresent()) {
                inFlight.add(send(backlog, followUp.get()));
            } else if (backlog.size() == 0) {
                deadline.noteProgress();
                unfinished.remove(backlog);
            } else if (backlog.size() < smallestSizes.get(backlog)) {
                // A poll may return only a few values. So the node is asked again at once, even if the time is up.
                deadline.noteProgress();
                smallestSizes.put(backlog, backlog.size());
                inFlight.add(send(backlog, backlog.request()));
            }
        }
        return unfinished;
    }

    private Request send(Backlog backlog, ClientStep.Ask ask) {
        RpcClient client = clientsByBacklog.get(backlog);
        long millis = deadline.requestTimeoutMillis(timeoutMillis);
        return new Request(backlog, ask, client.send(backlog.node(), ask.request(), millis));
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
}
