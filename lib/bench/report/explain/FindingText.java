package bench.report.explain;

import module java.base;
import bench.base.io.Paragraph;
import bench.base.text.Nouns;
import bench.base.text.Printable;
import bench.base.text.Times;
import bench.check.Phrases;
import bench.finding.Finding;
import bench.report.explain.Explanation.Sentences;
import bench.run.log.LoggedNodeErrors;
import bench.run.result.Figures;
import bench.run.storage.Store;

/**
 * Explains a finding by filling in the template that {@code findings.txt} has for its code.
 *
 * <p>A template has a code and a short label, and below them lines of text and of advice:
 *
 * <pre>{@code
 * deaf-node: a deaf node
 *   {node} went deaf at {time}, because {mistake}.
 *   {other-nodes} made the same mistake.
 *   > Logs belong on stderr.
 * }</pre>
 *
 * <p>A line is left out if one of its placeholders has no value. So the second sentence here appears only if the
 * finding has several nodes.
 *
 * @param values the values for the placeholders, apart from those that derive from the finding's fields
 */
public record FindingText(Finding finding, Map<String, Object> values) {

    /** Matches a placeholder with an optional style, such as {@code {node}} or {@code {reason|brief}}. */
    private static final Pattern PLACEHOLDER = Pattern.compile("\\{(?<name>[\\w-]+)\\|?(?<style>\\w*)}");

    private static final String ADVICE_PREFIX = "> ";

    /** How many items the style {@code lines} shows. A longer list would hide the verdict. */
    private static final int MAX_LISTED_LINES = 3;

    // How many nodes {nodes} and {other-nodes} name. The rest are only counted, as in "n0 and 4 more".
    private static final int MAX_NAMED_NODES = 1;
    private static final int MAX_NAMED_OTHER_NODES = 2;

    private static final Map<String, Template> TEMPLATES_BY_CODE = readTemplates();

    /**
     * The sentences for one code.
     *
     * @param label one line, or none if the first line of the text is the label, too
     * @param lines the lines of text and of advice
     */
    private record Template(List<String> label, List<String> lines) {}

    private static Map<String, Template> readTemplates() {
        Map<String, Template> templates = new HashMap<>();
        for (Paragraph entry : Paragraph.read("bench/report/explain/findings.txt")) {
            // Several codes may share the lines below them. Without such lines, a label is the whole text.
            for (String heading : entry.headings()) {
                String[] codeAndLabel = heading.split(": ", 2);
                List<String> label = codeAndLabel.length > 1 ? List.of(codeAndLabel[1]) : List.of();
                List<String> lines = entry.body().isEmpty() ? label : entry.body();
                templates.put(codeAndLabel[0], new Template(label, lines));
            }
        }
        return templates;
    }

    /** Explains a finding whose code has a template. */
    public static Explanation of(Finding finding) {
        return Explanation.of(finding, sentencesOf(finding));
    }

    static Sentences sentencesOf(Finding finding) {
        return new FindingText(finding, finding.textValues()).render(TEMPLATES_BY_CODE.get(finding.code()));
    }

    private Sentences render(Template template) {
        List<String> textLines = new ArrayList<>();
        List<String> adviceLines = new ArrayList<>();
        for (String line : template.lines) {
            if (line.startsWith(ADVICE_PREFIX)) {
                adviceLines.add(line.substring(ADVICE_PREFIX.length()));
            } else {
                textLines.add(line);
            }
        }

        List<String> filledText = fill(textLines);
        List<String> text = filledText.isEmpty() ? List.of(finding.code()) : filledText;
        List<String> filledLabel = fill(template.label);
        String label = filledLabel.isEmpty() ? text.getFirst() : filledLabel.getFirst();
        return Sentences.of(label, text, fill(adviceLines));
    }

    /** Fills in the lines that have all their values, and drops the others. A value may span several lines. */
    public List<String> fill(List<String> lines) {
        return lines.stream().filter(this::hasAllValues).map(this::fillLine).flatMap(String::lines).toList();
    }

    private boolean hasAllValues(String line) {
        return PLACEHOLDER.matcher(line).results().allMatch(placeholder -> textFor(placeholder) != null);
    }

    private String fillLine(String line) {
        return PLACEHOLDER.matcher(line).replaceAll(placeholder -> Matcher.quoteReplacement(textFor(placeholder)));
    }

    /** Returns the text that replaces a placeholder, or null if there is none. */
    private String textFor(MatchResult placeholder) {
        Object value = value(placeholder.group("name"));
        return value == null ? null : format(value, placeholder.group("style"));
    }

    /** Returns the value of this name, or null if the finding has none. Some names derive from the finding's fields. */
    private Object value(String name) {
        List<String> nodes = finding.nodes();
        List<String> otherNodes = nodes.stream().skip(1).toList();
        List<String> places =
                finding.stack().stream().map(frame -> frame.file() + ":" + frame.line()).distinct().toList();
        return switch (name) {
            case "node" -> nodes.isEmpty() ? null : nodes.getFirst();
            case "nodes" -> nodes.isEmpty() ? null : Nouns.list(nodes, MAX_NAMED_NODES);
            case "other-nodes" -> otherNodes.isEmpty() ? null : Nouns.list(otherNodes, MAX_NAMED_OTHER_NODES);
            case "time" -> Times.seconds(finding.nanos().orElse(0));
            case "exact-time" -> Times.exact(finding.nanos().orElse(0)) + " s";
            case "times" -> Nouns.times(finding.count());
            case "times-first" -> Nouns.times(finding.count()) + (finding.count() == 1 ? "," : ", first");
            case "at" -> places.isEmpty() ? "" : " at " + places.getFirst();
            case "lines" -> Printable.text(String.join(" and ", places));
            default -> values.get(name);
        };
    }

    /** Formats a value in a style. Returns null for the style {@code meaning} if the logged text has no known cause. */
    private static String format(Object value, String style) {
        return switch (style) {
            case "if" -> ""; // the value only decides whether its line is shown
            case "brief" -> Printable.brief(value.toString());
            case "plain" -> Phrases.plain(value.toString());
            case "meaning" -> LoggedNodeErrors.cause(value.toString()).orElse(null);
            case "time" -> Times.seconds((Long) value);
            case "times" -> Nouns.times((Integer) value);
            case "list" -> Nouns.list(items(value).toList());
            case "lines" -> items(value).limit(MAX_LISTED_LINES).collect(Collectors.joining("\n"));
            default -> formatByType(value);
        };
    }

    private static Stream<String> items(Object list) {
        return ((List<?>) list).stream().map(Object::toString);
    }

    private static String formatByType(Object value) {
        return switch (value) {
            case Double number -> Figures.digits(number);
            case IOException error -> Store.reason(error);
            default -> value.toString();
        };
    }
}
