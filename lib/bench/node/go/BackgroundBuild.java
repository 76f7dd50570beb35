package bench.node.go;

import module java.base;
import bench.base.io.AtomicFile;
import bench.base.os.Children;
import bench.program.go.GoCommand;

/**
 * Runs a slow {@code go} command in the background, to fill Go's build cache for a later test. The command has low
 * priority and outlives the bench, so its state is kept in files, where a later bench can find it.
 *
 * @param folder holds the file {@code process}, which identifies the last command's process, and the file
 *               {@code failure}, which has the errors of the last command if that failed
 */
record BackgroundBuild(Path folder) {

    /**
     * A shell script that runs a command, and then creates or removes the file {@code failure}. Its arguments are the
     * folder and the command. If the shell is killed together with the command, it records no failure.
     */
    private static final String SCRIPT =
            """
            folder=$1
            shift
            command -v nice && set -- nice -n 19 "$@"
            if "$@" 2>"$folder/log"; then rm -f "$folder/failure"; else mv "$folder/log" "$folder/failure"; fi
            """;

    /** Starts {@code go} with these arguments, unless an earlier command is still running. */
    void start(GoCommand go, List<String> arguments) throws IOException {
        Files.createDirectories(folder);
        Path processFile = folder.resolve("process");
        if (Files.exists(processFile) && isAlive(Files.readString(processFile))) {
            return;
        }

        String scriptName = "sh"; // the shell takes the first argument after the script as $0
        List<String> command = new ArrayList<>(List.of("/bin/sh", "-c", SCRIPT, scriptName, folder.toString()));
        command.addAll(go.commandLine(arguments));
        Process process = Children.startDetached(go.processBuilder(command));
        AtomicFile.write(processFile, identityOf(process.toHandle()));
    }

    /** Returns the first error of the last command that has ended; empty if that succeeded, or none has ended. */
    Optional<String> readLastError() throws IOException {
        try {
            return Optional.of(GoCommand.firstErrorIn(Files.readString(folder.resolve("failure"))));
        } catch (NoSuchFileException e) {
            return Optional.empty();
        }
    }

    /** Whether the process with this identity still runs. The identity comes from {@link #identityOf}. */
    private static boolean isAlive(String identity) {
        long pid = Long.parseLong(identity.split(" ")[0]);
        Optional<ProcessHandle> process = ProcessHandle.of(pid);
        return process.isPresent() && identityOf(process.get()).equals(identity);
    }

    /** Returns the ID and the start time of a process. The ID alone would not do, because IDs are reused. */
    private static String identityOf(ProcessHandle process) {
        String startTime = process.info().startInstant().map(Instant::toString).orElse("");
        return process.pid() + " " + startTime;
    }
}
