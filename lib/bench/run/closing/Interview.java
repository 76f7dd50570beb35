package bench.run.closing;

import module java.base;
import bench.net.EventLoop;
import bench.run.client.RpcClient;
import tools.jackson.databind.node.ObjectNode;

/**
 * A series of requests to one node, in which each request depends on the answer to the last one.
 *
 * <p>The interviews of a phase go on at the same time, each at its own pace. If the bench asked the nodes in turn, a
 * slow or silent node would give all others more time than the level allows.
 */
interface Interview {

    record Request(RpcClient client, String node, ObjectNode body, long timeoutMillis) {}

    /** Returns the request to send now, or empty if the interview is over. */
    Optional<Request> nextRequest();

    /** Takes the answer to the last request, and returns the pause before the next one, in nanoseconds. */
    long readAnswer(RpcClient.Answer answer);

    /** Begins all these interviews now, and runs the event loop until the last one is over. */
    static void conductAll(EventLoop loop, List<? extends Interview> interviews) {
        Set<Interview> unfinished = new HashSet<>(interviews);
        interviews.forEach(interview -> proceed(loop, interview, unfinished));
        loop.runUntil(unfinished::isEmpty);
    }

    private static void proceed(EventLoop loop, Interview interview, Set<Interview> unfinished) {
        Optional<Request> next = interview.nextRequest();
        if (next.isEmpty()) {
            unfinished.remove(interview);
            return;
        }
        Request request = next.get();
        request.client.send(
                request.node,
                request.body,
                request.timeoutMillis,
                answer -> {
                    long pauseNanos = interview.readAnswer(answer);
                    if (pauseNanos == 0) {
                        proceed(loop, interview, unfinished);
                    } else {
                        loop.after(pauseNanos, () -> proceed(loop, interview, unfinished));
                    }
                });
    }
}
