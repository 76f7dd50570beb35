package bench.run;

import module java.base;
import bench.net.Node;
import bench.net.StdoutLine;

/**
 * Keeps a debugger's own output from being taken for a node's invalid message. For example, a JVM that waits for a
 * debugger prints "Listening for transport dt_socket" on stdout.
 */
final class DebuggerOutput {

    private DebuggerOutput() {}

    /** Returns a launcher whose nodes pass such lines to {@code log}, with the node's name. */
    static Node.Launcher divertToLog(Node.Launcher launcher, BiConsumer<String, String> log) {
        return (node, output) -> {
            Node.Output filtered =
                    line -> {
                        if (isDebuggerOutput(line)) {
                            log.accept(node, line.text());
                        } else {
                            output.hear(line);
                        }
                    };
            return launcher.launch(node, filtered);
        };
    }

    /** Whether a line of stdout is not a valid message, and does not begin like JSON either. */
    private static boolean isDebuggerOutput(StdoutLine line) {
        return line.mistake() != null && !line.text().startsWith("{");
    }
}
