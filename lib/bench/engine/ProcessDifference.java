package bench.engine;

import bench.finding.NodeError;
import bench.node.NodeFailure;

/**
 * A problem that a Java program has either only in-process or only as a separate process. Upstream Maelstrom runs
 * processes, so an in-process verdict on such a program would mislead, and its test must use processes.
 *
 * <p>For example, a script reads a file from the user's folder. That works in-process, but fails in a process, which
 * starts in the temporary folder.
 *
 * @param symptom       continues a sentence that begins with "a node", without its full stop
 * @param isOfProcess   true if only the process has the symptom, false if only the in-process node has it
 * @param needsRealTime whether a process in virtual time also differs from a process in real time
 */
public record ProcessDifference(String symptom, boolean isOfProcess, boolean needsRealTime) {

    /** Returns a sentence for the user, without its full stop. */
    String describe() {
        String where = isOfProcess ? "As a process, but not in-process" : "In-process, but not as a process";
        return where + ", a node " + symptom;
    }

    /** Returns the failure that ends a test which must stay simulated, although only real time avoids the problem. */
    public NodeFailure asFailure() {
        String asProcess = isOfProcess ? symptom : "works there, but in-process it " + symptom;
        NodeError error = NodeError.Type.DIFFERS_AS_PROCESS.with(asProcess);
        return new NodeFailure(NodeFailure.Kind.NOT_SIMULATABLE, "n0", error);
    }
}
