package bench.report;

import module java.base;
import bench.base.Version;
import bench.base.io.AtomicFile;
import bench.base.io.LenientText;
import bench.base.os.Platform;
import bench.base.text.Csv;
import bench.base.text.Printable;
import bench.check.Status;
import bench.history.format.Json;
import bench.history.format.Keyword;
import bench.run.result.Figures;
import bench.run.storage.Store;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/**
 * A teacher's overview of a class: which levels each person has passed, and what their designs cost.
 *
 * <p>It can be written for a terminal, as Markdown, CSV or JSON, and as a file for the web page of all runs.
 *
 * @param levels the names of all levels, in their order
 * @param people sorted so that those who have passed the fewest levels, and so need help, come first
 */
public record ClassroomTable(List<String> levels, List<Person> people) {

    /** The file in {@code store/} that the web page reads. */
    private static final String FILE = "class.json";

    static final String COST_TITLE =
            "Cost of passed levels: server messages and bytes per operation, and stable latency";

    /** What was measured in the official run of a level. */
    public record Metrics(Figures figures, double bytesPerOperation) {}

    /**
     * What one person has reached.
     *
     * @param verdictsByLevel  the verdict by level, only for levels that the person has a program for
     * @param metricsByLevel   the metrics of the official run, by level
     * @param firstFailedLevel the first level that fails; empty if none does, or if no program could be run
     * @param explanation      a sentence on what went wrong there, or else a warning; empty if there is neither
     * @param failingRunFolder the folder of the failing run, if there is one
     * @param pendingLevels    the levels that the person has a program for, but which are not judged yet
     * @param copiedSolutions  the files that do not count, because they are this project's own solutions
     */
    public record Person(
            String name,
            Map<String, Status> verdictsByLevel,
            Map<String, Metrics> metricsByLevel,
            String firstFailedLevel,
            String explanation,
            Optional<Path> failingRunFolder,
            Set<String> pendingLevels,
            List<String> copiedSolutions) {

        /** Returns what went wrong, and which files do not count. */
        public String explanationWithCopies() {
            return copiedSolutions.isEmpty() ? explanation : (explanation + " " + noteOnCopies()).strip();
        }

        /** Returns the number of passed levels. */
        public long passedLevelCount() {
            return verdictsByLevel.values().stream().filter(Status.VALID::equals).count();
        }

        /** Returns a sentence that names the files that do not count. */
        String noteOnCopies() {
            return "Not counted, because shipped with the project: "
                    + Printable.text(String.join(", ", copiedSolutions));
        }
    }

    public ClassroomTable {
        people =
                people.stream()
                        .sorted(Comparator.comparing(Person::passedLevelCount).thenComparing(Person::name))
                        .toList();
    }

    /**
     * Returns the table for a terminal: a line for each person, another for any copied files, and then the costs.
     *
     * @param dim  styles headings and notes
     * @param good styles the line of a person who has no failure or warning
     */
    public String forTerminal(UnaryOperator<String> dim, UnaryOperator<String> good) {
        return new ClassroomTerminalRenderer(this, dim, good).render();
    }

    /** Returns a text such as {@code 3 of 14}. */
    String score(Person person) {
        return person.passedLevelCount() + " of " + levels.size();
    }

    /** Returns a row for each person who has passed a level that is about cost. */
    List<List<String>> costRows() {
        List<List<String>> rows = new ArrayList<>();
        for (Person person : people) {
            boolean hasCosts = CostColumn.ALL.stream().anyMatch(column -> column.valueFor(person) != null);
            if (hasCosts) {
                rows.add(costRow(person.name, column -> column.textFor(person)));
            }
        }
        return rows;
    }

    /** Returns the headings for {@link #costRows}, each with its level and its metric. */
    static List<String> costHeadings() {
        return costRow("name", column -> column.level() + " " + column.metric().heading());
    }

    /** Returns the first cell, followed by one cell for each column of costs. */
    static List<String> costRow(String firstCell, Function<CostColumn, String> cellOfColumn) {
        return Stream.concat(Stream.of(firstCell), CostColumn.ALL.stream().map(cellOfColumn)).toList();
    }

    /** Returns a Markdown table of the progress, and another of the costs if there are any. */
    public String markdown() {
        return new ClassroomMarkdownRenderer(this).render();
    }

    /** Returns the table for a spreadsheet. Add new columns at the end, because formulas and scripts count columns. */
    public String csv() {
        List<List<Object>> rows = new ArrayList<>();
        rows.add(csvHeadings());
        people.forEach(person -> rows.add(csvCells(person)));
        return Csv.format(rows);
    }

    private List<Object> csvHeadings() {
        List<Object> headings = new ArrayList<>(List.of("name", "passed"));
        levels.forEach(level -> headings.add("level " + level));
        headings.addAll(List.of("fails", "why"));
        CostColumn.FOR_SCRIPTS.forEach(column -> headings.add(column.level() + " " + column.metric().field()));
        return headings;
    }

    private List<Object> csvCells(Person person) {
        List<Object> cells = new ArrayList<>(List.of(person.name, person.passedLevelCount()));
        levels.forEach(level -> cells.add(Objects.toString(person.verdictsByLevel.get(level), "")));
        cells.addAll(List.of(person.firstFailedLevel, person.explanationWithCopies()));
        CostColumn.FOR_SCRIPTS.forEach(column -> cells.add(column.valueFor(person)));
        return cells;
    }

    /** Returns the table for scripts: a JSON array with an object for each person. */
    public String json() {
        return Json.print(people.stream().map(ClassroomTable::fieldsForScripts).toList());
    }

    private static Map<Keyword, Object> fieldsForScripts(Person person) {
        return Keyword.map(
                "name", person.name(),
                "passed", person.passedLevelCount(),
                "levels", person.verdictsByLevel(),
                "fails", nullIfEmpty(person.firstFailedLevel()),
                "why", nullIfEmpty(person.explanationWithCopies()),
                "store", person.failingRunFolder().map(Path::toString).orElse(null),
                "costs", costsByLevel(person));
    }

    private static String nullIfEmpty(String text) {
        return text.isEmpty() ? null : text;
    }

    /** Returns a person's costs by level and metric. A missing value is null. */
    private static Map<String, Map<String, Double>> costsByLevel(Person person) {
        Map<String, Map<String, Double>> costs = new LinkedHashMap<>();
        for (CostColumn column : CostColumn.FOR_SCRIPTS) {
            Map<String, Double> byMetric = costs.computeIfAbsent(column.level(), _ -> new LinkedHashMap<>());
            byMetric.put(column.metric().field(), column.valueFor(person));
        }
        return costs;
    }

    /** Writes the table into the {@code store/} of this folder, where the web page of all runs finds it. */
    public void write(Path parent) throws IOException {
        Path store = Store.root(parent);
        List<Map<Keyword, Object>> rows = people.stream().map(person -> fieldsForPage(person, store)).toList();
        Map<Keyword, Object> costs = Keyword.map("title", COST_TITLE, "headings", costHeadings(), "rows", costRows());
        Map<Keyword, Object> table =
                Keyword.map(Version.FIELD, Version.FILES, "levels", levels, "people", rows, "costs", costs);
        AtomicFile.write(store.resolve(FILE), Json.write(table) + "\n");
    }

    private static Map<Keyword, Object> fieldsForPage(Person person, Path store) {
        return Keyword.map(
                "name", person.name(),
                "endings", person.verdictsByLevel(),
                "failed", person.firstFailedLevel(),
                "story", person.explanationWithCopies(),
                "run", person.failingRunFolder().map(folder -> Platform.relative(store, folder)).orElse(null),
                "waiting", person.pendingLevels());
    }

    /** Returns what {@link #write} has stored, as plain maps and lists, or null if the file is missing or damaged. */
    public static Object read(Path store) throws IOException {
        Path file = store.resolve(FILE);
        if (!Files.exists(file)) {
            return null;
        }
        try {
            return Json.read(JsonMapper.shared().readTree(LenientText.read(file)));
        } catch (JacksonException | LenientText.Unreadable e) {
            return null;
        }
    }
}
