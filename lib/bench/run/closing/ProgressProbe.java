package bench.run.closing;

import module java.base;
import bench.check.linear.RegisterCall;
import bench.check.liveness.Coordination;
import bench.history.OpError;
import bench.net.EventLoop;
import bench.rules.Rule;
import bench.run.TestOption;
import bench.run.TestOptions;
import bench.run.client.FailedRequest;
import bench.run.client.RpcClient;
import bench.workload.ClientStep;
import bench.workload.Workload;
import bench.workload.model.QuietClient;
import tools.jackson.databind.node.ObjectNode;

/**
 * Tells a node that is slow from one that is stuck. It repeats one failed request every second, until that is served or
 * the timeout is over. These requests are not part of the history.
 */
final class ProgressProbe {

    private final EventLoop loop;
    private final Workload workload;
    private final List<String> nodes;
    private final RpcClient client;
    private final ProgressTimeout timeout;
    private final FailedRequest failed;
    private final LongSupplier unusedValues;

    /** Whatever depends on this is kept only for the runs and verdicts of versions 1 to 4. */
    private final boolean isOfOldVersion;

    /** @param endsRound whether the other nodes were asked, too, because each refused like a follower */
    record LastTry(String node, OpError error, boolean endsRound) {}

    /** @param unusedValues for requests that write */
    ProgressProbe(
            EventLoop loop,
            TestOptions options,
            Workload workload,
            RpcClient client,
            ProgressTimeout timeout,
            FailedRequest failed,
            LongSupplier unusedValues) {
        this.loop = loop;
        this.workload = workload;
        this.nodes = options.get(TestOption.NODES);
        this.client = client;
        this.timeout = timeout;
        this.failed = failed;
        this.unusedValues = unusedValues;
        this.isOfOldVersion = !options.follows(Rule.RECOVERY_PHASE);
    }

    /** @param done gets the last try if the request is never served */
    void start(Consumer<Optional<LastTry>> done) {
        ask(failed.node(), done);
    }

    /** The last round begins when the timeout is over, so a node that recovers just in time is still asked. */
    private void ask(String node, Consumer<Optional<LastTry>> done) {
        ObjectNode request = failed.ask().request().deepCopy();
        workload.audits().renewal().accept(request, unusedValues);
        boolean isLastRound = timeout.isOver();
        client.call(
                node,
                request,
                timeout.requestMillis(workload.timeoutMillis()),
                answer -> {
                    Optional<OpError> error = errorIn(answer);
                    if (error.isEmpty()) {
                        done.accept(Optional.empty());
                        return;
                    }
                    String next = isFollower(error.get()) ? nodes.get((nodes.indexOf(node) + 1) % nodes.size()) : node;
                    boolean continuesRound = !next.equals(node) && !next.equals(failed.node());
                    if (continuesRound && !isOfOldVersion) {
                        ask(next, done);
                    } else if (isOfOldVersion ? timeout.isOver() : isLastRound) {
                        done.accept(Optional.of(new LastTry(node, error.get(), !next.equals(node))));
                    } else {
                        loop.after(QuietClient.MAX_RETRY.toNanos(), () -> ask(next, done));
                    }
                });
    }

    /** Empty if the request is served. */
    private Optional<OpError> errorIn(RpcClient.Answer answer) {
        return switch (answer) {
            case RpcClient.Silence _ -> Optional.of(new OpError.Timeout());
            case RpcClient.Reply reply -> isOfOldVersion ? Optional.empty() : malformation(reply);
            case RpcClient.Failure(int code, String text, _) ->
                    isAnswer(code) ? Optional.empty() : Optional.of(new OpError.Reply(code, text));
        };
    }

    private Optional<OpError> malformation(RpcClient.Reply reply) {
        try {
            failed.ask().take(reply.body());
            return Optional.empty();
        } catch (ClientStep.MalformedReply e) {
            return Optional.of(new OpError.Malformed(e.getMessage()));
        }
    }

    /** For a register, a missing key and a failed comparison are answers. Old versions take both for any type. */
    private boolean isAnswer(int code) {
        return RegisterCall.isOne(failed.end())
                && RegisterCall.isNegativeAnswer(isOfOldVersion ? "cas" : failed.type(), code);
    }

    /** A follower may refuse a request that another node serves. */
    private boolean isFollower(OpError error) {
        return workload.coordination() == Coordination.CONSENSUS && error.isUnavailable();
    }
}
