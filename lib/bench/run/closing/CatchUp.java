package bench.run.closing;

import module java.base;
import bench.check.Violation;
import bench.net.EventLoop;
import bench.run.client.RpcClient;
import bench.workload.ClientStep;
import bench.workload.backlog.Backlog;
import bench.workload.model.QuietClient;

/**
 * Tells a node that lags from one that has lost values: after the test, it asks each node for what its final reads
 * lacked, until a timeout. These requests are not part of the history.
 */
final class CatchUp {

    private final EventLoop loop;
    private final long timeoutMillis;
    private final List<Backlog> backlogs;
    private final Consumer<List<Violation>> done;
    private final ProgressTimeout timeout;
    private int busy;

    /** @param done gets the violation of the first node that has not caught up, if there is one */
    CatchUp(
            EventLoop loop,
            long timeoutMillis,
            ProgressTimeout timeout,
            List<Backlog> backlogs,
            Consumer<List<Violation>> done) {
        this.loop = loop;
        this.timeoutMillis = timeoutMillis;
        this.backlogs = backlogs;
        this.done = done;
        this.timeout = timeout;
        this.busy = backlogs.size();
    }

    /** Asks all nodes at once. */
    void start(Supplier<RpcClient> clients) {
        backlogs.forEach(backlog -> ask(clients.get(), backlog, backlog.size()));
    }

    /** Polls may be short, so a node that makes progress is asked again at once, also after the time is up. */
    private void ask(RpcClient client, Backlog backlog, int smallestSize) {
        perform(
                client,
                backlog.node(),
                backlog.request(),
                () -> {
                    if (backlog.size() == 0) {
                        timeout.noteProgress();
                        end();
                    } else if (backlog.size() < smallestSize) {
                        timeout.noteProgress();
                        ask(client, backlog, backlog.size());
                    } else if (!timeout.isOver()) {
                        loop.after(QuietClient.MAX_RETRY.toNanos(), () -> ask(client, backlog, smallestSize));
                    } else {
                        end();
                    }
                });
    }

    /** Sends a request, and those that follow from its reply, up to the first that fails. */
    private void perform(RpcClient client, String node, ClientStep.Ask ask, Runnable next) {
        client.call(
                node,
                ask.request(),
                timeout.requestMillis(timeoutMillis),
                answer -> {
                    if (take(ask, answer).orElse(null) instanceof ClientStep.Ask further) {
                        perform(client, node, further, next);
                    } else {
                        next.run();
                    }
                });
    }

    private static Optional<ClientStep> take(ClientStep.Ask ask, RpcClient.Answer answer) {
        try {
            return answer instanceof RpcClient.Reply reply ? Optional.of(ask.take(reply.body())) : Optional.empty();
        } catch (ClientStep.MalformedReply _) {
            return Optional.empty(); // like an error, it shows none of the missing values
        }
    }

    private void end() {
        if (--busy == 0) {
            done.accept(
                    backlogs.stream()
                            .flatMap(backlog -> backlog.violation(timeout.nanos()).stream())
                            .limit(1)
                            .toList());
        }
    }
}
