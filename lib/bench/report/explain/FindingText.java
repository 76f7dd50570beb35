package bench.report.explain;

import module java.base;
import bench.base.io.Paragraph;
import bench.base.text.Nouns;
import bench.base.text.Printable;
import bench.base.text.Times;
import bench.check.Phrases;
import bench.finding.Finding;
import bench.run.log.LoggedNodeErrors;
import bench.run.result.Figures;
import bench.run.storage.Store;

/** Renders a finding with the sentences that {@code findings.txt} has for its code. */
public record FindingText(Finding finding) {

    private static final Pattern PLACEHOLDER = Pattern.compile("\\{([\\w-]+)\\|?(\\w*)}");
    private static final String ADVICE = "> ";

    /** A longer list would hide the verdict. */
    private static final int MAX_LISTED_LINES = 3;

    private static final Map<String, Template> TEMPLATES = new HashMap<>();

    static {
        for (Paragraph entry : Paragraph.read("bench/report/explain/findings.txt")) {
            for (String heading : entry.headings()) {
                List<String> parts = List.of(heading.split(": ", 2));
                List<String> label = parts.subList(1, parts.size());
                TEMPLATES.put(parts.getFirst(), new Template(label, entry.body().isEmpty() ? label : entry.body()));
            }
        }
    }

    private record Template(List<String> label, List<String> lines) {}

    public static Explanation of(Finding finding) {
        return new FindingText(finding).render(TEMPLATES.get(finding.code()));
    }

    private Explanation render(Template template) {
        List<String> text = fill(template.lines.stream().filter(line -> !line.startsWith(ADVICE)));
        List<String> advice =
                fill(
                        template.lines.stream()
                                .filter(line -> line.startsWith(ADVICE))
                                .map(line -> line.substring(ADVICE.length())));
        List<String> shown = text.isEmpty() ? List.of(finding.code()) : text;
        return new Explanation(
                finding, fill(template.label.stream()).stream().findFirst().orElse(shown.getFirst()), shown, advice);
    }

    private List<String> fill(Stream<String> lines) {
        return lines.filter(line -> PLACEHOLDER.matcher(line).results().allMatch(each -> text(each).isPresent()))
                .map(line -> PLACEHOLDER.matcher(line).replaceAll(each -> Matcher.quoteReplacement(text(each).get())))
                .flatMap(String::lines)
                .toList();
    }

    private Optional<String> text(MatchResult placeholder) {
        return Optional.ofNullable(value(placeholder.group(1))).map(value -> format(value, placeholder.group(2)));
    }

    /** Null if the finding has none. */
    private Object value(String name) {
        List<String> nodes = finding.nodes();
        List<String> lines = finding.stack().stream().map(line -> line.file() + ":" + line.line()).distinct().toList();
        return switch (name) {
            case "node" -> nodes.isEmpty() ? null : nodes.getFirst();
            case "nodes" -> nodes.isEmpty() ? null : Nouns.list(nodes, 1);
            case "other-nodes" -> nodes.size() < 2 ? null : Nouns.list(nodes.subList(1, nodes.size()), 2);
            case "time" -> Times.seconds(finding.nanos().orElse(0));
            case "exact-time" -> Times.exact(finding.nanos().orElse(0)) + " s";
            case "times" -> Nouns.times(finding.count());
            case "at" -> lines.isEmpty() ? "" : " at " + lines.getFirst();
            case "lines" -> Printable.text(String.join(" and ", lines));
            default -> finding.textValues().get(name);
        };
    }

    /** Null if there is nothing to say in this style. */
    private static String format(Object value, String style) {
        return switch (style) {
            case "if" -> "";
            case "brief" -> Printable.brief(value.toString());
            case "plain" -> Phrases.plain(value.toString());
            case "meaning" -> LoggedNodeErrors.cause(value.toString()).orElse(null);
            case "time" -> Times.seconds((Long) value);
            case "times" -> Nouns.times((Integer) value);
            case "list" -> Nouns.list(((List<?>) value).stream().map(Object::toString).toList());
            case "lines" ->
                    ((List<?>) value)
                            .stream().limit(MAX_LISTED_LINES).map(Object::toString).collect(Collectors.joining("\n"));
            default ->
                    switch (value) {
                        case Double number -> Figures.digits(number);
                        case IOException error -> Store.reason(error);
                        default -> value.toString();
                    };
        };
    }
}
