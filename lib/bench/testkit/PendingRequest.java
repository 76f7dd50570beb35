package bench.testkit;

import module java.base;
import bench.run.client.RpcClient;
import bench.workload.Bodies;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * A client's request that {@link Cluster#send} has started, and whose reply may still be outstanding. A test can inject
 * faults or send further requests before it calls {@link #await}.
 */
public final class PendingRequest {

    /** How long a request may take in virtual time: as long as Maelstrom's clients wait. */
    static final Duration TIMEOUT = Duration.ofSeconds(5);

    private final Cluster cluster;
    private final String node;
    private final String type;
    private final CompletableFuture<RpcClient.Answer> answer;

    PendingRequest(Cluster cluster, String node, String type, CompletableFuture<RpcClient.Answer> answer) {
        this.cluster = cluster;
        this.node = node;
        this.type = type;
        this.answer = answer;
    }

    /** Whether the node has replied, or the request has timed out. No time passes. */
    public boolean isDone() {
        return answer.isDone();
    }

    /**
     * Lets time pass until the request is done, and returns the reply.
     *
     * @throws RequestFailedException if the node replies with an error, or not within 5 s of the request
     * @throws AssertionError         if the reply's type is not the request's type followed by {@code _ok}
     */
    public JsonNode await() {
        ObjectNode reply =
                switch (cluster.useSimulation().await(answer)) {
                    case RpcClient.Reply(ObjectNode body) -> body.deepCopy(); // the test may change it
                    case RpcClient.Failure error -> throw errorException(error);
                    case RpcClient.Silence _ -> throw timeoutException();
                };
        if (!reply.path("type").asString("").equals(type + "_ok")) {
            throw new AssertionError("%s answered with %s, whose type is not \"%s_ok\"".formatted(node, reply, type));
        }
        return reply;
    }

    /** Waits like {@link #await()}, and returns the reply as a record. */
    public <R extends Record> R await(Class<R> replyType) {
        return Bodies.decode(await(), replyType);
    }

    private RequestFailedException errorException(RpcClient.Failure error) {
        String message = "%s answered %s with %s".formatted(node, type, error.describe(text -> text));
        return new RequestFailedException(error.code(), message);
    }

    private RequestFailedException timeoutException() {
        String message = "%s did not answer %s within %d s".formatted(node, type, TIMEOUT.toSeconds());
        return new RequestFailedException(RequestFailedException.TIMEOUT, message);
    }
}
