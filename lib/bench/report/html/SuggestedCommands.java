package bench.report.html;

import module java.base;
import bench.base.os.Platform;
import bench.base.os.UserShell;
import bench.check.Status;
import bench.history.format.Keyword;
import bench.program.ShellWords;
import bench.report.RunSummary;
import bench.report.StoredRun;
import bench.report.explain.ExplanationFile;
import bench.run.result.Judge;
import bench.run.storage.Store.StoredCommand;
import bench.scenario.SeedText;

/**
 * Makes the commands that the web page of a run suggests as next steps, such as the one that repeats the run.
 *
 * <p>A stored command has absolute paths, but the page may be shown to others. So paths are made relative to the
 * <em>project folder</em>, in which the run was started and the commands are to be typed. Elsewhere, {@code ~} stands
 * for the user's home.
 */
final class SuggestedCommands {

    private static final String HOME_PREFIX = Path.of(System.getProperty("user.home")) + "/";

    /** Matches a relative path that needs no {@code ./}, because it cannot be taken for an option or anything else. */
    private static final Pattern UNAMBIGUOUS_PATH = Pattern.compile("\\w.*", Pattern.DOTALL);

    private final Path runFolder;
    private final Headline headline;
    private final StoredCommand stored;

    /** The absolute path of the project folder, with a separator at its end. */
    private final String projectPrefix;

    /** Whether {@code maelstrom why} has already been run on this run. */
    private final boolean hasAnswerOfWhy;

    private SuggestedCommands(Path runFolder, Headline headline, StoredCommand stored) {
        this.runFolder = runFolder;
        this.headline = headline;
        this.stored = stored;
        this.hasAnswerOfWhy = Files.exists(runFolder.resolve(ExplanationFile.WHY_FILE));

        // A run's folder is PROJECT/store/WORKLOAD/TIME.
        Path store = runFolder.toAbsolutePath().normalize().resolve("../..").normalize();
        this.projectPrefix = Objects.requireNonNullElse(store.getParent(), store) + File.separator;
    }

    /** Returns the next steps after a run, each with a description and a command; none if its command is unknown. */
    static List<Map<Keyword, Object>> after(Path runFolder, Headline headline) {
        if (headline.command().isEmpty()) {
            return List.of();
        }
        return new SuggestedCommands(runFolder, headline, headline.command().get()).steps();
    }

    private List<Map<Keyword, Object>> steps() {
        String arguments = SeedText.shorten(arguments());
        boolean isSimulated = stored.engine().equals("sim");
        boolean canAskWhy =
                isSimulated && headline.ending() == Status.INVALID && !Judge.exceedsOnlyLimits(headline.results());

        List<Map<Keyword, Object>> steps = new ArrayList<>();
        if (headline.ending() != Status.VALID) {
            steps.add(hint());
        }
        if (canAskWhy && !hasAnswerOfWhy) {
            steps.add(step("Find the step that caused it", "maelstrom why " + arguments));
        }

        steps.add(
                step(describeRepetition(isSimulated), "maelstrom test --engine " + stored.engine() + " " + arguments));
        return steps;
    }

    /** Names the run's level if it has one, because the user may have tried another level since. */
    private Map<Keyword, Object> hint() {
        Optional<String> level = new RunSummary(new StoredRun(runFolder)).attemptedLevel();
        if (level.isEmpty()) {
            return step("A hint for your last test", "maelstrom hint");
        }
        return step("A hint for this level", "maelstrom hint " + UserShell.POSIX.quote(level.get()));
    }

    /** Says what the stored command does. Only the simulator can repeat a run, and {@code test} never stops one. */
    private String describeRepetition(boolean isSimulated) {
        if (headline.limitStop().isPresent()) {
            return "The whole run, without the stop";
        }
        return isSimulated ? "The same run again" : "The same test again";
    }

    private static Map<Keyword, Object> step(String description, String command) {
        return Keyword.map("words", description, "command", command);
    }

    /** Returns all that follows {@code test} in the stored command, quoted for a shell, and with shortened paths. */
    private String arguments() {
        List<String> arguments = stored.command().subList(1, stored.command().size());
        if (Platform.IS_WINDOWS) { // its shells share no way to write ~ and $PWD
            return ShellWords.join(arguments.stream().map(argument -> argument.replace(projectPrefix, "")).toList());
        }
        int dashes = arguments.contains("--") ? arguments.indexOf("--") : arguments.size();
        Stream<String> forBench = arguments.subList(0, dashes).stream().map(this::quoteBenchArgument);
        Stream<String> forNodes = arguments.subList(dashes, arguments.size()).stream().map(this::quoteNodeArgument);
        return Stream.concat(forBench, forNodes).collect(Collectors.joining(" "));
    }

    /**
     * Quotes an argument before {@code --}, which may be a path, or a command with paths in it.
     *
     * <p>A path inside a command always gets {@code ./}, because a bare name can mean something else there:
     * {@code go run app} looks in Go's standard library.
     */
    private String quoteBenchArgument(String argument) {
        if (!argument.startsWith(projectPrefix)) {
            return quoteRelativeToHome(shortenInnerPaths(argument));
        }
        String relative = shortenInnerPaths(argument.substring(projectPrefix.length()));
        return UserShell.POSIX.quote(UNAMBIGUOUS_PATH.matcher(relative).matches() ? relative : "./" + relative);
    }

    private String shortenInnerPaths(String command) {
        return command.replace(" " + projectPrefix, " ./");
    }

    /** Quotes an argument after {@code --}. Nodes start in another folder, so a path must expand to an absolute one. */
    private String quoteNodeArgument(String argument) {
        if (argument.startsWith(projectPrefix)) {
            return "\"$PWD\"/" + UserShell.POSIX.quote(argument.substring(projectPrefix.length()));
        }
        return quoteRelativeToHome(argument);
    }

    /** Quotes an argument with {@code ~} for the user's home. A leading tilde stays unquoted, so that it expands. */
    private static String quoteRelativeToHome(String argument) {
        if (argument.startsWith(HOME_PREFIX)) {
            return "~/" + UserShell.POSIX.quote(argument.substring(HOME_PREFIX.length()));
        }
        return UserShell.POSIX.quote(argument.replace(" " + HOME_PREFIX, " ~/"));
    }
}
