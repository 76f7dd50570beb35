package bench.report.explain.source;

import module java.base;
import bench.engine.replay.Turn;
import bench.report.index.LinkedMessage;

/**
 * Judges whether a message was of any use to its receiver, for the profile of a run. For example, gossip is useless if
 * its receiver knows all of its values already, and only acknowledges it.
 *
 * @param handling what the receiver did with the message, up to its next wait
 */
record MessageUse(LinkedMessage received, Turn handling, MessageStacks messages) {

    /**
     * Returns whether a reply came after its rpc had timed out. Such a reply makes its receiver run no code. Empty for
     * a request, and for an error: even a timely error may end the waiting handler without running another line.
     */
    Optional<Boolean> isTimedOut() {
        if (received.request().isEmpty() || received.type().equals("error")) {
            return Optional.empty();
        }
        return Optional.of(handling.lines().isEmpty() && handling.sent().isEmpty());
    }

    /**
     * Returns whether the message has changed nothing, and has made its receiver send nothing new. Empty if the replay
     * does not know what has changed, and for a bare acknowledgement.
     */
    Optional<Boolean> isUseless() {
        boolean isAcknowledgement = received.request().isPresent() && !received.header().hasPayload();
        if (handling.change() == Turn.Change.UNKNOWN || isAcknowledgement) {
            return Optional.empty();
        }
        return Optional.of(handling.change() == Turn.Change.NONE && sendsNothingNew());
    }

    /** Whether all messages that the receiver has sent in the turn only acknowledge or forward the message. */
    private boolean sendsNothingNew() {
        return handling.sent().stream()
                .flatMap(id -> messages.message(id).stream())
                .allMatch(this::isAcknowledgementOrForward);
    }

    /**
     * Whether a sent message is a reply to a node without any data, or another message of the received type that gets
     * no data back, as in a flood. Any other message may answer a question or ask one, and so may be useful.
     */
    private boolean isAcknowledgementOrForward(LinkedMessage sent) {
        if (sent.request().isPresent()) {
            return !sent.header().hasPayload() && sent.isBetweenServers();
        }
        Optional<LinkedMessage> reply = messages.replyTo(sent);
        boolean getsDataBack = reply.isPresent() && reply.get().header().hasPayload();
        return sent.type().equals(received.type()) && !getsDataBack;
    }
}
