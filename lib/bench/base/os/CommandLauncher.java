package bench.base.os;

import module java.base;

/**
 * Starts the further instances of the bench to which a command delegates its work, such as the workers that run the
 * tests of {@code --seeds}.
 */
public interface CommandLauncher {

    /** Starts each instance as a process, so that a node that exits its JVM or never returns cannot harm the others. */
    CommandLauncher PROCESSES = Children::startWorker;

    Process start(ProcessBuilder command) throws IOException;
}
