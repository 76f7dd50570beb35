package bench.cli.scorecard;

import module java.base;
import bench.base.text.Printable;
import bench.course.grade.Grade;
import bench.verify.TestResult;

/** Formats the parts of a grade that the scorecard shows both on a terminal and in Markdown. */
final class GradeText {

    /** A metric with four digits or more before the point is rounded to a whole number. */
    private static final double MIN_ROUNDED_METRIC = 1_000;

    private GradeText() {}

    /** Returns the one character that stands for a grade. */
    static String mark(Grade grade) {
        return switch (grade.mark()) {
            case PASSED -> "✓";
            case PASSED_WITH_WARNING -> "!";
            case FAILED -> "✗";
            case NOT_RUN -> "?";
        };
    }

    /** Whether a test has anything to explain: a failure, or a warning after a pass. */
    static boolean hasExplanation(TestResult result) {
        return !result.explanationLines().isEmpty();
    }

    /** Returns the first sentence of a failure's explanation, or the warning of a test that passed. */
    static String reason(TestResult result) {
        return Printable.text(result.explanationLines().getFirst());
    }

    /** Returns a metric as a whole number or with four significant digits, or "" for null. */
    static String formatMetric(Double metric) {
        if (metric == null) {
            return "";
        }
        boolean isWhole = metric == Math.rint(metric);
        if (isWhole || metric >= MIN_ROUNDED_METRIC) {
            return Long.toString(Math.round(metric));
        }
        return "%.4g".formatted(metric);
    }
}
