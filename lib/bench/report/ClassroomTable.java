package bench.report;

import module java.base;
import bench.base.Version;
import bench.base.io.AtomicFile;
import bench.base.io.LenientText;
import bench.base.os.Platform;
import bench.base.text.Csv;
import bench.base.text.Printable;
import bench.base.text.Table;
import bench.base.text.Table.Column;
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

    /** What every form of a scorecard has in place of a verdict, if a level has only an untouched starter. */
    public static final String NOT_STARTED = "not started";

    /** The file in {@code store/} that the web page reads. */
    private static final String FILE = "class.json";

    /** The width of the terminal that the lines must fit, and of a name in it, in characters. */
    private static final int TERMINAL_WIDTH = 100;

    private static final int NAME_WIDTH = 24;

    private static final String COST_TITLE =
            "Cost of passed levels: server messages and bytes per operation, and stable latency";

    /** What was measured in the official run of a level. */
    public record Metrics(Figures figures, double bytesPerOperation) {}

    /**
     * What one person has reached.
     *
     * @param verdictsByLevel  the verdict by level, only for levels that were tested
     * @param metricsByLevel   the metrics of the official run, by level
     * @param firstFailedLevel the first level that fails; empty if none does, or if no program could be run
     * @param explanation      a sentence on what went wrong there, or else a warning; empty if there is neither
     * @param failingRunFolder the folder of the failing run, if there is one
     * @param pendingLevels    the levels that the person has a program for, but which are not judged yet
     * @param notStartedLevels the levels for which the person has only an untouched starter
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
            List<String> notStartedLevels,
            List<String> copiedSolutions) {

        /** Returns what went wrong, which levels are not started, and which files do not count. */
        public String explanationWithNotes() {
            return joinSentences(explanation, noteOnStarters(), noteOnCopies());
        }

        /** Returns the number of passed levels. */
        public long passedLevelCount() {
            return verdictsByLevel.values().stream().filter(Status.VALID::equals).count();
        }

        /** Returns the verdicts by level, followed by the levels that are not started. */
        private Map<String, String> outcomesByLevel() {
            Map<String, String> outcomes = new LinkedHashMap<>();
            verdictsByLevel.forEach((level, verdict) -> outcomes.put(level, verdict.toString()));
            notStartedLevels.forEach(level -> outcomes.put(level, NOT_STARTED));
            return outcomes;
        }

        /** Returns a sentence that names the levels that are not started, or "" if there is none. */
        private String noteOnStarters() {
            if (notStartedLevels.isEmpty()) {
                return "";
            }
            String noun = notStartedLevels.size() == 1 ? "Level" : "Levels";
            return "%s %s %s.".formatted(noun, String.join(", ", notStartedLevels), NOT_STARTED);
        }

        /** Returns a sentence that names the files that do not count, or "" if there is none. */
        private String noteOnCopies() {
            if (copiedSolutions.isEmpty()) {
                return "";
            }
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
     * Returns the table for a terminal: a line for each person, with any further notes below it, and then the costs.
     *
     * @param dim  styles headings and notes
     * @param good styles the line of a person who has no failure, warning or untouched starter
     */
    public String forTerminal(UnaryOperator<String> dim, UnaryOperator<String> good) {
        List<Column> columns = Stream.of("name", "passed", "fails", "why").map(Column::text).toList();
        Table progress = new Table(columns, people.stream().map(this::terminalCells).toList());

        List<String> lines = new ArrayList<>(progress.headingLines().stream().map(dim).toList());
        for (Person person : people) {
            String line = Printable.fitted(progress.line(terminalCells(person)), TERMINAL_WIDTH);
            String why = whyOnTerminal(person);
            lines.add(why.isEmpty() ? good.apply(line) : line);
            for (String note : List.of(person.noteOnStarters(), person.noteOnCopies())) {
                if (!note.isEmpty() && !note.equals(why)) {
                    lines.add(dim.apply(Printable.fitted("  " + note, TERMINAL_WIDTH)));
                }
            }
        }

        // A heading takes three lines, so that all columns fit the terminal.
        Table costs = costs(CostColumn::narrowHeading, ClassroomTable::shortName);
        if (!costs.rows().isEmpty()) {
            lines.add("\n" + COST_TITLE);
            costs.headingLines().forEach(line -> lines.add(dim.apply(line)));
            costs.rows().forEach(row -> lines.add(costs.line(row)));
        }
        return String.join("\n", lines);
    }

    private List<String> terminalCells(Person person) {
        return List.of(shortName(person), score(person), person.firstFailedLevel(), whyOnTerminal(person));
    }

    /** Returns the one sentence that fits into a person's line. */
    private static String whyOnTerminal(Person person) {
        return person.explanation().isEmpty() ? person.noteOnStarters() : person.explanation();
    }

    private static String shortName(Person person) {
        return Printable.fitted(Printable.text(person.name()), NAME_WIDTH);
    }

    /** Returns a Markdown table of the progress, and another of the costs if there are any. */
    public String markdown() {
        List<Column> columns = Stream.of("name", "passed", "levels", "fails", "why").map(Column::text).toList();
        String progress = new Table(columns, people.stream().map(this::markdownCells).toList()).markdown();
        Table costs = costs(CostColumn::heading, Person::name);
        return costs.rows().isEmpty() ? progress : String.join("\n\n", progress, COST_TITLE, costs.markdown());
    }

    private List<String> markdownCells(Person person) {
        List<String> passed =
                levels.stream().filter(level -> person.verdictsByLevel.get(level) == Status.VALID).toList();
        return List.of(
                person.name(),
                score(person),
                String.join(" ", passed),
                person.firstFailedLevel(),
                person.explanationWithNotes());
    }

    /** Returns a text such as {@code 3 of 14}. */
    private String score(Person person) {
        return person.passedLevelCount() + " of " + levels.size();
    }

    /** Returns the table of costs, with a row for each person who has passed a level that is about cost. */
    private Table costs(Function<CostColumn, String> heading, Function<Person, String> name) {
        List<Column> columns = new ArrayList<>(List.of(Column.text("name")));
        CostColumn.ALL.forEach(column -> columns.add(Column.number(heading.apply(column))));

        List<List<String>> rows = new ArrayList<>();
        for (Person person : people) {
            if (CostColumn.ALL.stream().anyMatch(column -> column.valueFor(person) != null)) {
                List<String> row = new ArrayList<>(List.of(name.apply(person)));
                CostColumn.ALL.forEach(column -> row.add(column.textFor(person)));
                rows.add(row);
            }
        }
        return new Table(columns, rows);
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
        levels.forEach(level -> cells.add(person.outcomesByLevel().getOrDefault(level, "")));
        cells.addAll(List.of(person.firstFailedLevel, person.explanationWithNotes()));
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
                "levels", person.outcomesByLevel(),
                "fails", nullIfEmpty(person.firstFailedLevel()),
                "why", nullIfEmpty(person.explanationWithNotes()),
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
        Table costTable = costs(CostColumn::heading, Person::name);
        List<String> headings = costTable.columns().stream().map(Column::heading).toList();
        Map<Keyword, Object> costs = Keyword.map("title", COST_TITLE, "headings", headings, "rows", costTable.rows());
        Map<Keyword, Object> table =
                Keyword.map(Version.FIELD, Version.FILES, "levels", levels, "people", rows, "costs", costs);
        AtomicFile.write(store.resolve(FILE), Json.write(table) + "\n");
    }

    private static String joinSentences(String... sentences) {
        return Stream.of(sentences).filter(sentence -> !sentence.isEmpty()).collect(Collectors.joining(" "));
    }

    /** Returns a person's row. It needs no note on starters, because the page has a sign for each level. */
    private static Map<Keyword, Object> fieldsForPage(Person person, Path store) {
        return Keyword.map(
                "name", person.name(),
                "endings", person.outcomesByLevel(),
                "failed", person.firstFailedLevel(),
                "story", joinSentences(person.explanation(), person.noteOnCopies()),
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
            return Json.read(JsonMapper.shared().readTree(LenientText.readUtf8(file)));
        } catch (JacksonException | LenientText.Unreadable e) {
            return null;
        }
    }
}
