package bench.engine;

import bench.finding.NodeError;
import bench.node.NodeFailure;

/**
 * What a Java program does only in the bench's JVM, or only as a process. Its test must then use processes.
 *
 * @param symptom       continues a sentence that begins with "a node", without its full stop
 * @param isOfProcess   whether the process has the symptom, and not the node in the bench's JVM
 * @param needsRealTime whether a simulated process differs from a real one, too
 */
public record ProcessDifference(String symptom, boolean isOfProcess, boolean needsRealTime) {

    String describe() {
        return (isOfProcess ? "As a process, but not in-process" : "In-process, but not as a process")
                + ", a node "
                + symptom;
    }

    /** What ends a test that needs real time for this, and must stay on the simulator. */
    public NodeFailure asFailure() {
        return new NodeFailure(
                NodeFailure.Kind.NOT_SIMULATABLE,
                "n0",
                NodeError.Type.DIFFERS_AS_PROCESS.with(
                        isOfProcess ? symptom : "works there, but in-process it " + symptom));
    }
}
