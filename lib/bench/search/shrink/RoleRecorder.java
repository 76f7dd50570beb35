package bench.search.shrink;

import module java.base;
import bench.history.Event;
import bench.history.Header;
import bench.history.Journal;
import bench.net.DeliveryCost;
import bench.net.Message;

/**
 * Records the role of each node in a run: which messages it sends to whom, and which of its replies to clients come
 * only after a wait. The shrinker compares roles to see whether a program works the same way on fewer nodes.
 */
final class RoleRecorder implements Journal {
    /**
     * A reply that comes at least this long after its request has waited for something. Reading the clock takes a
     * process a little virtual time, too, but less than any message takes.
     */
    private static final long MIN_WAIT_NANOS = DeliveryCost.NORMAL_NANOS;

    private final List<String> nodes;
    private final Map<String, Role> rolesByNode = new HashMap<>();

    /** For each client, when its latest request arrived at a node. */
    private final Map<String, Long> requestArrivalNanos = new HashMap<>();

    /**
     * What one node does in a run.
     *
     * @param receiversByType for each type of message, the other nodes and services to which the node sends it. Replies
     *     do not count
     * @param delayedReplyTypes the types of replies that the node sends to clients only after a wait, such as for a
     *     quorum or a timeout
     */
    record Role(Map<String, Set<String>> receiversByType, Set<String> delayedReplyTypes) {

        /** Returns to how many nodes and services the node sends this type of message. */
        int fanOut(String type) {
            return receiversByType.getOrDefault(type, Set.of()).size();
        }
    }

    RoleRecorder(List<String> nodes) {
        this.nodes = nodes;
    }

    /** Returns the role of each node, in the order of the nodes. */
    List<Role> roles() {
        return nodes.stream().map(this::roleOf).toList();
    }

    @Override
    public void record(long nanos, Event event) {
        if (event instanceof Event.Recv recv && Message.isClient(recv.src())) {
            requestArrivalNanos.put(recv.src(), nanos);
        } else if (event instanceof Event.Send send && !Message.isClient(send.src())) {
            recordSend(nanos, send);
        }
    }

    private void recordSend(long nanos, Event.Send send) {
        Header header = send.header();
        if (Message.isClient(send.dest())) {
            long waitedNanos = nanos - requestArrivalNanos.getOrDefault(send.dest(), nanos);
            if (waitedNanos >= MIN_WAIT_NANOS) {
                roleOf(send.src()).delayedReplyTypes.add(header.type());
            }
        } else if (!header.isReply() && !send.dest().equals(send.src())) {
            Role sender = roleOf(send.src());
            sender.receiversByType.computeIfAbsent(header.type(), _ -> new HashSet<>()).add(send.dest());
        }
    }

    private Role roleOf(String node) {
        return rolesByNode.computeIfAbsent(node, _ -> new Role(new HashMap<>(), new HashSet<>()));
    }
}
