package bench.node.preload;

import module java.base;
import bench.base.os.CpuActivityProbe;
import bench.node.LaunchSpec;
import bench.node.NodeFailure;
import bench.node.SimulationAbortedException;

/**
 * Aborts a simulation in which a program reads a node's messages in real time, where the simulator cannot control it.
 *
 * <p>There are two kinds of such readers. One has loaded the shim (the preloaded library for virtual time), but stays
 * in real time, like a helper that the node starts. It reports itself before it reads. The other has no shim, like a
 * statically linked program, so it must be searched for in {@code /proc}.
 *
 * @param process the process that the bench has started, which may be a shell script
 */
record RealTimeReaderGuard(String nodeId, Path shim, Process process) {

    /** The state in {@code /proc/PID/stat} of a process that waits for an event. */
    private static final char SLEEPING = 'S';

    /**
     * Aborts the simulation because a process in real time has reported that it reads the node's messages. Returns
     * normally only if that process has exited since.
     */
    void rejectReportedReader(long pid) {
        if (pid == process.pid()) {
            throw new SimulationAbortedException(
                    nodeId, "is a shell that reads its messages, and its child processes run in real time");
        }
        abortUnlessExited(pid, "starts another program that reads its messages");
    }

    /**
     * Aborts the simulation if a program that has not loaded the shim has the node's stdin. Such a program is linked
     * statically, or was started with an environment of its own. It runs in the started process after an exec, or in a
     * descendant of that process.
     */
    void checkForReaderWithoutShim() throws IOException {
        String nodeStdin = ProcessPipes.stdinName(process.pid());
        List<ProcessHandle> family = Stream.concat(Stream.of(process.toHandle()), process.descendants()).toList();
        for (ProcessHandle member : family) {
            if (waitsWithoutShim(member.pid()) && ProcessPipes.stdinName(member.pid()).equals(nodeStdin)) {
                abortUnlessExited(member.pid(), "reads its messages outside of virtual time");
            }
        }
    }

    /**
     * Aborts the simulation because of a process that reads the node's messages, unless that process has just exited.
     * The exception says how to start the reader, so that the bench can try to simulate it directly.
     */
    private void abortUnlessExited(long readerPid, String reason) {
        LaunchSpec reader;
        try {
            reader = LaunchSpec.of(readerPid);
        } catch (IOException e) {
            boolean hasExited = e instanceof NoSuchFileException || ProcessHandle.of(readerPid).isEmpty();
            if (hasExited) {
                return;
            }
            throw new SimulationAbortedException(nodeId, reason); // the bench may not inspect the reader
        }
        NodeFailure failure = NodeFailure.notSimulatable(nodeId, reason);
        throw new SimulationAbortedException(failure.withReader(Optional.of(reader)));
    }

    /** Whether a process sleeps without having loaded the shim. A running process may still be about to load it. */
    private boolean waitsWithoutShim(long pid) {
        Path procFolder = Path.of("/proc/" + pid);
        try {
            // The libraries are checked twice, because the process may wake up and call exec between two checks.
            return lacksShim(procFolder) && CpuActivityProbe.hasState(procFolder, SLEEPING) && lacksShim(procFolder);
        } catch (IOException e) {
            return false; // the process has exited
        }
    }

    private boolean lacksShim(Path procFolder) throws IOException {
        return !Files.readString(procFolder.resolve("maps")).contains(shim.getFileName().toString());
    }
}
