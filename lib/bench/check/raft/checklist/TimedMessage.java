package bench.check.raft.checklist;

import bench.history.Event.Send;

/**
 * A message between two nodes, with the time at which it was sent or at which it arrived.
 *
 * @param nanos the time of arrival for a heartbeat that a follower has received; otherwise the time of sending
 */
public record TimedMessage(Send message, long nanos) {

    String sender() {
        return message.src();
    }

    String receiver() {
        return message.dest();
    }
}
