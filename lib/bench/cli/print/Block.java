package bench.cli.print;

import module java.base;
import bench.base.text.Table;
import bench.finding.Frame;
import bench.report.explain.Explanation;
import bench.report.explain.trace.Trace;
import bench.report.explain.trace.print.ExplanationLayout;
import com.fasterxml.jackson.annotation.JsonTypeInfo;

/** One part of a {@link Page}. It says what to show, and knows nothing of the window's width or of colours. */
@JsonTypeInfo(use = JsonTypeInfo.Id.CLASS)
public sealed interface Block {

    /** What a text means for the reader. A terminal shows that as a colour. */
    enum Tone {
        PLAIN,
        GOOD,
        BAD,
        DOUBTFUL,
        DIM
    }

    /** How much of a trace is shown. */
    enum Extent {
        /** The most important steps, without the routine of init and topology. */
        BRIEF,
        /** The most important steps. */
        USUAL,
        /** All steps, and their source code unless that is too long. */
        ALL_STEPS,
        /** All steps with all their source code. */
        UNABRIDGED
    }

    /** An empty line. Several gaps in a row count as one. */
    record Gap() implements Block {}

    /**
     * Text that keeps its line breaks and gets no others, such as a verdict or a scenario.
     *
     * @param remark follows the text without its colour
     */
    record Line(Tone tone, String text, String remark) implements Block {}

    /**
     * Text that is wrapped to the window.
     *
     * @param indent the columns by which continuation lines are indented
     */
    record Prose(Tone tone, String text, int indent) implements Block {}

    /** Lines beside a label such as {@code Messages}, wrapped to the window. A fact without lines is not shown. */
    record Fact(Tone tone, String label, List<String> lines) implements Block {}

    /** A command or a path beside a label such as {@code Repeat}. It is not wrapped, so that it can be copied. */
    record Verbatim(String label, String text) implements Block {}

    /** A table after a gap. A table without rows is not shown. */
    record Tabular(Table table) implements Block {}

    /** Excerpts of the node's source around the marked lines, after a gap. */
    record Excerpts(List<Trace.Code> listing, List<Frame> marked) implements Block {}

    /**
     * Errors and warnings: the first with its whole explanation and its trace, and each further one in a line.
     *
     * @param ranked  has at least one
     * @param remarks stand right below the title of the first
     */
    record Problems(List<Explanation> ranked, List<String> remarks, Extent extent) implements Block {

        ExplanationLayout layOutFirst() {
            return switch (extent) {
                case BRIEF -> ExplanationLayout.ofFailureInBrief(ranked.getFirst());
                case USUAL -> ExplanationLayout.ofFailure(ranked.getFirst());
                case ALL_STEPS -> ExplanationLayout.withAllSteps(ranked.getFirst());
                case UNABRIDGED -> ExplanationLayout.unabridged(ranked.getFirst());
            };
        }
    }

    /** The headline of the last {@link Problems} again, if the blocks since then have scrolled it off a console. */
    record HeadlineReminder() implements Block {}

    /** The trace of a short scenario that has passed. */
    record PassingSteps(Explanation pass) implements Block {}
}
