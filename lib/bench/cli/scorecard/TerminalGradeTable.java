package bench.cli.scorecard;

import module java.base;
import bench.base.term.TerminalStream;
import bench.course.grade.Grade;
import bench.run.result.Figures;

/** Formats grades as a compact, coloured table. The reason for a failure or a warning stands below its row. */
final class TerminalGradeTable implements GradeTable {

    /** The width of the program's name on a terminal. A longer name loses its beginning. */
    private static final int PROGRAM_COLUMNS = 22;

    /**
     * The format of a row on a terminal of 100 columns: mark, level, the level's name, program, four metrics, engine,
     * and verdict.
     */
    private static final String ROW_FORMAT = "%s %-3s %-24s %-" + PROGRAM_COLUMNS + "s %8s %7s %6s %6s  %-6s %s";

    /** Stands before each line of details below a row on a terminal. */
    private static final String DETAILS_INDENT = " ".repeat(6);

    /** Matches the most text that fits into the 94 columns after the indent. */
    private static final String FITTING_TEXT = "\\S.{0,93}";

    /** Matches a word that is too long for a line, such as a path. It stays whole. */
    private static final String LONG_WORD = "\\S+";

    private static final String END_OF_WORD = "(?:\\s+|$)";

    /** Finds the next line of details: as many whole words as fit, and at least one. */
    private static final Pattern DETAILS_LINE =
            Pattern.compile("(?<words>" + FITTING_TEXT + "|" + LONG_WORD + ")" + END_OF_WORD);

    private final TerminalStream out;
    private final GradeCommands commands;

    TerminalGradeTable(TerminalStream out, GradeCommands commands) {
        this.out = out;
        this.commands = commands;
    }

    @Override
    public String headings() {
        String headings =
                ROW_FORMAT.formatted(" ", "", "level", "program", "messages", "median", "max", "avail.", "engine", "");
        return out.dim(headings.stripTrailing());
    }

    @Override
    public String row(Grade grade) throws IOException {
        return metricsLine(grade) + details(grade);
    }

    private String metricsLine(Grade grade) {
        Figures metrics = grade.result().figures();
        String row =
                ROW_FORMAT.formatted(
                        GradeText.mark(grade),
                        grade.level().level(),
                        grade.level().name(),
                        shortenProgram(grade.result().program()),
                        GradeText.formatMetric(metrics.msgsPerOp()),
                        formatMillis(metrics.medianMillis()),
                        formatMillis(metrics.maxMillis()),
                        GradeText.formatMetric(metrics.okFraction()),
                        grade.result().engine(),
                        verdict(grade));
        return grade.mark() == Grade.Mark.PASSED ? out.good(row.stripTrailing()) : out.bad(row.stripTrailing());
    }

    private static String shortenProgram(String program) {
        if (program.length() <= PROGRAM_COLUMNS) {
            return program;
        }
        int keptLength = PROGRAM_COLUMNS - 1; // the ellipsis takes one column
        return "…" + program.substring(program.length() - keptLength);
    }

    private static String formatMillis(Double millis) {
        return millis == null ? "" : Math.round(millis) + "ms";
    }

    private static String verdict(Grade grade) {
        if (grade.mark() == Grade.Mark.PASSED) {
            return "";
        }
        return grade.result().isValid() ? "warning" : grade.result().ending().toString();
    }

    /**
     * Returns the lines below a row: why the test failed or warns, and how to repeat it. Each begins with a line break.
     */
    private String details(Grade grade) throws IOException {
        if (!GradeText.hasExplanation(grade.result())) {
            return "";
        }
        StringBuilder details = new StringBuilder();
        Matcher line = DETAILS_LINE.matcher(GradeText.reason(grade.result()));
        while (line.find()) {
            details.append("\n" + DETAILS_INDENT + line.group("words"));
        }
        for (String command : repeatCommands(grade)) {
            details.append("\n" + DETAILS_INDENT + "Repeat: " + command);
        }
        return details.toString();
    }

    /** Returns the commands of the runs that a pass warns about, or else the command that repeats the whole test. */
    private List<String> repeatCommands(Grade grade) throws IOException {
        List<String> ofWarnings = grade.result().findings().warningCommands();
        if (grade.result().isValid() && !ofWarnings.isEmpty()) {
            return ofWarnings;
        }
        return List.of(commands.repeatCommand(grade));
    }
}
