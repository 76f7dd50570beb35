package bench.report.cost;

import bench.net.Header;

/** A message, and what became of it. {@link FlowClassifier} fills it in. */
final class Sent {
    final long id;
    final long nanos;
    final String src;
    final Header header;

    /** Null for a message from or to a client. */
    Flow flow;

    int bytes;

    /** The type of the client's request from which it followed at once; empty if a timer came between. */
    String origin = "";

    /** What it answers, and its first reply; null if there is none. */
    Sent request;

    Sent reply;
    boolean isLost;
    boolean isRepetition;
    boolean isAfterRetry;

    /** What it shares with its repetitions; null for a reply. */
    Content content;

    /**
     * Messages that a program sends for the same reason, and so mostly at the same line.
     *
     * @param service the one that gets or sends them; empty between nodes
     * @param key     the form of a store's key, without its numbers
     * @param cause   the type of the message that has woken their sender; empty for a timer
     */
    record Flow(String type, String service, boolean isReply, String key, String cause, String origin) {

        /** Stands for this flow where a sample has none of its messages. */
        Flow withAnyCause() {
            return new Flow(type, service, isReply, key, "*", origin);
        }
    }

    static final class Content {
        int count;

        /** The last message with this content that a timer has sent. */
        Sent lastRetry;
    }

    Sent(long id, long nanos, String src, Header header) {
        this.id = id;
        this.nanos = nanos;
        this.src = src;
        this.header = header;
    }
}
