package bench.report.graph;

import module java.base;
import bench.history.Attribution;
import bench.history.Op;
import bench.net.Header;

/**
 * A message of a run, with its links to earlier messages. It has only the header of its body, because the bodies of a
 * run may not fit into memory.
 *
 * @param id          the message's number in the journal, which is not its {@code msg_id}
 * @param nanos       when it was sent
 * @param attribution what had woken its sender, and which handler or timer sent it
 * @param request     the id of the message that it answers; empty if it is no reply
 * @param origin      the id of the client's request that it serves, which may be its own id; empty if it serves none
 * @param operation   the invocation of that client's operation; empty also for the bench's own requests, such as init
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

    /** Whether this is a client's own request, as opposed to a message that serves or forwards one. */
    public boolean isClientRequest() {
        return origin.isPresent() && origin.getAsLong() == id;
    }
}
