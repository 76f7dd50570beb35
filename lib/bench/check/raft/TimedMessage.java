package bench.check.raft;

import bench.history.Event.Send;

/**
 * A message between two nodes, with a time.
 *
 * @param nanos when the message was sent, unless the code that stores it says that this is the time of its arrival
 */
record TimedMessage(Send message, long nanos) {

    String sender() {
        return message.src();
    }

    String receiver() {
        return message.dest();
    }
}
