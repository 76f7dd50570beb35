package bench.engine.sim;

import module java.base;
import bench.node.LaunchSpec;
import bench.node.NodeFailure;
import bench.node.threads.ThreadedProgram;
import bench.program.Program;
import bench.program.java.Build;

/** How the simulator runs the nodes of a program: in-process, as separate processes, or not at all. */
public sealed interface NodeRuntime {

    /**
     * Returns why a node did not answer in the trial run that precedes the program's first test, or empty if it
     * answered. The cause may be in the node or in the simulator.
     */
    default Optional<NodeFailure> silence() {
        return Optional.empty();
    }

    /** Whether the program can be simulated, and its node has answered in the trial run. */
    default boolean answers() {
        return !(this instanceof Unsupported) && silence().isEmpty();
    }

    /**
     * A JBang script on the helper, lib/Maelstrom.java, whose nodes all run in-process.
     *
     * @param obstacles      what the script does that the helper's scheduler cannot simulate; usually nothing
     * @param whyNoProcesses present if the script needs a process for each node, but its processes cannot be simulated
     */
    record SharedJvm(Build build, List<String> obstacles, Optional<String> whyNoProcesses) implements NodeRuntime {}

    /**
     * A Java program with its own threads, whose nodes all run in-process. The simulator can stall those threads.
     *
     * @param classesPerNode how many classes a node loaded for itself in the trial run
     * @param reusesClasses  whether those could be reset for a later node
     * @param fallback       supplies processes for a run that reaches code which cannot be simulated in-process
     */
    record ThreadedJvm(ThreadedProgram program, int classesPerNode, boolean reusesClasses, ProcessFallback fallback)
            implements NodeRuntime {}

    /** A Go program whose runtime is patched to use virtual time. The simulator can stall its goroutines. */
    record PatchedGo(Program.GoPackage source, LaunchSpec launch, Optional<NodeFailure> silence)
            implements NodeRuntime {}

    /**
     * A process in any language, which gets virtual time from a preloaded library.
     *
     * @param launch       how the simulator starts a node
     * @param library      the shared library that replaces the clocks and other functions of libc
     * @param answeringProcess the process that reads the messages. It differs from the launch if a script starts it
     * @param whyUnpatched present only for a Go program: why it cannot use the patched runtime
     */
    record Preloaded(
            LaunchSpec launch,
            Path library,
            LaunchSpec answeringProcess,
            Optional<String> whyUnpatched,
            Optional<NodeFailure> silence)
            implements NodeRuntime {}

    /**
     * A program that cannot run in virtual time on this machine.
     *
     * @param reason continues a sentence that begins with the program's name
     */
    record Unsupported(String reason) implements NodeRuntime {}
}
