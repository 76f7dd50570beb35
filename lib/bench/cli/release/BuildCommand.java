package bench.cli.release;

import static bench.base.UsageException.require;

import module java.base;
import bench.cli.Subcommand;
import bench.program.java.Snapshot;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * {@code maelstrom build}: turns a script into an executable, because upstream Maelstrom's {@code --bin} takes nothing
 * else.
 *
 * <p>The executable works only on this machine. To give a script to somebody who has no JBang, use {@code jbang export
 * portable SCRIPT}, which makes a jar with its libraries beside it.
 */
@Command(
        name = "build",
        customSynopsis = "maelstrom build SCRIPT [-o FILE] [-- ARGUMENT...]",
        description = {
            "Turns a JBang script into a fast executable for upstream Maelstrom's --bin.",
            "The file works in any folder of this machine. After you edit the script or update the JDK, build it "
                    + "again."
        })
public final class BuildCommand extends Subcommand {

    private static final String EXTENSION = ".java";

    @Parameters(index = "0", paramLabel = "SCRIPT", description = "A script such as broadcast.java.")
    private Path script;

    @Parameters(index = "1..*", paramLabel = "ARGUMENT", description = "Arguments that every node gets.")
    private List<String> arguments = new ArrayList<>();

    @Option(
            names = {"-o", "--output"},
            paramLabel = "FILE",
            defaultValue = ".",
            description =
                    "The file to write, or a folder for it. Default: the script's name without .java, "
                            + "in the current folder.")
    private Path output;

    @Override
    public Integer call() throws IOException {
        checkArguments();
        Path executable = Files.isDirectory(output) ? output.resolve(defaultName()) : output;
        checkOutput(executable);

        new Snapshot(context()).write(cli.engines.builder().build(script), arguments, executable);
        context().out().println("Wrote " + shown(executable));
        return ExitCode.OK;
    }

    private void checkArguments() {
        requireThat(script.toString().endsWith(EXTENSION), script, "only a .java script can be built");
        requireThat(Files.isRegularFile(script) && Files.isReadable(script), script, "there is no such readable file");

        // Without --, a further argument is probably a second script, or an output file that lacks its -o.
        boolean hasSeparator = spec.commandLine().getParseResult().originalArgs().contains("--");
        require(
                arguments.isEmpty() || hasSeparator,
                "maelstrom build takes one script. Put -o before the file to write, and -- before a node's arguments");
    }

    /** Returns the script's name without its extension. */
    private String defaultName() {
        String name = script.getFileName().toString();
        return name.substring(0, name.length() - EXTENSION.length());
    }

    /** Refuses an output file that cannot be written, or that would replace one of the user's own files. */
    private void checkOutput(Path file) throws IOException {
        requireThat(!file.toString().endsWith(EXTENSION), file, "that is a name for a script; choose another with -o");

        boolean isEmpty = Files.isRegularFile(file) && Files.size(file) == 0; // as mktemp creates it
        boolean isSafeToWrite = !Files.exists(file) || isEmpty || Snapshot.isLauncher(file);
        requireThat(
                isSafeToWrite, file, "it exists, and maelstrom build did not write it; choose another name with -o");

        Path folder = file.toAbsolutePath().getParent();
        requireThat(Files.isDirectory(folder), file, "its folder does not exist");
        requireThat(Files.isWritable(folder), file, "you may not write to its folder");
    }

    /** Refuses the command with a complaint about a file, unless the condition holds. */
    private void requireThat(boolean condition, Path file, String complaint) {
        require(condition, shown(file) + ": " + complaint);
    }

    private Path shown(Path file) {
        return context().shown(file.toAbsolutePath().normalize());
    }
}
