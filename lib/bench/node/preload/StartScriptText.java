package bench.node.preload;

import module java.base;
import bench.base.text.Printable;
import bench.node.LaunchSpec;

/** Tells the user what a node's start script is busy with, while the node has not read its first message. */
final class StartScriptText {

    /** Matches the folders of an absolute path in a command, such as {@code /usr/bin/} in {@code /usr/bin/make}. */
    private static final String FOLDER_PREFIX = "(?<!\\S)/\\S*/";

    private StartScriptText() {}

    /**
     * Returns a phrase such as "run.sh waits for make build", or "run.sh is still computing".
     *
     * @param shell   how the shell that runs the script was started
     * @param current how the program that runs now was started, which may be that shell; empty if this is not known
     */
    static String describe(LaunchSpec shell, Optional<LaunchSpec> current) {
        String script = abbreviate(shell.commandLine().subList(1, shell.commandLine().size()));
        if (current.isPresent() && !current.get().equals(shell)) {
            return script + " waits for " + abbreviate(current.get().commandLine());
        }
        return script + " is still computing";
    }

    /** Shortens a command, and leaves out the folders of its absolute paths. */
    private static String abbreviate(List<String> command) {
        return Printable.brief(String.join(" ", command).replaceAll(FOLDER_PREFIX, ""));
    }
}
