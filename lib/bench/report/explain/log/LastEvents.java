package bench.report.explain.log;

import module java.base;
import bench.history.Event;
import bench.history.Journal;

/** Reads from a journal the last message that a node received before it failed, and which nodes have crashed. */
final class LastEvents implements Journal {

    /** A message, and when it arrived. */
    record Received(Event.Send message, long nanos) {}

    private final String node;
    private final long failureNanos;

    /** The messages on their way to the node, by their ids. */
    private final Map<Long, Event.Send> inFlight = new HashMap<>();

    private final List<String> otherCrashedNodes = new ArrayList<>();
    private OptionalLong crashNanos = OptionalLong.empty();

    /** Null until the node has received a message. */
    private Received lastReceived;

    /**
     * @param failureNanos when the node exited or logged its exception, or {@link Long#MAX_VALUE} if it did neither.
     *                     Later messages are ignored: they keep arriving until the bench notices the failure
     */
    LastEvents(String node, long failureNanos) {
        this.node = node;
        this.failureNanos = failureNanos;
    }

    @Override
    public void record(long nanos, Event event) {
        switch (event) {
            case Event.Send send when send.dest().equals(node) -> inFlight.put(send.id(), send);
            case Event.Recv recv when inFlight.containsKey(recv.id()) && isBeforeFailure(nanos) ->
                    lastReceived = new Received(inFlight.remove(recv.id()), nanos);
            case Event.NodeChange change when change.state() == Event.State.CRASHED -> noteCrash(change.node(), nanos);
            default -> {}
        }
    }

    private boolean isBeforeFailure(long nanos) {
        return crashNanos.isEmpty() && nanos <= failureNanos;
    }

    private void noteCrash(String crashedNode, long nanos) {
        if (crashedNode.equals(node)) {
            crashNanos = OptionalLong.of(nanos);
        } else {
            otherCrashedNodes.add(crashedNode);
        }
    }

    Optional<Received> lastReceived() {
        return Optional.ofNullable(lastReceived);
    }

    /** Returns when the bench noticed that the node had crashed; empty if it has not crashed. */
    OptionalLong crashNanos() {
        return crashNanos;
    }

    List<String> otherCrashedNodes() {
        return otherCrashedNodes;
    }
}
