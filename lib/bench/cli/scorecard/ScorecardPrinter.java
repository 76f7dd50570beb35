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
import bench.course.discover.Submission;
import bench.course.grade.Grade;
import bench.course.grade.Scorecard;
import bench.program.ShellWords;
import bench.report.ClassroomTable;
import bench.run.result.Figures;
import bench.verify.TestResult;

/**
 * Prints the grades of one repository as they arrive, with a row for each program and level, and then a summary. A
 * terminal gets a compact table, with the reason for a failure or a warning below its row. A pipe gets Markdown, which
 * has more columns.
 */
final class ScorecardPrinter extends NotePrinter {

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

    private final TerminalStream out;
    private final Path repository;
    private final List<String> engineOption;

    /** The programs that could not be run, by reason. All programs of a project that does not build share a reason. */
    private final Map<Refusal, Set<String>> refusedPrograms = new LinkedHashMap<>();

    /** Why a program could not be run, in lines, with the mark of its grade. */
    private record Refusal(String mark, List<String> reason) {}

    /**
     * @param repository   the top folder of the repository
     * @param engineOption the user's {@code --engine} with its value, if any, for the commands that repeat a test
     */
    ScorecardPrinter(Context context, Path repository, List<String> engineOption) {
        super(context);
        this.out = context.out();
        this.repository = repository;
        this.engineOption = engineOption;
    }

    /** Prints the headings of the table. */
    @Override
    public void found(List<Submission> programs) {
        out.println(out.isTerminal() ? out.dim(FOR_TERMINAL.headingLines().getFirst()) : FOR_PIPE.markdown());
    }

    /** Prints the row of a grade. A program that could not be run has no row, and is listed in the summary instead. */
    @Override
    public void graded(Grade grade) throws IOException {
        super.graded(grade);
        if (grade.isStarted() && !grade.result().hasBegun()) {
            Refusal refusal = new Refusal(mark(grade), grade.result().explanationLines());
            refusedPrograms.computeIfAbsent(refusal, _ -> new LinkedHashSet<>()).add(grade.submission().shown());
        } else {
            out.println(out.isTerminal() ? terminalRow(grade) : markdownRow(grade));
        }
    }

    private String terminalRow(Grade grade) throws IOException {
        Figures metrics = grade.result().figures();
        String line =
                FOR_TERMINAL.line(
                        List.of(
                                mark(grade) + " " + grade.level().level(),
                                grade.level().name(),
                                shortenProgram(grade.result().program()),
                                grade.isStarted() ? formatMetric(metrics.msgsPerOp()) : verdict(grade),
                                formatMillis(metrics.medianMillis()),
                                formatMillis(metrics.maxMillis()),
                                formatMetric(metrics.okFraction()),
                                grade.result().engine()));
        if (!grade.isStarted()) {
            return out.dim(line);
        }
        String row = grade.mark() == Grade.Mark.PASSED ? out.good(line) : out.bad(line);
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
    private static String mark(Grade grade) {
        return switch (grade.mark()) {
            case PASSED -> "✓";
            case PASSED_WITH_WARNING -> "!";
            case FAILED -> "✗";
            case NOT_RUN -> "?";
            case NOT_STARTED -> "-";
        };
    }

    /** Returns the lowest number of messages per operation that somebody has published for a level, if one is known. */
    private static Optional<Catalogue.Published> bestPublished(Challenge level) {
        return Optional.ofNullable(Catalogue.BEST_PUBLISHED.get(level.name()));
    }

    /** Whether a test has anything to explain: a failure, or a warning after a pass. */
    private static boolean hasExplanation(Grade grade) {
        return grade.isStarted() && !grade.result().explanationLines().isEmpty();
    }

    /** Returns the verdict, with the first sentence of a failure's explanation, or with the warning of a pass. */
    private static String verdict(Grade grade) {
        if (!hasExplanation(grade)) {
            return grade.isStarted() ? "valid" : ClassroomTable.NOT_STARTED;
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

    // ---- the summary ----

    /** Prints what follows the table: the sources of published results, programs that could not run, and the score. */
    void printSummary(Scorecard card) {
        if (!out.isTerminal()) { // only the Markdown table has the column "best published"
            printSourcesOfPublished(card);
        }
        refusedPrograms.forEach(this::printRefusal);
        printScore(card);
    }

    private void printSourcesOfPublished(Scorecard card) {
        SortedSet<String> sources = new TreeSet<>();
        for (Grade grade : card.grades()) {
            Optional<Catalogue.Published> best = bestPublished(grade.level());
            if (grade.result().hasBegun() && best.isPresent()) {
                sources.add(grade.level().level() + " by " + best.get().owner() + "/" + best.get().repository());
            }
        }
        if (!sources.isEmpty()) {
            out.printf(
                    "%nBest published: msgs-per-op on upstream Maelstrom, as reported on GitHub for %s.%n",
                    String.join(", and for ", sources));
        }
    }

    private void printRefusal(Refusal refusal, Set<String> programs) {
        String names = String.join(", ", programs);
        out.printf("%n%s %s could not be run:%n%s%n", refusal.mark, names, String.join("\n", refusal.reason));
    }

    /**
     * Prints all levels with their marks in one line, to be pasted into a chat. A dot marks a level without a program.
     */
    private void printScore(Scorecard card) {
        List<String> levels = new ArrayList<>();
        for (Challenge level : Catalogue.challenges()) {
            String mark = card.bestGrade(level).map(ScorecardPrinter::mark).orElse("·");
            levels.add(mark + level.level());
        }
        String engines =
                card.results().stream()
                        .filter(TestResult::hasBegun)
                        .map(TestResult::engine)
                        .distinct()
                        .collect(Collectors.joining(", "));

        String onEngines = engines.isEmpty() ? "" : " (" + engines + ")";
        int passed = card.passedLevels().size();
        String marks = String.join(" ", levels);
        out.printf("%nGossip Glomers, %d of %d levels%s: %s%n", passed, levels.size(), onEngines, marks);
    }
}
