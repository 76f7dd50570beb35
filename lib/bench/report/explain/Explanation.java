package bench.report.explain;

import module java.base;
import bench.base.text.Printable;
import bench.finding.Finding;
import bench.history.Op;
import bench.report.explain.trace.Trace;

/**
 * A finding in sentences, for somebody whose run has just failed.
 *
 * @param label  a few words that stand for it in a list, such as {@code a value lost}
 * @param text   what is wrong, and then how it happened
 * @param hint   the rule that it breaks
 * @param value  what all of it is about, as the report's filter takes it; mostly empty
 * @param log    what a node logged before it ended
 * @param source the lines of the program behind it
 * @param trace  the steps that led to it. Only the leading finding of a run has any
 */
public record Explanation(
        Finding finding,
        String label,
        List<String> text,
        List<String> hint,
        String value,
        List<String> log,
        List<SourceExcerpt> source,
        Trace trace) {

    public Explanation(Finding finding, String label, List<String> text, List<String> hint) {
        this(finding, label, text, hint, "", List.of(), List.of(), Trace.NONE);
    }

    public String title() {
        return text.getFirst();
    }

    /** What went wrong, in a line for a list of runs. */
    public String brief() {
        return finding.kind() == Finding.Kind.BREAKDOWN ? label : title();
    }

    /** The whole text, for a fallback. */
    public String asNote() {
        String label = finding.severity() == Finding.Severity.NOTE ? "Note: " : "Warning: ";
        return Printable.lines(label + String.join("\n      ", text));
    }

    /** How it happened. */
    public List<String> lines() {
        return text.subList(1, text.size());
    }

    public Explanation and(List<String> moreLines) {
        return withText(Stream.concat(text.stream(), moreLines.stream()).toList());
    }

    public Explanation withText(List<String> better) {
        return new Explanation(finding, label, better, hint, value, log, source, trace);
    }

    public Explanation withHint(List<String> better) {
        return new Explanation(finding, label, text, better, value, log, source, trace);
    }

    public Explanation withLog(List<String> other) {
        return new Explanation(finding, label, text, hint, value, other, source, trace);
    }

    public Explanation withValue(String other) {
        return new Explanation(finding, label, text, hint, other, log, source, trace);
    }

    public Explanation with(Finding other) {
        return new Explanation(other, label, text, hint, value, log, source, trace);
    }

    public Explanation withOperations(List<Op> proof) {
        return with(finding.provenBy(proof.stream().map(Op::index).toList(), finding.messages()));
    }

    public Explanation withMessages(List<Long> proof) {
        return with(finding.provenBy(finding.operations(), proof));
    }

    public Explanation withSource(List<SourceExcerpt> excerpts) {
        return new Explanation(
                finding.withStack(excerpts.stream().map(SourceExcerpt::frame).toList()),
                label,
                text,
                hint,
                value,
                log,
                excerpts,
                trace);
    }

    public Explanation with(Trace other) {
        return new Explanation(finding, label, text, hint, value, log, source, other);
    }

    /** The excerpts that no step of the trace has. */
    public List<SourceExcerpt> sourceBesideTrace() {
        return source.stream().filter(line -> trace.steps().isEmpty() || line.messages().isEmpty()).toList();
    }
}
