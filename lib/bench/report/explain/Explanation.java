package bench.report.explain;

import module java.base;

import bench.base.text.Printable;
import bench.finding.Finding;
import bench.report.explain.trace.Trace;

/**
 * A finding in sentences, for somebody whose run has just failed.
 *
 * @param label  a few words that stand for the finding in a list, such as {@code a value lost}
 * @param text   the title, which says what is wrong, and then the lines that say how it happened
 * @param hint   the rule that was broken, or advice on what to do
 * @param value  the value that was lost or slow, as JSON for the filter of the web page; empty for other findings
 * @param log    the last lines that a node logged before it aborted the run; empty for other findings
 * @param source the lines of the user's program that the finding points to
 * @param trace  the steps that led to the finding. Only the first finding of a run has any
 * @param repeat the command that repeats the finding's run, if the test does not show that run; otherwise empty
 * @param firstHint the number of the first hint of the test's level that can still help; 0 if that is not known
 */
public record Explanation(
        Finding finding,
        String label,
        List<String> text,
        List<String> hint,
        String value,
        List<String> log,
        List<SourceExcerpt> source,
        Trace trace,
        String repeat,
        int firstHint) {

    /** What an explanation says of its finding, apart from the trace and the source lines. */
    public record Sentences(String label, List<String> text, List<String> hint, String value, List<String> log) {

        /** Returns sentences that follow no value through the trace, and quote no log. */
        public static Sentences of(String label, List<String> text, List<String> hint) {
            return new Sentences(label, text, hint, "", List.of());
        }
    }

    /** Returns an explanation that has only sentences, and neither source lines nor a trace. */
    public static Explanation of(Finding finding, Sentences sentences) {
        return new Explanation(
                finding,
                sentences.label,
                sentences.text,
                sentences.hint,
                sentences.value,
                sentences.log,
                /* source= */ List.of(),
                Trace.NONE,
                /* repeat= */ "",
                /* firstHint= */ 0);
    }

    /** Returns the same explanation for another finding, such as one with a lower severity. */
    Explanation about(Finding other) {
        return new Explanation(other, label, text, hint, value, log, source, trace, repeat, firstHint);
    }

    /** Returns this explanation for a test that does not show the finding's run. The command repeats that run. */
    public Explanation shownBy(String command) {
        Finding withoutEvidence = finding.withEvidence(List.of(), List.of()); // only a stored run can resolve that
        return new Explanation(withoutEvidence, label, text, hint, value, log, source, trace, command, firstHint);
    }

    /** Returns this explanation with advice as its last line, and with the hint that follows from that advice. */
    Explanation withAdvice(String line, int hintNumber) {
        List<String> all = Stream.concat(text.stream(), Stream.of(line)).toList();
        return new Explanation(finding, label, all, hint, value, log, source, trace, repeat, hintNumber);
    }

    /** Returns the first line of the text, which says what is wrong. */
    public String title() {
        return text.getFirst();
    }

    /** Returns the lines below the title, which say how it happened. */
    public List<String> lines() {
        return text.subList(1, text.size());
    }

    /**
     * Returns one line for a list of runs, usually the title. A run that could not finish gets the label instead,
     * because its title may say no more than "The test was aborted".
     */
    public String oneLineSummary() {
        return finding.kind() == Finding.Kind.BREAKDOWN ? label : title();
    }

    /** Returns the whole text as one note or warning, as it is printed when the bench falls back to a weaker test. */
    public String asNote() {
        String prefix = finding.severity() == Finding.Severity.NOTE ? "Note: " : "Warning: ";
        return Printable.lines(prefix + String.join("\n      ", text));
    }

    /**
     * Returns the excerpts that are printed outside the trace. If there is a trace, it shows the excerpts that belong
     * to messages, so those are left out here.
     */
    public List<SourceExcerpt> sourceBesideTrace() {
        return source.stream().filter(excerpt -> trace.steps().isEmpty() || excerpt.messages().isEmpty()).toList();
    }
}
