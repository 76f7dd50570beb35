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
 * How far each person of a class has come, and what their designs cost, as text in several forms, and as a file that a
 * page shows.
 */
public record ClassroomTable(List<String> levels, List<Person> people) {

    /** In {@code store/}. */
    private static final String FILE = "class.json";

    /** For a terminal of 100 columns. */
    private static final int COLUMNS = 100;

    private static final int NAME_COLUMNS = 24;
    private static final String LINE = "%-" + NAME_COLUMNS + "s %-8s %-5s %s";

    private static final String COST_TITLE = "Cost of passed levels: server messages per operation, and stable latency";

    /** The levels that are about cost. Only broadcast has a stable latency. */
    private static final List<CostColumn> COST_COLUMNS =
            List.of(
                    new CostColumn("3d", Metric.MESSAGES),
                    new CostColumn("3d", Metric.MEDIAN),
                    new CostColumn("3d", Metric.MAX),
                    new CostColumn("3e", Metric.MESSAGES),
                    new CostColumn("3e", Metric.MEDIAN),
                    new CostColumn("3e", Metric.MAX),
                    new CostColumn("5c", Metric.MESSAGES));

    private static final String COST_LINE =
            "%-"
                    + NAME_COLUMNS
                    + "s"
                    + COST_COLUMNS.stream()
                            .map(column -> " %" + (column.metric.heading.length() + 2) + "s")
                            .collect(Collectors.joining());

    /** @param field its name in CSV and JSON, the same as in the JSON of a single test */
    private record Metric(String field, String heading, Function<Figures, Double> value) {
        static final Metric MESSAGES = new Metric("msgs-per-op", "msg/op", Figures::msgsPerOp);
        static final Metric MEDIAN = new Metric("median-ms", "median ms", Figures::medianMillis);
        static final Metric MAX = new Metric("max-ms", "max ms", Figures::maxMillis);
    }

    private record CostColumn(String level, Metric metric) {

        /** Null unless the level is passed: a node that loses values, or ignores one limit, would look cheap. */
        Double of(Person person) {
            return person.endings.get(level) == Status.VALID
                    ? metric.value.apply(person.figures.getOrDefault(level, Figures.NONE))
                    : null;
        }
    }

    /**
     * What one person has reached.
     *
     * @param endings by level, only for levels that a program is for
     * @param figures by level, those of the official run
     * @param failed  the first level that fails; empty if none does, or if no program could be run
     * @param story   what went wrong there, in a sentence
     * @param run     the folder of that run, if there is one
     * @param waiting the levels that a program is for, but which are not judged yet
     * @param copies  the files that do not count, because they are this project's solutions
     */
    public record Person(
            String name,
            Map<String, Status> endings,
            Map<String, Figures> figures,
            String failed,
            String story,
            Optional<Path> run,
            Set<String> waiting,
            List<String> copies) {

        /** What went wrong, and which files do not count. */
        public String why() {
            return copies.isEmpty() ? story : (story + " " + aboutCopies()).strip();
        }

        private String aboutCopies() {
            return "Not counted, because shipped with the project: " + Printable.text(String.join(", ", copies));
        }

        public long passed() {
            return endings.values().stream().filter(Status.VALID::equals).count();
        }
    }

    /** Those who need help come first. */
    public ClassroomTable {
        people = people.stream().sorted(Comparator.comparing(Person::passed).thenComparing(Person::name)).toList();
    }

    /** A line for each person, and another for any copies; then the costs. They fit a terminal. */
    public String forTerminal(UnaryOperator<String> dim, UnaryOperator<String> good) {
        return dim.apply(LINE.formatted("name", "passed", "fails", "why"))
                + people.stream()
                        .map(person -> {
                            String line =
                                    cut(
                                            LINE.formatted(
                                                            cut(Printable.text(person.name), NAME_COLUMNS),
                                                            person.passed() + " of " + levels.size(),
                                                            person.failed,
                                                            person.story)
                                                    .stripTrailing(),
                                            COLUMNS);
                            return "\n"
                                    + (person.story.isEmpty() ? good.apply(line) : line)
                                    + (person.copies.isEmpty()
                                            ? ""
                                            : "\n" + dim.apply(cut("  " + person.aboutCopies(), COLUMNS)));
                        })
                        .collect(Collectors.joining())
                + costsForTerminal(dim);
    }

    private String costsForTerminal(UnaryOperator<String> dim) {
        List<List<String>> rows = costRows();
        if (rows.isEmpty()) {
            return "";
        }
        return "\n\n"
                + COST_TITLE
                + "\n"
                + dim.apply(costLine(costRow("", CostColumn::level)))
                + "\n"
                + dim.apply(costLine(costRow("name", column -> column.metric.heading)))
                + rows.stream().map(row -> "\n" + costLine(row)).collect(Collectors.joining());
    }

    private static String costLine(List<String> row) {
        return COST_LINE.formatted(row.stream().map(cell -> cut(Printable.text(cell), NAME_COLUMNS)).toArray());
    }

    /** A row for each person who has passed a level that is about cost. */
    private List<List<String>> costRows() {
        return people.stream()
                .filter(person -> COST_COLUMNS.stream().anyMatch(column -> column.of(person) != null))
                .map(person ->
                        costRow(
                                person.name,
                                column -> Optional.ofNullable(column.of(person)).map(Figures::digits).orElse("-")))
                .toList();
    }

    private static List<String> costHeadings() {
        return costRow("name", column -> column.level + " " + column.metric.heading);
    }

    private static List<String> costRow(String first, Function<CostColumn, String> cell) {
        return Stream.concat(Stream.of(first), COST_COLUMNS.stream().map(cell)).toList();
    }

    private static String cut(String text, int length) {
        return text.length() <= length ? text : text.substring(0, length - 1) + "…";
    }

    public String markdown() {
        String progress =
                markdownTable(
                        List.of("name", "passed", "levels", "fails", "why"),
                        people.stream()
                                .map(person ->
                                        List.of(
                                                person.name,
                                                person.passed() + " of " + levels.size(),
                                                levels.stream()
                                                        .filter(level -> person.endings.get(level) == Status.VALID)
                                                        .collect(Collectors.joining(" ")),
                                                person.failed,
                                                person.why()))
                                .toList());
        List<List<String>> costs = costRows();
        return costs.isEmpty()
                ? progress
                : String.join("\n\n", progress, COST_TITLE, markdownTable(costHeadings(), costs));
    }

    private static String markdownTable(List<String> headings, List<List<String>> rows) {
        return Stream.concat(Stream.of(headings, Collections.nCopies(headings.size(), "---")), rows.stream())
                .map(row -> row.stream().map(ClassroomTable::inMarkdown).collect(Collectors.joining(" | ", "| ", " |")))
                .collect(Collectors.joining("\n"));
    }

    private static String inMarkdown(String text) {
        return Printable.text(text).replace("&", "&amp;").replace("<", "&lt;").replace("|", "\\|");
    }

    /** For a spreadsheet. New columns come last, because formulas and scripts count columns. */
    public String csv() {
        List<List<Object>> rows = new ArrayList<>();
        rows.add(
                Stream.of(
                                List.of("name", "passed"),
                                levels.stream().map("level "::concat).toList(),
                                List.of("fails", "why"),
                                COST_COLUMNS.stream().map(column -> column.level + " " + column.metric.field).toList())
                        .<Object>flatMap(List::stream)
                        .toList());
        people.forEach(person ->
                rows.add(
                        Stream.of(
                                        List.of(person.name, person.passed()),
                                        levels.stream()
                                                .map(level -> Objects.toString(person.endings.get(level), ""))
                                                .toList(),
                                        List.of(person.failed, person.why()),
                                        COST_COLUMNS.stream().map(column -> column.of(person)).toList())
                                .<Object>flatMap(List::stream)
                                .toList()));
        return Csv.write(rows);
    }

    /** For scripts: an object for each person. */
    public String json() {
        return Json.print(
                people.stream()
                        .map(person ->
                                Keyword.map(
                                        "name",
                                        person.name,
                                        "passed",
                                        person.passed(),
                                        "levels",
                                        person.endings,
                                        "fails",
                                        person.failed.isEmpty() ? null : person.failed,
                                        "why",
                                        person.why().isEmpty() ? null : person.why(),
                                        "store",
                                        person.run.map(Path::toString).orElse(null),
                                        "costs",
                                        costsByLevel(person)))
                        .toList());
    }

    private static Map<String, Map<String, Double>> costsByLevel(Person person) {
        Map<String, Map<String, Double>> costs = new LinkedHashMap<>();
        COST_COLUMNS.forEach(column ->
                costs.computeIfAbsent(column.level, _ -> new LinkedHashMap<>())
                        .put(column.metric.field, column.of(person)));
        return costs;
    }

    /** Writes it to {@code store/} in this folder, where the page of all runs finds it. */
    public void write(Path parent) throws IOException {
        Path store = Store.root(parent);
        AtomicFile.write(
                store.resolve(FILE),
                Json.write(
                                Keyword.map(
                                        Version.FIELD,
                                        Version.FILES,
                                        "levels",
                                        levels,
                                        "people",
                                        people.stream()
                                                .map(person ->
                                                        Keyword.map(
                                                                "name",
                                                                person.name,
                                                                "endings",
                                                                person.endings,
                                                                "failed",
                                                                person.failed,
                                                                "story",
                                                                person.why(),
                                                                "run",
                                                                person.run
                                                                        .map(run -> Platform.relative(store, run))
                                                                        .orElse(null),
                                                                "waiting",
                                                                person.waiting))
                                                .toList(),
                                        "costs",
                                        Keyword.map(
                                                "title", COST_TITLE, "headings", costHeadings(), "rows", costRows())))
                        + "\n");
    }

    /** The same as plain values for the page; null if there is no such file, or it is damaged. */
    public static Object read(Path store) throws IOException {
        Path file = store.resolve(FILE);
        try {
            return Files.exists(file) ? Json.read(JsonMapper.shared().readTree(LenientText.read(file))) : null;
        } catch (JacksonException | LenientText.Unreadable e) {
            return null;
        }
    }
}
