package bench.report.explain;

import module java.base;
import bench.finding.Code;
import bench.finding.Finding;
import bench.finding.Finding.Severity;
import bench.report.explain.trace.Trace;

/** The rendered findings of a test, in the order of {@link Finding#BY_RANK}. Those of equal rank keep their order. */
public record Explanations(List<Explanation> ranked) {

    public static final Explanations NONE = new Explanations(List.of());

    public Explanations {
        ranked =
                ranked.stream().distinct().sorted(Comparator.comparing(Explanation::finding, Finding.BY_RANK)).toList();
    }

    /** Renders findings that need no journal for that. */
    public static Explanations of(Collection<Finding> findings) {
        return new Explanations(findings.stream().map(FindingText::of).toList());
    }

    public Explanations and(Explanations more) {
        return new Explanations(Stream.concat(ranked.stream(), more.ranked.stream()).toList());
    }

    public List<Explanation> with(Severity severity) {
        return ranked.stream().filter(each -> each.finding().severity() == severity).toList();
    }

    public List<Explanation> with(Finding.Kind kind) {
        return ranked.stream().filter(each -> each.finding().kind() == kind).toList();
    }

    public List<Explanation> errors() {
        return with(Severity.ERROR);
    }

    /** Errors and warnings. */
    public List<Explanation> problems() {
        return ranked.stream().filter(each -> each.finding().severity() != Severity.NOTE).toList();
    }

    /** The problems as people see them: that a level asks for more than fly.io stands below the first title. */
    public List<Explanation> shownProblems() {
        List<Explanation> shown = new ArrayList<>(problems());
        if (!errors().isEmpty()) {
            List<String> text = new ArrayList<>(shown.getFirst().text());
            text.addAll(
                    1,
                    ranked.stream()
                            .filter(each -> each.finding().is(Code.BEYOND_FLY_IO))
                            .map(Explanation::title)
                            .toList());
            shown.set(0, shown.getFirst().withText(text));
        }
        return shown;
    }

    /** The notes that {@link #shownProblems} does not include. */
    public List<Explanation> otherNotes() {
        return with(Severity.NOTE).stream().filter(each -> !each.finding().is(Code.BEYOND_FLY_IO)).toList();
    }

    /** The steps that led to the first problem that has any. */
    public Trace trace() {
        return traced().map(Explanation::trace).orElse(Trace.NONE);
    }

    /** The first problem that has steps. */
    public Optional<Explanation> traced() {
        return ranked.stream().filter(each -> !each.trace().steps().isEmpty()).findFirst();
    }

    /** The problems, for a test that counts as valid all the same. */
    public Explanations asWarnings() {
        return new Explanations(
                problems().stream().map(each -> each.with(each.finding().with(Severity.WARNING))).toList());
    }

    /** The labels of all warnings, in one line; empty if there are none. */
    public String warning() {
        return with(Severity.WARNING).stream().map(Explanation::label).distinct().collect(Collectors.joining(", "));
    }
}
