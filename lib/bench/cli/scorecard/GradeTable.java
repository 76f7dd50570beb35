package bench.cli.scorecard;

import module java.base;
import bench.base.Context;
import bench.base.shell.Arguments;
import bench.base.term.TerminalStream;
import bench.base.text.LineWrapper;
import bench.base.text.Printable;
import bench.base.text.Table;
import bench.base.text.Table.Column;
import bench.course.Catalogue;
import bench.course.Catalogue.Challenge;
import bench.course.grade.Grade;
import bench.program.ShellWords;
import bench.run.result.Figures;
import bench.verify.TestResult;

/**
 * Formats the table of a scorecard, which has a row for each program and level. A terminal gets a compact table, with
 * the reason for a failure or a warning below its row. A pipe gets Markdown, which has more columns.
 *
 * @param repository   the top folder of the graded repository
 * @param engineOption the user's {@code --engine} with its value, if any, for the commands that repeat a test
 */
record GradeTable(Context context, Path repository, List<String> engineOption) {

    /** The width of the terminal that the table fits, in characters. */
    private static final int TERMINAL_WIDTH = 100;

    /** The width of the program's name on a terminal. A longer name loses its beginning. */
    private static final int PROGRAM_WIDTH = 22;

    /** The indent of the lines below a row on a terminal. */
    private static final int DETAILS_INDENT = 7;

    /** Rows are printed as they arrive, so each column has a width that its cells do not exceed. */
    private static final Table FOR_TERMINAL =
            new Table(
                    List.of(
                            Column.text("").withMinWidth("✓ 3a".length()),
                            Column.text("level").withMinWidth(24),
                            Column.text("program").withMinWidth(PROGRAM_WIDTH),
                            Column.number("messages"),
                            Column.number("median"),
                            Column.number("max").withMinWidth("1000ms".length()),
                            Column.number("avail."),
                            Column.text("engine")),
                    List.of());

    private static final Table FOR_PIPE =
            new Table(
                    List.of(
                            Column.text("level"),
                            Column.text("challenge"),
                            Column.code("command"),
                            Column.text("limits"),
                            Column.number("best published"),
                            Column.number("msgs-per-op"),
                            Column.number("median ms"),
                            Column.number("max ms"),
                            Column.number("availability"),
                            Column.text("engine"),
                            Column.text("verdict"),
                            Column.code("repeat")),
                    List.of());

    /** The limits of a level, each of which is an option such as {@code --max-median}. */
    private static final List<String> LIMITS = List.of("msgs-per-op", "median", "latency");

    /** A metric with four digits or more before the point is rounded to a whole number. */
    private static final double MIN_ROUNDED_METRIC = 1_000;

    /** Returns the lines above the first row, without a final line break. */
    String headings() {
        TerminalStream out = context.out();
        return out.isTerminal() ? out.dim(FOR_TERMINAL.headingLines().getFirst()) : FOR_PIPE.markdown();
    }

    /** Returns the lines for a grade whose test has begun, without a final line break. */
    String row(Grade grade) throws IOException {
        return context.out().isTerminal() ? terminalRow(grade) : markdownRow(grade);
    }

    private String terminalRow(Grade grade) throws IOException {
        Figures metrics = grade.result().figures();
        String line =
                FOR_TERMINAL.line(
                        List.of(
                                mark(grade) + " " + grade.level().level(),
                                grade.level().name(),
                                shortenProgram(grade.result().program()),
                                formatMetric(metrics.msgsPerOp()),
                                formatMillis(metrics.medianMillis()),
                                formatMillis(metrics.maxMillis()),
                                formatMetric(metrics.okFraction()),
                                grade.result().engine()));
        String row = grade.mark() == Grade.Mark.PASSED ? context.out().good(line) : context.out().bad(line);
        if (!hasExplanation(grade)) {
            return row;
        }

        String indent = " ".repeat(DETAILS_INDENT);
        List<String> lines = new ArrayList<>(List.of(row));
        lines.add(LineWrapper.wrap(indent + Printable.text(verdict(grade)), DETAILS_INDENT, TERMINAL_WIDTH));
        repeatCommands(grade).forEach(command -> lines.add(indent + "Repeat: " + command));
        return String.join("\n", lines);
    }

    /** Returns a row with the options of the test. The options that set limits have a column of their own. */
    private String markdownRow(Grade grade) throws IOException {
        Challenge level = grade.level();
        Arguments options = level.optionsWith(level.headerOf(grade.submission().file()));
        List<String> limits = new ArrayList<>();
        for (String limit : LIMITS) {
            options.value("--max-" + limit).ifPresent(value -> limits.add(limit + " " + value));
            options = options.without("--max-" + limit);
        }

        Figures metrics = grade.result().figures();
        return FOR_PIPE.markdownLine(
                List.of(
                        level.level(),
                        level.name(),
                        ShellWords.join(
                                options.startingWith("--bin", grade.submission().binRelativeTo(repository)).all()),
                        String.join(", ", limits),
                        bestPublished(level).map(Catalogue.Published::msgsPerOp).orElse(""),
                        formatMetric(metrics.msgsPerOp()),
                        formatMetric(metrics.medianMillis()),
                        formatMetric(metrics.maxMillis()),
                        formatMetric(metrics.okFraction()),
                        grade.result().engine(),
                        verdict(grade),
                        hasExplanation(grade) ? String.join("; ", repeatCommands(grade)) : ""));
    }

    /** Returns the one character that stands for a grade. */
    static String mark(Grade grade) {
        return switch (grade.mark()) {
            case PASSED -> "✓";
            case PASSED_WITH_WARNING -> "!";
            case FAILED -> "✗";
            case NOT_RUN -> "?";
        };
    }

    /** Returns the lowest number of messages per operation that somebody has published for a level, if one is known. */
    static Optional<Catalogue.Published> bestPublished(Challenge level) {
        return Optional.ofNullable(Catalogue.BEST_PUBLISHED.get(level.name()));
    }

    /** Whether a test has anything to explain: a failure, or a warning after a pass. */
    private static boolean hasExplanation(Grade grade) {
        return !grade.result().explanationLines().isEmpty();
    }

    /** Returns the verdict, with the first sentence of a failure's explanation, or with the warning of a pass. */
    private static String verdict(Grade grade) {
        if (!hasExplanation(grade)) {
            return "valid";
        }
        TestResult result = grade.result();
        String verdict = result.isValid() ? "valid, with a warning" : result.ending().toString();
        return verdict + ": " + result.explanationLines().getFirst();
    }

    /** Returns the commands of the runs that a pass warns about, or else the command that repeats the whole test. */
    private List<String> repeatCommands(Grade grade) throws IOException {
        List<String> ofWarnings = grade.result().findings().warningCommands();
        if (grade.result().isValid() && !ofWarnings.isEmpty()) {
            return ofWarnings;
        }

        List<String> challenge = grade.submission().challengeArguments(grade.testedLevel(), repository);
        Arguments command = new Arguments(challenge).with(engineOption).startingWith("maelstrom");
        Optional<TestResult.Search> search = grade.result().search();
        if (search.isPresent()) {
            command = command.with(List.of("--search-seed", Long.toString(search.get().seed())));
        }
        boolean isInRepository = Files.isSameFile(repository, context.absoluteFolder());
        String changeFolder = isInRepository ? "" : ShellWords.join(List.of("cd", repository.toString())) + " && ";
        return List.of(changeFolder + ShellWords.join(command.all()));
    }

    private static String shortenProgram(String program) {
        if (program.length() <= PROGRAM_WIDTH) {
            return program;
        }
        int keptLength = PROGRAM_WIDTH - 1; // the ellipsis takes one column
        return "…" + program.substring(program.length() - keptLength);
    }

    private static String formatMillis(Double millis) {
        return millis == null ? "" : Math.round(millis) + "ms";
    }

    /** Returns a metric as a whole number or with four significant digits, or "" for null. */
    private static String formatMetric(Double metric) {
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
