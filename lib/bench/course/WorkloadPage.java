package bench.course;

import module java.base;
import bench.base.io.Resource;
import bench.workload.Workloads;
import tools.jackson.databind.json.JsonMapper;

/**
 * What people are told of a workload, in its parts: {@code bench/workload/echo.txt} and so on. {@code maelstrom help}
 * prints such a text without the lines that begin with a word and a colon. These are for {@code maelstrom new}: the
 * title of a script, the level whose hints help, advice for that level, the options of a test, and for each request
 * the records in Java, and what is to be done. The lines {@code probe:} are for {@code maelstrom scorecard}.
 */
public record WorkloadPage(String workload, String about, String manual) {

    private static final Pattern LABELLED = Pattern.compile("  (script|hint|advice|test|probe|java|todo|note): (.*)");
    private static final Pattern EXCHANGE = Pattern.compile("""
            > (?<request>.*)
            < (?<reply>.*)
            java: (?<asked>.*\\)) (?<answered>.*)
            (?<kind>todo|note): (?<task>.*)""".indent(2).stripTrailing());

    /**
     * A request and its reply: their bodies as JSON, and their records, such as {@code Add(long delta)}.
     *
     * @param isToDo whether a new script leaves it to its author to answer, or does so itself
     * @param task   what to do
     */
    public record Exchange(String request, String reply, String asked, String answered, boolean isToDo, String task) {

        public String type() {
            return JsonMapper.shared().readTree(request).path("type").asString();
        }

        public String className() {
            return asked.substring(0, asked.indexOf('('));
        }

        public String method() {
            return className().substring(0, 1).toLowerCase(Locale.ROOT) + className().substring(1);
        }
    }

    public static Optional<WorkloadPage> of(String name) {
        return Optional.of(name).filter(Workloads.names()::contains).map(known -> {
            String manual = Resource.text("bench/workload/" + known + ".txt").stripTrailing();
            return new WorkloadPage(known, manual.lines().findFirst().orElseThrow().split(": ", 2)[1], manual);
        });
    }

    /** What {@code maelstrom help} prints. */
    public String text() {
        return manual.lines().filter(line -> !LABELLED.matcher(line).matches()).collect(Collectors.joining("\n"));
    }

    public String title() {
        return labelled("script").getFirst();
    }

    /** The level whose hints help, if there is one. */
    public Optional<String> hint() {
        return labelled("hint").stream().findFirst();
    }

    /** What a starter in Java says about its first level. */
    public String advice() {
        return labelled("advice").getFirst();
    }

    /** The options of a test, in lines. */
    public List<String> test() {
        return labelled("test");
    }

    /** The requests that a program of this workload acknowledges. Only the workloads of fly.io's levels have some. */
    public List<String> probe() {
        return labelled("probe");
    }

    private List<String> labelled(String label) {
        return manual.lines().map(LABELLED::matcher).filter(line -> line.matches() && line.group(1).equals(label))
                .map(line -> line.group(2)).toList();
    }

    public List<Exchange> exchanges() {
        return EXCHANGE.matcher(manual).results().map(each -> new Exchange(each.group("request"), each.group("reply"),
                each.group("asked"), each.group("answered"), each.group("kind").equals("todo"), each.group("task")))
                .toList();
    }
}
