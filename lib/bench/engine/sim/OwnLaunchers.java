package bench.engine.sim;

import module java.base;
import bench.base.Context;
import bench.base.io.FileTree;
import bench.node.LaunchSpec;
import bench.program.discover.WatchedFiles;

/**
 * Finds out whether code of the user's runs before a node starts, such as a shell script that starts the node.
 *
 * <p>The simulator starts nodes thousands of times, so it skips a launcher if it can. An installed tool, such as
 * {@code cargo run} or {@code poetry run}, can be skipped. The user's own launcher may prepare something for each
 * node, so it must run each time.
 */
record OwnLaunchers(Context context) {

    /**
     * Whether a launcher of the user's runs between the command and the node.
     *
     * @param node      the process that answers the messages
     * @param command   what the user has typed
     * @param launchers the programs that have replaced themselves with exec on the way from the command to the node
     */
    boolean runBeforeNode(LaunchSpec node, LaunchSpec command, List<LaunchSpec> launchers) {
        List<Path> userFiles = userFilesIn(command);
        boolean isShellCommand = LaunchSpec.isShell(command.commandLine().getFirst()); // "sh start" needs no shebang
        if (userFiles.stream().anyMatch(file -> isShellCommand || ShellScripts.hasShebang(file))) {
            return true;
        }
        return launchers.stream().anyMatch(launcher -> mayRunUserCode(launcher, node, userFiles));
    }

    /** Returns the files that a command names, except for those of installed tools. */
    private List<Path> userFilesIn(LaunchSpec command) {
        return command.commandLine().stream()
                .map(command.folder()::resolve)
                .filter(Files::isRegularFile)
                .filter(file -> !WatchedFiles.isInstalled(file, context))
                .toList();
    }

    private static boolean mayRunUserCode(LaunchSpec launcher, LaunchSpec node, List<Path> userFiles) {
        Optional<Path> script = scriptOf(launcher);
        if (script.isEmpty() && launcher.program().equals(node.program())) {
            return true; // as in "python3 -m start": the node's interpreter has run code, and we cannot tell whose
        }
        if (isAmong(launcher.program(), userFiles)) {
            return true;
        }
        return script.isPresent() && isAmong(script.get(), userFiles);
    }

    /** Returns the file that the first argument after the options names, as in {@code python3 -u start.py}. */
    private static Optional<Path> scriptOf(LaunchSpec launcher) {
        Optional<String> argument =
                launcher.commandLine().stream().skip(1).filter(word -> !word.startsWith("-")).findFirst();
        return argument.map(launcher.folder()::resolve).filter(Files::isRegularFile);
    }

    private static boolean isAmong(Path executed, List<Path> files) {
        return files.stream().anyMatch(file -> FileTree.isSameFile(file, executed));
    }
}
