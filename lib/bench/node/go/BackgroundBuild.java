package bench.node.go;

import module java.base;
import bench.base.io.AtomicFile;
import bench.base.os.Children;
import bench.program.go.GoCommand;

/**
 * A {@code go} command that runs at low priority and outlives the bench, to fill Go's build cache for a later command.
 *
 * @param folder keeps the ID of its process, and its errors if it has failed
 */
record BackgroundBuild(Path folder) {

    /** Its arguments are the folder and the command. A shell that is killed with the command records no failure. */
    private static final String SCRIPT =
            """
            folder=$1
            shift
            command -v nice && set -- nice -n 19 "$@"
            if "$@" 2>"$folder/log"; then rm -f "$folder/failure"; else mv "$folder/log" "$folder/failure"; fi
            """;

    /** Starts the command, unless an earlier one is still running. */
    void start(GoCommand go, List<String> arguments) throws IOException {
        Path running = Files.createDirectories(folder).resolve("process");
        if (Files.exists(running) && isAlive(Files.readString(running))) {
            return;
        }
        List<String> command = new ArrayList<>(List.of("/bin/sh", "-c", SCRIPT, "sh", folder.toString()));
        command.addAll(go.words(arguments));
        Process process = Children.startDetached(go.process(command));
        AtomicFile.write(running, identity(process.toHandle()));
    }

    /** The first error of the last command that has ended; empty if it succeeded. */
    Optional<String> failure() throws IOException {
        try {
            return Optional.of(
                    new GoCommand.Result(false, "", Files.readString(folder.resolve("failure"))).firstError());
        } catch (NoSuchFileException e) {
            return Optional.empty();
        }
    }

    private static boolean isAlive(String identity) {
        return ProcessHandle.of(Long.parseLong(identity.split(" ")[0]))
                .map(BackgroundBuild::identity)
                .filter(identity::equals)
                .isPresent();
    }

    /** Process IDs are reused, so this includes the start time. */
    private static String identity(ProcessHandle process) {
        return process.pid() + " " + process.info().startInstant().map(Instant::toString).orElse("");
    }
}
