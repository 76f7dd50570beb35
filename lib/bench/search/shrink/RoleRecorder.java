package bench.search.shrink;

import module java.base;
import bench.history.Event;
import bench.history.Journal;
import bench.net.DeliveryCost;
import bench.net.Header;
import bench.net.Message;

/** Records what each node does in a run, so that it can be compared with a run on fewer nodes. */
final class RoleRecorder implements Journal {
    private final List<String> nodes;
    private final Map<String, Role> roles = new HashMap<>();

    /** By client, when its latest request arrived. */
    private final Map<String, Long> arrivalNanos = new HashMap<>();

    /**
     * @param sends    by type of message, the other nodes and services to which a node sends it. Replies do not count
     * @param waitsFor the types of its replies to clients that come only after a wait, as for a quorum or a timeout
     */
    record Role(Map<String, Set<String>> sends, Set<String> waitsFor) {}

    RoleRecorder(List<String> nodes) {
        this.nodes = nodes;
    }

    @Override
    public void record(long nanos, Event event) {
        if (event instanceof Event.Recv recv && Message.isClient(recv.src())) {
            arrivalNanos.put(recv.src(), nanos);
        } else if (event instanceof Event.Send send && !Message.isClient(send.src())) {
            sent(nanos, send);
        }
    }

    private void sent(long nanos, Event.Send send) {
        Header header = Header.of(send.body());
        if (Message.isClient(send.dest())) {
            // Reading the clock takes a process a little virtual time, but less than any message takes.
            if (nanos - arrivalNanos.getOrDefault(send.dest(), nanos) >= DeliveryCost.NORMAL_NANOS) {
                roleOf(send.src()).waitsFor.add(header.type());
            }
        } else if (!header.isReply() && !send.dest().equals(send.src())) {
            roleOf(send.src()).sends.computeIfAbsent(header.type(), _ -> new HashSet<>()).add(send.dest());
        }
    }

    /** One for each node, in the order of the nodes. */
    List<Role> roles() {
        return nodes.stream().map(this::roleOf).toList();
    }

    private Role roleOf(String node) {
        return roles.computeIfAbsent(node, _ -> new Role(new HashMap<>(), new HashSet<>()));
    }
}
