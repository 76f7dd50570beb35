package bench.node.external;

import module java.base;
import bench.finding.Frame;
import bench.node.LaunchSpec;

/** A process that lives in the simulation's time. Whenever it waits, it asks what time it is, and until then waits. */
public interface SteppedProcess {

    /**
     * What a program says when all its threads wait: until when, in nanoseconds of its clock; how many bytes it has not
     * read on stdin; whether there are programs that it has started, and whether they run; whether there may be
     * something on stdout or stderr; and whether the program itself has written to stdout.
     */
    record Question(
            long untilNanos,
            int unread,
            boolean hasChildren,
            boolean childrenRun,
            boolean hasSpoken,
            boolean hasLogged,
            boolean speaksItself) {

        /** Before the program has waited for the first time, nothing is known. */
        public static final Question UNASKED = new Question(0, 0, true, false, false, false, false);
    }

    OutputStream stdin();

    OutputPipe stdout();

    OutputPipe stderr();

    /** Says what time it is, and lets the program go on. */
    void answer(long nanos, long seed);

    /** Waits until the program waits. Returns null if it has ended. */
    Question listen() throws IOException, InterruptedException;

    /**
     * Looks for a program that reads the messages and lives in real time.
     *
     * @throws SimulationAbortedException if there is one, and it waits already
     */
    default void findOutsider() throws IOException {}

    /** Whether the program that asks prints into another program, as in {@code ./node | tee log}. */
    default boolean isInPipeline() {
        return false;
    }

    /** Whether several threads handle its messages. They take turns here, and no race detector watches them. */
    default boolean hasThreads() {
        return false;
    }

    int exitValue();

    /** The process that asks, which may be a child of the one that was started. */
    ProcessHandle program();

    /** How to start the program that asks, if that is another than the one that was started. */
    default Optional<LaunchSpec> answering() {
        return Optional.empty();
    }

    /** The programs that ran in the process that asks, until they called exec. Shells are not among them. */
    default List<LaunchSpec> replaced() {
        return List.of();
    }

    /** The start script and what it is doing, if that still runs and no message has been read. */
    default Optional<String> scriptAtWork(boolean wasSentMessage) {
        return Optional.empty();
    }

    /** See {@link bench.node.SimulatedNode#interrupt}. */
    default List<Frame> interrupt() throws InterruptedException {
        return List.of();
    }

    /** @param isAlone whether it surely has started no other program: then this is much faster */
    void kill(boolean isAlone);
}
