package bench.run;

import module java.base;
import bench.base.text.Times;
import bench.check.Phrases;
import bench.check.Violation;
import bench.check.linear.RegisterCall;
import bench.check.liveness.Coordination;
import bench.check.liveness.LivenessChecker;
import bench.history.Op;
import bench.history.OpError;
import bench.net.EventLoop;
import bench.run.client.RpcClient;
import bench.workload.Workload;
import bench.workload.model.QuietClient;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * Tells a node that is slow from one that is stuck. After the test, it repeats a failed request, with no fault and no
 * other client, until it is served. These requests are not part of the history.
 *
 * @param unusedValues for requests that write
 * @param done         gets the violation if the request is never served
 */
record ProgressProbe(EventLoop loop, Workload workload, List<String> nodes, RpcClient client, ProgressTimeout timeout,
                     FailedRequests.Request failed, LongSupplier unusedValues, Consumer<Optional<Violation>> done) {

    private static final int UNAVAILABLE = 11;

    void start() {
        ask(failed.node());
    }

    private void ask(String node) {
        ObjectNode request = (ObjectNode) JsonMapper.shared().readTree(failed.body());
        workload.audits().renewal().accept(request, unusedValues);
        client.call(node, request, timeout.requestMillis(workload.timeoutMillis()), answer -> {
            if (isServed(answer)) {
                done.accept(Optional.empty());
            } else if (timeout.isOver()) {
                done.accept(Optional.of(violation()));
            } else {
                loop.after(QuietClient.MAX_RETRY.toNanos(), () -> ask(nextNode(node, answer)));
            }
        });
    }

    /** For a register, a missing key and a failed comparison are answers. */
    private boolean isServed(RpcClient.Answer answer) {
        return answer instanceof RpcClient.Reply
                || answer instanceof RpcClient.Failure(int code, _, _) && RegisterCall.isOne(failed.end())
                && (code == RegisterCall.NO_SUCH_KEY || code == RegisterCall.PRECONDITION_FAILED);
    }

    /** A follower may refuse a request that another node serves. */
    private String nextNode(String node, RpcClient.Answer answer) {
        boolean isFollower = workload.coordination() == Coordination.CONSENSUS
                && answer instanceof RpcClient.Failure(int code, _, _) && code == UNAVAILABLE;
        return isFollower ? nodes.get((nodes.indexOf(node) + 1) % nodes.size()) : node;
    }

    private Violation violation() {
        Op end = failed.end();
        String anomaly = end.error() instanceof OpError.Timeout ? LivenessChecker.NO_ANSWERS
                : LivenessChecker.FAILED_REQUESTS;
        List<String> lines = List.of(
                "%s makes no progress: it failed a request \"%s\" at %s%s.".formatted(failed.node(), failed.type(),
                        Times.seconds(end.time()), Phrases.because(end)),
                "After the test, such requests failed for %s more, with no fault and no other client."
                        .formatted(Times.seconds(timeout.nanos())));
        return new Violation(anomaly, List.of(), List.of(end), _ -> lines).atEnd();
    }
}
