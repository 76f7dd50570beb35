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
import bench.run.storage.Store;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/** How far each person of a class has come, as text in several forms, and as a file that a page shows. */
public record ClassroomTable(List<String> levels, List<Person> people) {

    /** In {@code store/}. */
    private static final String FILE = "class.json";

    /** For a terminal of 100 columns. */
    private static final int COLUMNS = 100;
    private static final int NAME_COLUMNS = 24;
    private static final String LINE = "%-" + NAME_COLUMNS + "s %-8s %-5s %s";

    /**
     * What one person has reached.
     *
     * @param endings by level, only for levels that a program is for
     * @param failed  the first level that fails; empty if none does, or if no program could be run
     * @param story   what went wrong there, in a sentence
     * @param run     the folder of that run, if there is one
     * @param waiting the levels that a program is for, but which are not judged yet
     * @param copies  the files that do not count, because they are this project's solutions
     */
    public record Person(String name, Map<String, Status> endings, String failed, String story, Optional<Path> run,
                         Set<String> waiting, List<String> copies) {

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

    /** A line for each person, and another for any copies. They fit a terminal. */
    public String forTerminal(UnaryOperator<String> dim, UnaryOperator<String> good) {
        return dim.apply(LINE.formatted("name", "passed", "fails", "why")) + people.stream().map(person -> {
            String line = cut(LINE.formatted(cut(Printable.text(person.name), NAME_COLUMNS),
                    person.passed() + " of " + levels.size(), person.failed, person.story).stripTrailing(), COLUMNS);
            return "\n" + (person.story.isEmpty() ? good.apply(line) : line)
                    + (person.copies.isEmpty() ? "" : "\n" + dim.apply(cut("  " + person.aboutCopies(), COLUMNS)));
        }).collect(Collectors.joining());
    }

    private static String cut(String text, int length) {
        return text.length() <= length ? text : text.substring(0, length - 1) + "…";
    }

    public String markdown() {
        return "| name | passed | levels | fails | why |\n| --- | --- | --- | --- | --- |\n"
                + people.stream().map(person -> Stream.of(person.name, person.passed() + " of " + levels.size(),
                        levels.stream().filter(level -> person.endings.get(level) == Status.VALID)
                                .collect(Collectors.joining(" ")), person.failed, person.why())
                        .map(ClassroomTable::inMarkdown).collect(Collectors.joining(" | ", "| ", " |")))
                .collect(Collectors.joining("\n"));
    }

    private static String inMarkdown(String text) {
        return Printable.text(text).replace("&", "&amp;").replace("<", "&lt;").replace("|", "\\|");
    }

    /** For a spreadsheet. */
    public String csv() {
        List<List<Object>> rows = new ArrayList<>();
        rows.add(Stream.of(List.of("name", "passed"), levels.stream().map("level "::concat).toList(),
                List.of("fails", "why")).<Object>flatMap(List::stream).toList());
        people.forEach(person -> rows.add(Stream.of(List.of(person.name, person.passed()),
                levels.stream().map(level -> Objects.toString(person.endings.get(level), "")).toList(),
                List.of(person.failed, person.why())).<Object>flatMap(List::stream).toList()));
        return Csv.write(rows);
    }

    /** For scripts: an object for each person. */
    public String json() {
        return Json.print(people.stream().map(person -> Keyword.map("name", person.name, "passed", person.passed(),
                "levels", person.endings, "fails", person.failed.isEmpty() ? null : person.failed,
                "why", person.why().isEmpty() ? null : person.why(),
                "store", person.run.map(Path::toString).orElse(null))).toList());
    }

    /** Writes it to {@code store/} in this folder, where the page of all runs finds it. */
    public void write(Path parent) throws IOException {
        Path store = Store.root(parent);
        AtomicFile.write(store.resolve(FILE), Json.write(Keyword.map(Version.FIELD, Version.FILES, "levels", levels,
                "people", people.stream().map(person -> Keyword.map("name", person.name,
                        "endings", person.endings, "failed", person.failed, "story", person.why(),
                        "run", person.run.map(run -> Platform.relative(store, run)).orElse(null),
                        "waiting", person.waiting)).toList()))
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
