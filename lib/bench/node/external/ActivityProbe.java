package bench.node.external;

import module java.base;
import bench.base.os.CpuActivityProbe;
import bench.base.text.Printable;
import bench.node.SimulatedNode.Activity;

/**
 * Finds out what a node's process is doing during a turn. The watchdog, a thread that looks for stuck nodes, asks this
 * again and again, and reports a node whose turn does not end.
 */
final class ActivityProbe {

    private final CpuActivityProbe cpuProbe = new CpuActivityProbe();

    /** The text of the last message that the process was given; empty before the first. */
    private volatile String lastMessage = "";

    /** Notes that the process is given a message. Called by the simulator's thread. */
    void noteMessage(String text) {
        lastMessage = text;
    }

    /** Returns what the process is doing, or null if it waits for its children and so is not stuck. */
    Activity sample(SteppedProcess process, ChildProcessWaiter childWaiter, OutputReader output) {
        if (childWaiter.isWaiting()) {
            return null;
        }
        ProcessHandle program = process.program();
        boolean isBlocked = !cpuProbe.isComputing(program);
        if (isBlocked && isWaitingForCompiler(program, childWaiter)) {
            return null;
        }

        boolean wasSentMessage = !lastMessage.isEmpty();
        boolean mayBeInStartScript = !isBlocked && !output.hasPrintedLine();
        if (mayBeInStartScript) {
            Optional<String> scriptWork = process.describeStartScript(wasSentMessage);
            if (scriptWork.isPresent()) {
                boolean isOfScript = true;
                return new Activity(scriptWork.get(), isBlocked, cpuProbe.processorTime(program), isOfScript);
            }
        }
        String work = wasSentMessage ? "while it handles " + Printable.brief(lastMessage) : "before its first message";
        return new Activity(work, isBlocked, cpuProbe.processorTime(program));
    }

    /** Whether a child is computing while the node starts, as when {@code make run} compiles the program first. */
    private boolean isWaitingForCompiler(ProcessHandle program, ChildProcessWaiter childWaiter) {
        return childWaiter.mayBeCompiling() && program.descendants().anyMatch(cpuProbe::isComputing);
    }
}
