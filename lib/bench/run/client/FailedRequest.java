package bench.run.client;

import bench.history.Op;
import bench.workload.ClientStep;

/**
 * The request at which an operation failed, or timed out. An operation may have sent others before it.
 *
 * @param ask the request, and how its client reads a reply
 * @param end the end of the operation
 */
public record FailedRequest(String node, ClientStep.Ask ask, Op end) {

    public String type() {
        return ask.request().path("type").asString();
    }
}
