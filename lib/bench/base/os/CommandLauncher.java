package bench.base.os;

import module java.base;

/** Starts the commands that one command delegates its work to, such as the workers of {@code --seeds}. */
public interface CommandLauncher {

    /** Each command is a process, so a node that ends its JVM or never returns does no harm to the others. */
    CommandLauncher PROCESSES = Children::startWorker;

    Process start(ProcessBuilder command) throws IOException;
}
