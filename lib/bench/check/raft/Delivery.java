package bench.check.raft;

import module java.base;
import bench.check.raft.RaftMessage.AppendEntries;
import bench.check.raft.RaftMessage.Reply;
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

    /**
     * Returns the part of this delivery to which an accepting reply binds its sender. That is the whole request, unless
     * the reply names an index in the middle of the request's entries. For example:
     *
     * <ol>
     * <li>n1 has committed entry 7.
     * <li>A new leader sends it the entries 6 to 9.
     * <li>n1 ignores them, as etcd's raft does, and reports a success with index 7. It need not have entries 8 and 9.
     * </ol>
     *
     * <p>The name of that field varies, so of several indexes, the lowest one counts. An index before the entries says
     * nothing about them: it may be an unused field that holds 0.
     */
    Delivery confirmedBy(Reply reply) {
        if (!(request instanceof AppendEntries append)) {
            return this;
        }
        long confirmedIndex = append.end().index();
        for (long index : reply.indexes()) {
            if (index > append.previous().index()) {
                confirmedIndex = Math.min(confirmedIndex, index);
            }
        }
        return new Delivery(send, append.upTo(confirmedIndex), msgId, promise, acknowledgedPrefix);
    }
}
