package bench.report.html;

import module java.base;
import bench.base.os.Platform;
import bench.base.shell.ShellQuoting;
import bench.check.Status;
import bench.history.format.Keyword;
import bench.program.ShellWords;
import bench.run.result.Judge;
import bench.run.storage.Store.StoredCommand;
import bench.scenario.SeedText;

/**
 * The commands that a report offers. They work in the folder where the run was started, and the page may be shown to
 * others: so a file in that folder loses its path, and {@code ~} stands for the user's home.
 */
final class SuggestedCommands {

    private static final Path HOME = Path.of(System.getProperty("user.home"));

    /** A file name that can be taken neither for an option nor for anything else. */
    private static final Pattern CLEAR = Pattern.compile("\\w.*", Pattern.DOTALL);

    private final Report run;
    private final StoredCommand test;
    private final String here;

    /** Whether {@code maelstrom why} has already answered. */
    private final boolean isExplained;

    private SuggestedCommands(Path folder, Report run, StoredCommand test) {
        this.run = run;
        this.test = test;
        this.isExplained = Files.exists(folder.resolve("why.json"));
        Path store = folder.toAbsolutePath().normalize().resolve("../..").normalize();
        this.here = Objects.requireNonNullElse(store.getParent(), store) + File.separator;
    }

    /** What to do after a run in this folder, each with its command; nothing if it is not known what was run. */
    static List<Map<Keyword, Object>> after(Path folder, Report run) {
        return run.command().map(test -> new SuggestedCommands(folder, run, test).all()).orElse(List.of());
    }

    private List<Map<Keyword, Object>> all() {
        String options = SeedText.shorten(options());
        List<Map<Keyword, Object>> steps = new ArrayList<>();
        if (run.ending() != Status.VALID) {
            steps.add(step("A hint for this level", "maelstrom hint"));
        }
        boolean isSim = test.engine().equals("sim");
        if (run.ending() == Status.INVALID && isSim && !Judge.exceedsOnlyLimits(run.results()) && !isExplained) {
            steps.add(step("Find the step that caused it", "maelstrom why " + options));
        }
        steps.add(
                step(
                        isSim ? "The same run again" : "The same test again",
                        "maelstrom test --engine " + test.engine() + " " + options));
        return steps;
    }

    private static Map<Keyword, Object> step(String words, String command) {
        return Keyword.map("words", words, "command", command);
    }

    /** All that follows {@code test}. Behind the dashes stand the nodes' own words; they start in another folder. */
    private String options() {
        List<String> words = test.command().subList(1, test.command().size());
        if (Platform.IS_WINDOWS) { // its shells share no way to write ~ and $PWD
            return ShellWords.join(words.stream().map(word -> word.replace(here, "")).toList());
        }
        int dashes = words.contains("--") ? words.indexOf("--") : words.size();
        return Stream.concat(
                        words.subList(0, dashes).stream().map(this::typedHere),
                        words.subList(dashes, words.size()).stream()
                                .map(word ->
                                        word.startsWith(here)
                                                ? "\"$PWD\"/" + ShellQuoting.word(word.substring(here.length()))
                                                : atHome(word)))
                .collect(Collectors.joining(" "));
    }

    /**
     * A path, or a command with paths in it, as somebody types it in the folder of the run. In a command, a bare name
     * can mean something else: {@code go run app} looks in Go's standard library.
     */
    private String typedHere(String word) {
        if (word.startsWith(here)) {
            String name = word.substring(here.length()).replace(" " + here, " ./");
            return ShellQuoting.word(CLEAR.matcher(name).matches() ? name : "./" + name);
        }
        return atHome(word.replace(" " + here, " ./"));
    }

    private static String atHome(String word) {
        String home = HOME + "/";
        return word.startsWith(home)
                ? "~/" + ShellQuoting.word(word.substring(home.length()))
                : ShellQuoting.word(word.replace(" " + home, " ~/"));
    }
}
