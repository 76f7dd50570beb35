package bench.history;

import module java.base;
import bench.history.FaultType.Property;

/** Something that happened in a run. Its time is passed along with it; see {@link Journal}. */
public sealed interface Event {

    /**
     * A message was sent: its number in the network, from 0, and its body, a JSON object.
     *
     * @param claimedSrc the src that its receiver sees. It differs if a node forwards it in its client's name
     * @param request    the number of the message that it answers. Only a journal that is kept pays for finding it
     */
    record Send(long id, String src, String dest, Body body, String claimedSrc, Attribution attribution,
                OptionalLong request) implements Event {

        public Send(long id, String src, String dest, String body) {
            this(id, src, dest, Body.of(body), src, Attribution.UNRECORDED, OptionalLong.empty());
        }

        public Header header() {
            return body.header();
        }

        /** The size of the body in UTF-8. */
        public int bodyBytes() {
            return body.text().getBytes(StandardCharsets.UTF_8).length;
        }

        public Send with(Attribution other) {
            return new Send(id, src, dest, body, claimedSrc, other, request);
        }

        public Send answering(long message) {
            return new Send(id, src, dest, body, claimedSrc, attribution, OptionalLong.of(message));
        }

        public Send withBody(Body other) {
            return new Send(id, src, dest, other, claimedSrc, attribution, request);
        }
    }

    /** A message arrived. A duplicated message arrives twice under the same number. */
    record Recv(long id, String src, String dest) implements Event {
    }

    /** A message was lost, for this reason. */
    record Lost(long id, String src, String dest, Loss why) implements Event {
    }

    /** A message is late: it arrives at this time, and others may overtake it. */
    record Late(long id, String src, String dest, long untilNanos) implements Event {
    }

    /** Why a message was lost: a partition, injected loss, or a receiver that was killed or has left. */
    enum Loss {
        CUT, LOSS, DEAD
    }

    /** The state of a node changed. Only {@code DEAF} and {@code CRASHED} have a reason, in words. */
    record NodeChange(String node, State state, String why) implements Event {
    }

    /** The states of a node. A deaf node sent something wrong, and the network ignores it from then on. */
    enum State {
        STARTED, KILLED, PAUSED, RESUMED, DEAF, CRASHED
    }

    /**
     * A node has restarted after a power failure, and a file on its disk has lost its end.
     *
     * @param file        relative to the disk
     * @param syncedNanos when it was last synced. Empty if it was not since the node started
     */
    record PowerLoss(String node, String file, long lostBytes, long keptBytes, OptionalLong syncedNanos)
            implements Event {
    }

    /**
     * A node wrote a line to its stderr.
     *
     * @param thrown the exception that it tells of, if the bench had the {@code Throwable}. Files have only the line
     */
    record Log(String node, String line, Attribution attribution, Optional<Thrown> thrown) implements Event {

        public Log(String node, String line, Attribution attribution) {
            this(node, line, attribution, Optional.empty());
        }

        public Log(String node, String line) {
            this(node, line, Attribution.UNRECORDED);
        }
    }

    /**
     * The nemesis began a fault on this target, or ended it.
     *
     * @param name that of its type, with a link if each link is a fault of its own, as in {@code hold-n0->n1}
     */
    record Fault(FaultType type, String name, boolean begins, FaultTarget target) implements Event {

        public static Fault beginOf(FaultType type, FaultTarget target) {
            return new Fault(type, type.toString(), true, target);
        }

        /** Returns the end of all faults of this type. */
        public static Fault endOf(FaultType type) {
            return new Fault(type, type.toString(), false, FaultTarget.ALL);
        }

        /** Reads a fault of a journal or a history; empty if the bench has none of this name. */
        public static Optional<Fault> named(String name, boolean begins, FaultTarget target) {
            return FaultType.named(name.replaceFirst("^hold-.*", "hold"))
                    .map(type -> new Fault(type, name, begins, target));
        }

        /** Whether this change of a node ends its outage. The fault itself ends only for all nodes together. */
        public boolean isEndedBy(NodeChange change) {
            return type.has(Property.STOPS_NODE) && target.nodes().contains(change.node)
                    && change.state == (type.has(Property.LOSES_MEMORY) ? State.STARTED : State.RESUMED);
        }
    }

    /** A client, by its name in the network, such as {@code c7}, began or ended an operation on this node. */
    record Operation(Op op, String node, String client) implements Event {
    }
}
