package bench.report.explain.source;

import module java.base;
import bench.finding.Code;
import bench.finding.Finding;
import bench.report.explain.Explanation;
import bench.report.explain.Explanations;

/**
 * The result of looking for the source lines of one explanation.
 *
 * @param explanations replace that explanation. There are two if the replay has revealed a deadlock
 * @param note         says why some or all source lines are missing
 */
record Located(List<Explanation> explanations, Optional<Finding> note) {

    private static final String OUT_OF_BUDGET =
            "the replay that records lines and fields ran out of its work budget. "
                    + "A node may spin on the clock, or compute a lot";

    private static final Finding OUT_OF_BUDGET_NOTE = Finding.of(Code.NO_SOURCE_LINES).with("reason", OUT_OF_BUDGET);

    static Located withoutNote(List<Explanation> explanations) {
        return new Located(explanations, Optional.empty());
    }

    static Located withoutLines(List<Explanation> explanations, String reason) {
        return new Located(explanations, Optional.of(Finding.of(Code.NO_SOURCE_LINES).with("reason", reason)));
    }

    static Located withSomeLines(List<Explanation> explanations, String reason) {
        return new Located(explanations, Optional.of(Finding.of(Code.SOURCE_LINES_MISSING).with("reason", reason)));
    }

    static Located outOfBudget(List<Explanation> explanations) {
        return new Located(explanations, Optional.of(OUT_OF_BUDGET_NOTE));
    }

    /** Returns the note, if there is one, in the form in which it is reported. */
    Explanations explainedNotes() {
        return Explanations.of(note.stream().toList());
    }

    boolean isOutOfBudget() {
        return note.equals(Optional.of(OUT_OF_BUDGET_NOTE));
    }
}
