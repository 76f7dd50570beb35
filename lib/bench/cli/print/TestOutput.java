package bench.cli.print;

import module java.base;
import bench.base.term.HeldOutput;
import bench.base.term.TerminalStream;
import bench.finding.Finding;
import bench.report.explain.FindingText;

/**
 * The output of one test, which can be <i>held</i> in a buffer until it is known whether the user needs to see it.
 *
 * <p>Two kinds of finding must reach the user even if the held output is discarded. A note is remembered, and printed
 * again in that case. A fallback, which says that the nodes run in a weaker or slower way than the bench prefers, is
 * never held.
 */
final class TestOutput {

    private final TerminalStream console;
    private final HeldOutput held;
    private final TerminalStream stream;

    /** The notes in the held output. */
    private final List<Finding> heldNotes = new ArrayList<>();

    /** A fallback is printed only once, although planning, a run and a restart may all report it. */
    private final Set<Finding> printedFallbacks = new HashSet<>();

    /** @param console the real stdout */
    TestOutput(TerminalStream console) {
        this.console = console;
        this.held = new HeldOutput(console);
        this.stream = console.redirectedTo(held);
    }

    /** Returns the stream for all output that may be held. It writes straight to the console until {@link #hold}. */
    TerminalStream stream() {
        return stream;
    }

    /** Collects all further output in the buffer, until it is released or discarded. */
    void hold() {
        held.hold();
    }

    boolean isHolding() {
        return held.isHolding();
    }

    /** Prints the held output, and stops holding. */
    void release() {
        held.release();
        heldNotes.clear();
    }

    /** Drops the held output with its notes, and stops holding. */
    void discardAll() {
        held.discard();
        heldNotes.clear();
    }

    /** Prints only the notes of the held output, drops the rest, and stops holding. */
    void releaseOnlyNotes() {
        held.discard();
        new FindingPrinter(stream).printAlone(heldNotes);
    }

    /** Prints a finding that belongs to no single run. */
    void printFinding(Finding finding) {
        if (finding.kind() == Finding.Kind.FALLBACK) {
            boolean isNew = printedFallbacks.add(finding);
            if (isNew) {
                new FindingPrinter(console).printAlone(FindingText.of(finding));
            }
            return;
        }

        new FindingPrinter(stream).printAlone(FindingText.of(finding));
        if (held.isHolding() && finding.severity() == Finding.Severity.NOTE) {
            heldNotes.add(finding);
        }
    }
}
