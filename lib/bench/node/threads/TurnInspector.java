package bench.node.threads;

import module java.base;
import bench.node.NodeFailure;
import bench.node.SimulatedNode.Activity;
import bench.node.jvm.ThreadCpuMeter;
import bench.node.threads.classpath.RedirectTable;

/**
 * Finds out what the running thread of a node is doing, when the node's turn takes long. Only the simulator's watchdog
 * calls this class, from a thread of its own, while the node goes on running.
 */
final class TurnInspector {
    private final ThreadedNode node;
    private final ThreadCpuMeter processorTime = new ThreadCpuMeter();

    TurnInspector(ThreadedNode node) {
        this.node = node;
    }

    /** Returns a snapshot of the running thread, or null if the simulator has the turn. */
    Activity activity() {
        Optional<Thread> carrier = node.runningCarrier();
        if (carrier.isEmpty()) {
            return null;
        }
        boolean isWaiting = carrier.get().getState() != Thread.State.RUNNABLE;
        Optional<String> line = node.stack.innermostLine(carrier.get().getStackTrace());
        String location = line.isPresent() ? "at " + line.get() : "in a library";
        Optional<Thread> computingThread = isWaiting ? Optional.empty() : carrier;
        return new Activity(location, isWaiting, processorTime.sample(computingThread));
    }

    /**
     * Detects that the running thread is blocked on a real monitor inside the JDK. The holder of that monitor is a
     * waiting thread, which needs the turn to release it, but the blocked thread cannot pass the turn on.
     */
    Optional<NodeFailure> deadlock() {
        Optional<Thread> carrier = node.runningCarrier();
        if (carrier.isEmpty() || carrier.get().getState() != Thread.State.BLOCKED) {
            return Optional.empty();
        }
        StackTraceElement[] trace = carrier.get().getStackTrace();
        if (trace.length == 0) {
            return Optional.empty();
        }
        String blockedIn = trace[0].getClassName();
        if (!RedirectTable.LOCKING.includes(blockedIn) || blockedIn.startsWith("java.util.concurrent.")) {
            return Optional.empty();
        }
        String location = node.stack.innermostLine(trace).map(line -> ", at " + line).orElse("");
        String what = "needs a monitor inside %s while another thread has it%s".formatted(blockedIn, location);
        return Optional.of(node.notSimulatableFailure(what));
    }
}
