package bench.report.graph;

import module java.base;
import bench.history.Attribution;
import bench.history.Op;
import bench.net.Header;

/**
 * A message in a {@link MessageGraph}, with its links to earlier ones. It lacks the body, because those of a run may
 * not fit into memory.
 *
 * @param request   the message that it answers
 * @param origin    the client's request that it serves, which may be itself
 * @param operation the invocation of that client's operation; empty for the requests of the bench, such as init
 */
public record LinkedMessage(
        long id,
        long nanos,
        String src,
        String dest,
        Header header,
        Attribution attribution,
        OptionalLong request,
        OptionalLong origin,
        Optional<Op> operation) {

    public String type() {
        return header.type();
    }

    public boolean isClientRequest() {
        return origin.isPresent() && origin.getAsLong() == id;
    }
}
