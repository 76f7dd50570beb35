package bench.run.client;

import bench.history.Op;
import bench.workload.ClientStep;

/**
 * The request at which a client's operation failed or timed out. The operation may have sent other requests before it.
 * The recovery phase sends such requests again, to check that the node is not stuck.
 *
 * @param node the node that the request was sent to
 * @param ask the body of the request, and how its client reads a reply
 * @param end the entry of the history that ends the operation, with its error
 */
public record FailedRequest(String node, ClientStep.Ask ask, Op end) {

    /** Returns the request's message type, such as {@code read}. */
    public String type() {
        return ask.request().path("type").asString();
    }
}
