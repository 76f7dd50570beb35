import module java.base;
import bench.base.shell.Arguments;
import bench.scenario.SeedText;

/**
 * A line of {@code commands.txt}: variables, and then the arguments of {@code maelstrom}.
 *
 * @param isRefused whether the row stands for a pair of options that cannot be combined
 */
record TableRow(List<String> words, boolean isRefused) {

    static final Path FOLDER = Shell.home().resolve("tests/compatibility");

    private static final String REFUSED = "refused: ";

    static List<TableRow> all() throws IOException {
        return linesOf("commands.txt").stream().map(TableRow::parse).toList();
    }

    static List<TableRow> allCommands() throws IOException {
        return all().stream().flatMap(row -> row.commands().stream()).toList();
    }

    /** The lines of a file in this folder, without comments and empty lines. */
    static List<String> linesOf(String file) throws IOException {
        return Files.readAllLines(FOLDER.resolve(file)).stream()
                .filter(line -> !line.isBlank() && !line.startsWith("#"))
                .toList();
    }

    static TableRow parse(String line) {
        return new TableRow(List.of(line.replace(REFUSED, "").split(" ")), line.startsWith(REFUSED));
    }

    /** The row as a command for the correct node and one for the buggy node. A refusal comes before any node runs. */
    private List<TableRow> commands() {
        return isRefused ? List.of(this) : List.of(parse(this + " -- correct"), parse(this + " -- buggy"));
    }

    Map<String, String> variables() {
        return words.stream()
                .takeWhile(TableRow::isVariable)
                .map(word -> word.split("="))
                .collect(Collectors.toMap(parts -> parts[0], parts -> parts[1]));
    }

    List<String> arguments() {
        return words.stream().dropWhile(TableRow::isVariable).toList();
    }

    private static boolean isVariable(String word) {
        return word.matches("[A-Z_]+=.+");
    }

    /** Where these words stand, as in {@code --engine sim}; -1 if the row does not have them. */
    int indexOf(String option) {
        return Collections.indexOfSubList(words, List.of(option.split(" ")));
    }

    boolean hasAny(String... options) {
        return Stream.of(options).anyMatch(option -> indexOf(option) >= 0);
    }

    /** The version of the simulator that the row names, or else 1. */
    int simVersion() {
        return new Arguments(SeedText.expand(arguments())).value("--sim-version").map(Integer::valueOf).orElse(1);
    }

    /** Commands with many runs refuse {@code --json}. */
    boolean acceptsJson() {
        return !hasAny("--seeds", "--exhaustive", "--check-determinism");
    }

    boolean runsInRealTime() {
        return hasAny("--engine live", "--let-nodes-end");
    }

    /** Whether every version must make the same runs. A scenario names its seed; a search seed makes no promise. */
    boolean isSeeded() {
        return hasAny("--seed", "--seeds", "--scenario") && !runsInRealTime();
    }

    /** Whether the nodes may be processes in virtual time, which takes Linux and a C compiler. */
    boolean needsPreloadedLibrary() {
        return words.stream().anyMatch(word -> word.matches("(plain\\w*|guava)\\.(java|sh)"));
    }

    @Override
    public String toString() {
        return String.join(" ", words);
    }
}
