package bench.report.explain;

import module java.base;
import bench.finding.Code;
import bench.finding.Finding;
import bench.finding.Finding.Severity;
import bench.report.explain.advice.Advice;
import bench.report.explain.trace.Trace;

/**
 * The explained findings of a test, the most important first.
 *
 * @param ranked the explanations. The constructor drops duplicates, and sorts the rest by {@link Finding#BY_RANK};
 *               those of equal rank keep their order
 */
public record Explanations(List<Explanation> ranked) {

    public static final Explanations NONE = new Explanations(List.of());

    public Explanations {
        Comparator<Explanation> byRank = Comparator.comparing(Explanation::finding, Finding.BY_RANK);
        ranked = ranked.stream().distinct().sorted(byRank).toList();
    }

    /** Explains findings whose sentences are in {@code findings.txt}, and so need no journal. */
    public static Explanations of(Collection<Finding> findings) {
        return new Explanations(findings.stream().map(FindingText::of).toList());
    }

    /** Returns the explanations of both lists, sorted by rank and without duplicates. */
    public Explanations mergedWith(Explanations more) {
        return new Explanations(Stream.concat(ranked.stream(), more.ranked.stream()).toList());
    }

    /** Returns the explanations that have this severity. */
    public List<Explanation> with(Severity severity) {
        return select(finding -> finding.severity() == severity);
    }

    /** Returns the explanations of this kind. */
    public List<Explanation> with(Finding.Kind kind) {
        return select(finding -> finding.kind() == kind);
    }

    public List<Explanation> errors() {
        return with(Severity.ERROR);
    }

    /** Returns the errors and the warnings. */
    public List<Explanation> problems() {
        return select(finding -> finding.severity() != Severity.NOTE);
    }

    /** Returns the sentences to show below the title of the first error: that the level asks more than fly.io. */
    public List<String> remarksOnFirstError() {
        if (errors().isEmpty()) {
            return List.of();
        }
        return select(finding -> finding.is(Code.BEYOND_FLY_IO)).stream().map(Explanation::title).toList();
    }

    /** Returns the notes that are not {@link #remarksOnFirstError}. */
    public List<Explanation> otherNotes() {
        return select(finding -> finding.severity() == Severity.NOTE && !finding.is(Code.BEYOND_FLY_IO));
    }

    /** Returns these explanations with the advice, if there is any, at the end of the first. */
    public Explanations withAdvice(Optional<Advice> advice) {
        List<Explanation> all = new ArrayList<>(ranked);
        advice.ifPresent(present -> all.set(0, all.getFirst().withAdvice(present.line(), present.firstHint())));
        return new Explanations(List.copyOf(all));
    }

    /** Returns the first explanation that has a trace. */
    public Optional<Explanation> firstWithTrace() {
        return ranked.stream().filter(explanation -> !explanation.trace().steps().isEmpty()).findFirst();
    }

    /** Returns the first trace, or one without steps if there is none. */
    public Trace firstTrace() {
        return firstWithTrace().map(Explanation::trace).orElse(Trace.NONE);
    }

    /** Returns the errors and the warnings, all as warnings, for a test that counts as valid despite them. */
    public Explanations asWarnings() {
        return new Explanations(
                problems().stream().map(problem -> problem.about(problem.finding().with(Severity.WARNING))).toList());
    }

    /** Returns the labels of all warnings in one line, which is empty if there are none. */
    public String warning() {
        return with(Severity.WARNING).stream().map(Explanation::label).distinct().collect(Collectors.joining(", "));
    }

    /** Returns the commands that show the warnings of other runs, in the order of {@link #warning}. */
    public List<String> warningCommands() {
        return with(Severity.WARNING).stream()
                .map(Explanation::repeat)
                .filter(command -> !command.isEmpty())
                .distinct()
                .toList();
    }

    /** Returns the explanations without those of this code. */
    public Explanations without(Code code) {
        return filter(finding -> !finding.is(code));
    }

    /** Returns the explanations whose findings meet a condition. */
    public Explanations filter(Predicate<Finding> condition) {
        return new Explanations(select(condition));
    }

    private List<Explanation> select(Predicate<Finding> condition) {
        return ranked.stream().filter(explanation -> condition.test(explanation.finding())).toList();
    }
}
