package bench.report.cost;

import bench.net.Header;

/**
 * A message of a run, with the facts that a profile counts: its size, its reply, and whether it was lost or repeated.
 *
 * <p>Most facts are known only later in the journal, so {@link FlowClassifier} fills in the mutable fields as it reads.
 */
final class ProfiledMessage {

    /** The message's number in the journal. */
    final long id;

    final long sentNanos;
    final String src;
    final Header header;

    /** The group that the message is counted in; null for a message from or to a client. */
    Flow flow;

    /** The size of the body in UTF-8; 0 for a message from or to a client. */
    int bytes;

    /** The type of the client's request that set off this message; empty if none did, or a timer came between. */
    String originType = "";

    /** The request to which this is the first reply, or null. */
    ProfiledMessage request;

    /** The first reply to this message, or null. */
    ProfiledMessage reply;

    /** Whether a fault has dropped the message. */
    boolean isLost;

    /** Whether the sender has sent the same body to the same receiver before, apart from its {@code msg_id}. */
    boolean isRepetition;

    /** Whether this is a reply that arrived only after a timer had sent its request again. */
    boolean isAfterRetry;

    /** The state that this message shares with its repetitions; null for a reply, or a client's message. */
    Repetitions repetitions;

    ProfiledMessage(long id, long sentNanos, String src, Header header) {
        this.id = id;
        this.sentNanos = sentNanos;
        this.src = src;
        this.header = header;
    }

    /**
     * A group of server messages that a program sends for the same reason, and so mostly from the same source line.
     *
     * @param service    the service that gets or sends them; empty between nodes
     * @param keyPattern the key of a request to a store, with {@code #} for its numbered parts; otherwise empty
     * @param causeType  the type of the message that has woken their sender; empty for a timer
     * @param originType the type of the client's request that set them off; empty if none did
     */
    record Flow(String type, String service, boolean isReply, String keyPattern, String causeType, String originType) {

        /** Returns the wider group that ignores the cause. It stands in for a flow that has no message in a sample. */
        Flow withAnyCause() {
            return new Flow(type, service, isReply, keyPattern, "*", originType);
        }
    }

    /** The messages with the same sender, receiver and body. */
    static final class Repetitions {

        /** How many have been sent so far. */
        int count;

        /** The last of them that a timer has sent, or null. */
        ProfiledMessage lastRetry;
    }
}
