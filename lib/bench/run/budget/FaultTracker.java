package bench.run.budget;

import module java.base;
import bench.history.Event;

/** Keeps track of whether a fault disturbs a run. The budget excuses extra work then, because correct nodes retry. */
final class FaultTracker {

    /** The names of the faults that have begun and not ended. */
    private final Set<String> activeFaults = new HashSet<>();

    private final Set<String> nodesDown = new HashSet<>();

    /** The latest time at which a message was lost, or until which a message is delayed; -1 if there is none. */
    private long messageFaultUntilNanos = -1;

    void noteFault(Event.Fault fault) {
        if (fault.begins()) {
            activeFaults.add(fault.name());
        } else {
            activeFaults.remove(fault.name());
        }
    }

    void noteNodeChange(Event.NodeChange change) {
        if (change.state() == Event.State.STARTED || change.state() == Event.State.RESUMED) {
            nodesDown.remove(change.node());
        } else {
            nodesDown.add(change.node());
        }
    }

    /** Notes a message that is lost at this time, or delayed until this time. */
    void noteMessageFault(long nanos) {
        messageFaultUntilNanos = Math.max(messageFaultUntilNanos, nanos);
    }

    /** Whether a fault, such as a partition, has begun and not ended. */
    boolean hasActiveFault() {
        return !activeFaults.isEmpty();
    }

    /** Whether a fault is active, a node is down, or a message was lost or still delayed at this time or later. */
    boolean isDisturbedSince(long nanos) {
        return hasActiveFault() || !nodesDown.isEmpty() || messageFaultUntilNanos >= nanos;
    }
}
