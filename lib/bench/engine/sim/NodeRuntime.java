package bench.engine.sim;

import module java.base;
import bench.node.LaunchSpec;
import bench.node.NodeFailure;
import bench.node.threads.ThreadedProgram;
import bench.program.Program;
import bench.program.java.Build;

/** How the simulator runs the nodes of a program. */
public sealed interface NodeRuntime {

    /** Why a node did not answer in its trial run. Either the node or the simulator may be at fault. */
    default Optional<NodeFailure> silence() {
        return Optional.empty();
    }

    /**
     * A script on lib/Maelstrom.java whose nodes all run in the bench's JVM.
     *
     * @param whyNoProcesses present if the script needs a process for each node, and cannot have one
     */
    record SharedJvm(Build build, Optional<String> whyNoProcesses) implements NodeRuntime {}

    /**
     * An ordinary Java program whose nodes all run in the bench's JVM. Its threads can stall under stress.
     *
     * @param classesPerNode how many classes a node has loaded for itself in the trial
     */
    record ThreadedJvm(ThreadedProgram program, int classesPerNode, ProcessFallback fallback) implements NodeRuntime {}

    /** A Go program built with the patched runtime. Its goroutines can stall under stress. */
    record PatchedGo(Program.GoPackage source, LaunchSpec launch, Optional<NodeFailure> silence)
            implements NodeRuntime {}

    /**
     * A process in any language, which gets virtual time from a preloaded library.
     *
     * @param answering    the process that reads the messages, which the launch may start through a script
     * @param whyUnpatched present for a Go program: why it cannot use the patched runtime
     */
    record Preloaded(
            LaunchSpec launch,
            Path library,
            LaunchSpec answering,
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
