package bench.engine.sim;

import module java.base;
import bench.base.Context;
import bench.base.io.FileTree;
import bench.node.LaunchSpec;
import bench.program.discover.WatchedFiles;

/**
 * Tells the user's own launchers of a node from installed tools, such as {@code cargo run} or {@code poetry run}. A
 * tool can be skipped. The user's code may prepare something for each node, so it must run each time.
 */
record OwnLaunchers(Context context) {

    /** @param replaced the programs that have called exec on the way from the command to the node */
    boolean precede(LaunchSpec node, LaunchSpec command, List<LaunchSpec> replaced) {
        List<Path> own =
                command.words().stream()
                        .map(command.folder()::resolve)
                        .filter(Files::isRegularFile)
                        .filter(file -> !WatchedFiles.isInstalled(file, context))
                        .toList();
        boolean isForShell = LaunchSpec.isShell(command.words().getFirst()); // then a script needs no #!
        return own.stream().anyMatch(file -> isForShell || ShellScripts.hasShebang(file))
                || replaced.stream().anyMatch(launcher -> runsOwnCode(launcher, node, own));
    }

    private static boolean runsOwnCode(LaunchSpec launcher, LaunchSpec node, List<Path> own) {
        Optional<Path> script =
                launcher.words().stream()
                        .skip(1)
                        .filter(word -> !word.startsWith("-"))
                        .findFirst()
                        .map(launcher.folder()::resolve)
                        .filter(Files::isRegularFile);
        if (script.isEmpty() && launcher.program().equals(node.program())) {
            return true; // as in python3 -m start: the node's interpreter may have run anybody's code
        }
        return Stream.concat(Stream.of(launcher.program()), script.stream())
                .anyMatch(executed -> own.stream().anyMatch(file -> FileTree.isSameFile(file, executed)));
    }
}
