package bench.check.raft;

import bench.check.raft.RaftMessage.Request;
import bench.history.Event.Send;
import tools.jackson.databind.JsonNode;

/**
 * A Raft request that has reached a node, with the obligations that the node had at that moment.
 *
 * <p>The reply is checked against these obligations, and not against later ones. A node with several threads may send
 * its replies in another order than it decided on them.
 *
 * @param send               the message that carried the request
 * @param msgId              the request's {@code msg_id}, or a missing node
 * @param promise            the latest term in which the receiver had taken part
 * @param acknowledgedPrefix the entries that the receiver had to keep
 */
record Delivery(
        Send send, Request request, JsonNode msgId, Promises.Promise promise, AcknowledgedPrefix acknowledgedPrefix) {

    boolean isFrom(String node) {
        return send.src().equals(node);
    }
}
