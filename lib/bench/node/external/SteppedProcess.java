package bench.node.external;

import module java.base;
import bench.finding.Frame;
import bench.node.LaunchSpec;

/**
 * A node's process that runs in virtual time, by taking turns with the simulator.
 *
 * <p>The process runs until all its threads wait. It then ends its turn with a {@link Question}, which says when it
 * wants to wake up, and blocks. The simulator reads the question with {@link #listen}. At the requested time, or
 * earlier if a message arrives, the simulator starts the next turn with an {@link #answer}, which tells the process the
 * new time.
 */
public interface SteppedProcess {

    /**
     * What a process reports at the end of a turn, when all its threads wait.
     *
     * @param untilNanos         when its first thread wants to wake up, by the node's clock
     * @param unreadBytes        how much of its stdin it has not read yet
     * @param hasChildren        whether it has started other processes, which run in real time
     * @param areChildrenRunning whether those are still running
     * @param mayHaveStdout      whether there may be new output on stdout, from the process or from a child
     * @param mayHaveStderr      whether there may be new output on stderr
     * @param wroteStdoutItself  whether the process itself is known to have written to stdout in this turn
     */
    record Question(
            long untilNanos,
            int unreadBytes,
            boolean hasChildren,
            boolean areChildrenRunning,
            boolean mayHaveStdout,
            boolean mayHaveStderr,
            boolean wroteStdoutItself) {

        /**
         * A placeholder until the process has asked its first question; compare it by identity. Nothing is known yet,
         * so it assumes that there are children, which a kill then looks for.
         */
        public static final Question UNASKED = new Question(0, 0, true, false, false, false, false);
    }

    /** Returns the stream for the node's messages. The process sees them after the next {@link #answer}. */
    OutputStream stdin();

    OutputPipe stdout();

    OutputPipe stderr();

    /**
     * Starts the next turn of the process, and returns without waiting for its end.
     *
     * @param nanos the current time by the node's clock
     * @param seed  the seed of the process's random numbers, which start again if it differs from the previous seed
     */
    void answer(long nanos, long seed);

    /** Blocks until the process ends its turn, and returns its question. Returns null if the process has exited. */
    Question listen() throws IOException, InterruptedException;

    /**
     * Checks that the node's stdin has not gone to a program that runs in real time, such as a statically linked one.
     *
     * @throws bench.node.SimulationAbortedException if there is such a program, and it is already waiting
     */
    default void checkForRealTimeReader() throws IOException {}

    /** Whether the program in virtual time writes its stdout to another program, as in {@code ./node | tee log}. */
    default boolean isInPipeline() {
        return false;
    }

    /**
     * Whether several threads read or write the node's messages. The simulator runs one thread at a time, and no race
     * detector watches them, so their data races would go unnoticed.
     */
    default boolean hasThreads() {
        return false;
    }

    /** Returns the exit status, once {@link #listen} has returned null. */
    int exitValue();

    /** Returns the process that runs in virtual time. It may be a child of the started process, such as a script. */
    ProcessHandle program();

    /**
     * Returns how to start {@link #program} directly, without any script around it. Empty if the process has exited or
     * cannot be inspected, or if this kind of process is always started directly.
     */
    default Optional<LaunchSpec> directLaunch() {
        return Optional.empty();
    }

    /** Returns the programs, other than shells, that ran in the process of {@link #program} until they called exec. */
    default List<LaunchSpec> replacedPrograms() {
        return List.of();
    }

    /**
     * Describes what the node's start script is doing, for example "run.sh waits for make node". Empty if there is no
     * running start script, or if a message has been read.
     *
     * @param wasSentMessage whether the simulator has sent the node a message yet
     */
    default Optional<String> describeStartScript(boolean wasSentMessage) {
        return Optional.empty();
    }

    /**
     * Stops a process that is stuck in its turn, to find out where. Called by another thread, which must then kill it.
     *
     * @return the frames in the user's source, innermost first; empty if they are unknown
     */
    default List<Frame> interrupt() throws InterruptedException {
        return List.of();
    }

    /**
     * Kills the process and all that it has started.
     *
     * @param hasNoChildren whether the process is known to have no children, which saves the slow search for them
     */
    void kill(boolean hasNoChildren);
}
