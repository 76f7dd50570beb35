package bench.report.explain;

import module java.base;
import bench.base.text.Printable;
import bench.finding.Finding;
import bench.history.Op;

/**
 * A finding in sentences, for somebody whose run has just failed.
 *
 * @param label  a few words that stand for it in a list, such as {@code a value lost}
 * @param text   what is wrong, and then how it happened
 * @param value  what all of it is about, as the report's filter takes it; mostly empty
 * @param log    what a node logged before it ended
 * @param source the lines of the program behind it
 */
public record Explanation(Finding finding, String label, List<String> text, Hint advice, String value,
                          List<String> log, List<SourceExcerpt> source) {

    static final int MAX_LINES = 8;

    public Explanation(Finding finding, String label, List<String> text, Hint advice) {
        this(finding, label, text, advice, "", List.of(), List.of());
    }

    /** The lines of the advice. */
    public List<String> hint() {
        return advice.lines();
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
        return Printable.lines("Note: " + String.join("\n      ", text));
    }

    /** How it happened. */
    public List<String> lines() {
        return text.subList(1, text.size());
    }

    public Explanation and(List<String> moreLines) {
        return withText(Stream.concat(text.stream(), moreLines.stream()).toList());
    }

    public Explanation withText(List<String> better) {
        return new Explanation(finding, label, better, advice, value, log, source);
    }

    public Explanation withHint(Hint better) {
        return new Explanation(finding, label, text, better, value, log, source);
    }

    public Explanation withValue(String other) {
        return new Explanation(finding, label, text, advice, other, log, source);
    }

    public Explanation with(Finding other) {
        return new Explanation(other, label, text, advice, value, log, source);
    }

    public Explanation withOperations(List<Op> proof) {
        return with(finding.provenBy(proof.stream().map(Op::index).toList(), finding.messages()));
    }

    public Explanation withMessages(List<Long> proof) {
        return with(finding.provenBy(finding.operations(), proof));
    }

    public Explanation withSource(List<SourceExcerpt> excerpts) {
        return new Explanation(finding.withStack(excerpts.stream().map(SourceExcerpt::frame).toList()), label, text,
                advice, value, log, excerpts);
    }

    Explanation shortened(int maxLines) {
        return withText(text.stream().limit(maxLines).toList());
    }
}
