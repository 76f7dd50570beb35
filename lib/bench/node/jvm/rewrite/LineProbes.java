package bench.node.jvm.rewrite;

import bench.finding.Frame;
import bench.node.stack.LineListener;

/**
 * The methods through which rewritten code reports the source lines that it executes, for the trace of a failure. Each
 * forwards to the {@link LineListener} of the current {@link Machine}. {@code LineProbeInserter} inserts the calls.
 */
public final class LineProbes {

    private LineProbes() {}

    /** Called at the start of each line. */
    public static void executes(String file, int line) {
        Machine.current().lines().executes(new Frame(file, line));
    }

    /** Called before a conditional jump or a switch, except in the head of a loop. */
    public static void branches(String file, int line) {
        Machine.current().lines().branches(new Frame(file, line));
    }

    /** Called after an instruction that may have changed the node's state. */
    public static void acted(String file, int line) {
        Machine.current().lines().acted(new Frame(file, line));
    }

    /** Called at the start of a {@code catch} block. */
    public static void caught(Throwable exception) {
        Machine.current().lines().caught(exception);
    }
}
