package bench.cli.course;

import static bench.base.UsageException.require;

import module java.base;
import bench.base.os.Capability;
import bench.base.os.Platform;
import bench.base.os.UserShell;
import bench.cli.Subcommand;
import bench.run.storage.Store;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code maelstrom init}: creates the folder in which a participant of a workshop solves the levels. */
@Command(
        name = "init",
        description = {
            "Creates a workshop folder with a starter for each challenge.",
            "It needs no network. In an existing folder it adds the missing files, and overwrites none."
        })
public final class InitCommand extends Subcommand {

    /** The languages that have starters, each named by its file extension. */
    private static final List<String> LANGUAGES = List.of("java", "go", "py", "js");

    /** The languages whose nodes this system can test. Picocli lists them in the help and in shell completion. */
    static final class Offered extends ArrayList<String> {
        Offered() {
            super(Capability.OTHER_LANGUAGES.isAvailable() ? LANGUAGES : List.of("java"));
        }
    }

    @Parameters(paramLabel = "DIR", description = "The folder to create.")
    private Path folder;

    @Option(
            names = "--language",
            paramLabel = "NAME",
            completionCandidates = Offered.class,
            description = "The language of the starters: ${COMPLETION-CANDIDATES}. Default: java.")
    private String language = "java";

    @Override
    public Integer call() throws IOException {
        checkLanguage();
        checkFolder();

        int keptFiles;
        try {
            keptFiles = new WorkshopFolder(context(), folder, language).writeMissingFiles();
        } catch (IOException e) {
            throw new IOException(context().shown(folder) + " cannot be written: " + Store.reason(e), e);
        }

        printHowToBegin(keptFiles);
        return ExitCode.OK;
    }

    private void checkLanguage() {
        String option = "--language " + language;
        require(LANGUAGES.contains(language), option + ": there are starters in " + String.join(", ", new Offered()));
        if (!language.equals("java")) {
            require(Capability.OTHER_LANGUAGES, option);
        }
    }

    /** Refuses a path that is a file, or that is this project's own folder. */
    private void checkFolder() throws IOException {
        if (!Files.exists(folder)) {
            return;
        }
        require(Files.isDirectory(folder), context().shown(folder) + " is a file, not a folder");
        require(
                !Files.isSameFile(folder, context().home()),
                "That folder holds the solutions. Name a new one, as in: maelstrom init ~/glomers");
    }

    private void printHowToBegin(int keptFiles) throws IOException {
        PrintStream out = context().out();
        if (keptFiles > 0) {
            out.println("Files that already existed, and were left as they are: " + keptFiles);
        }
        out.println("The workshop folder is ready. Open it in your editor, and begin with:\n");
        if (!Files.isSameFile(folder, context().absoluteFolder())) {
            out.println("  " + UserShell.CURRENT.cdCommand(folder.toString()));
        }
        out.println("  " + UserShell.CURRENT.quoteProgram(benchCommand()) + " watch");
    }

    /**
     * Returns the command that starts this bench from any folder. That is the launcher's full path if the PATH has no
     * {@code maelstrom}, or has another one, such as upstream Maelstrom.
     */
    private String benchCommand() throws IOException {
        Path launcher = Platform.launcher(context().home().toRealPath(), "maelstrom");
        Optional<Path> onPath = context().onPath("maelstrom");
        boolean isLauncherOnPath = onPath.isPresent() && Files.isSameFile(onPath.get(), launcher);
        return isLauncherOnPath ? "maelstrom" : launcher.toString();
    }
}
