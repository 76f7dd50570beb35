package bench.cli.scorecard;

import module java.base;
import bench.base.Context;
import bench.base.shell.Arguments;
import bench.base.term.TerminalStream;
import bench.base.text.Printable;
import bench.course.Catalogue;
import bench.course.Catalogue.Challenge;
import bench.course.discover.Submission;
import bench.course.grade.Grade;
import bench.course.grade.Scorecard;
import bench.program.ShellWords;
import bench.run.result.Figures;
import bench.verify.TestResult;

/**
 * Prints the grades of one repository as they arrive, with a row for each program and level, and then a summary. A
 * terminal gets a compact table. A pipe gets a Markdown table, which has more columns.
 */
final class ScorecardPrinter extends NotePrinter {

    /** The width of the program's name on a terminal. A longer name loses its beginning. */
    private static final int PROGRAM_COLUMNS = 22;

    /**
     * The format of a row on a terminal of 100 columns: mark, level, the level's name, program, four metrics, engine,
     * and verdict.
     */
    private static final String TERMINAL_ROW = "%s %-3s %-24s %-" + PROGRAM_COLUMNS + "s %8s %7s %6s %6s  %-6s %s";

    /** Stands before each line of details below a row on a terminal. */
    private static final String DETAILS_INDENT = " ".repeat(6);

    /**
     * Finds the next line of details: as many whole words as fit into the 94 columns after the indent, at least one.
     */
    private static final Pattern DETAILS_LINE = Pattern.compile("(?<words>\\S.{0,93}|\\S+)(?:\\s+|$)");

    private static final List<String> MARKDOWN_HEADINGS =
            List.of(
                    "level",
                    "challenge",
                    "command",
                    "limits",
                    "best published",
                    "msgs-per-op",
                    "median ms",
                    "max ms",
                    "availability",
                    "engine",
                    "verdict");

    /** Finds an option that sets a limit, such as {@code --max-median 400}, with the space before it. */
    private static final Pattern LIMIT_OPTION =
            Pattern.compile(" --max-(?<name>msgs-per-op|median|latency) (?<value>[0-9.]+)");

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
        out.println(out.isTerminal() ? terminalHeadings() : markdownHeadings());
    }

    /** Prints the row of a grade. A program that could not be run has no row, and is listed in the summary instead. */
    @Override
    public void graded(Grade grade) throws IOException {
        super.graded(grade);
        if (!grade.result().hasBegun()) {
            Refusal refusal = new Refusal(mark(grade), grade.result().explanationLines());
            refusedPrograms.computeIfAbsent(refusal, _ -> new LinkedHashSet<>()).add(grade.submission().shown());
        } else if (out.isTerminal()) {
            out.println(terminalRow(grade) + terminalDetails(grade));
        } else {
            out.println(markdownRow(grade));
        }
    }

    // ---- The summary ----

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
            String mark = card.best(level).map(ScorecardPrinter::mark).orElse("·");
            levels.add(mark + level.level());
        }
        String engines =
                card.results().stream()
                        .filter(TestResult::hasBegun)
                        .map(TestResult::engine)
                        .distinct()
                        .collect(Collectors.joining(", "));

        String onEngines = engines.isEmpty() ? "" : " (" + engines + ")";
        int passed = card.passed().size();
        String marks = String.join(" ", levels);
        out.printf("%nGossip Glomers, %d of %d levels%s: %s%n", passed, levels.size(), onEngines, marks);
    }

    // ---- The table on a terminal ----

    private String terminalHeadings() {
        String headings =
                TERMINAL_ROW.formatted(
                        " ", "", "level", "program", "messages", "median", "max", "avail.", "engine", "");
        return out.dim(headings.stripTrailing());
    }

    private String terminalRow(Grade grade) {
        Figures metrics = grade.result().figures();
        String row =
                TERMINAL_ROW.formatted(
                        mark(grade),
                        grade.level().level(),
                        grade.level().name(),
                        shortenProgram(grade.result().program()),
                        formatMetric(metrics.msgsPerOp()),
                        formatMillis(metrics.medianMillis()),
                        formatMillis(metrics.maxMillis()),
                        formatMetric(metrics.okFraction()),
                        grade.result().engine(),
                        terminalVerdict(grade));
        return grade.mark() == Grade.Mark.PASSED ? out.good(row.stripTrailing()) : out.bad(row.stripTrailing());
    }

    private static String shortenProgram(String program) {
        if (program.length() <= PROGRAM_COLUMNS) {
            return program;
        }
        int keptLength = PROGRAM_COLUMNS - 1; // the ellipsis takes one column
        return "…" + program.substring(program.length() - keptLength);
    }

    private static String terminalVerdict(Grade grade) {
        if (grade.mark() == Grade.Mark.PASSED) {
            return "";
        }
        return grade.result().isValid() ? "warning" : grade.result().ending().toString();
    }

    /**
     * Returns the lines below a row: why the test failed or warns, and how to repeat it. Each begins with a line break.
     */
    private String terminalDetails(Grade grade) throws IOException {
        if (!hasExplanation(grade.result())) {
            return "";
        }
        StringBuilder details = new StringBuilder();
        Matcher line = DETAILS_LINE.matcher(reason(grade.result()));
        while (line.find()) {
            details.append("\n" + DETAILS_INDENT + line.group("words"));
        }
        details.append("\n" + DETAILS_INDENT + "Repeat: " + repeatCommand(grade));
        return details.toString();
    }

    // ---- The table in Markdown ----

    private static String markdownHeadings() {
        List<String> rule = Collections.nCopies(MARKDOWN_HEADINGS.size(), "---");
        return joinCells(MARKDOWN_HEADINGS) + "\n" + joinCells(rule);
    }

    /** Returns a row with the options of the test. The options that set limits have a column of their own. */
    private String markdownRow(Grade grade) throws IOException {
        Challenge level = grade.level();
        Figures metrics = grade.result().figures();
        String options = escapePipes(testOptions(grade));
        String optionsWithoutLimits = LIMIT_OPTION.matcher(options).replaceAll("");

        return joinCells(
                Arrays.asList(
                        level.level(),
                        level.name(),
                        "`" + optionsWithoutLimits + "`",
                        limitsIn(options),
                        bestPublished(level).map(Catalogue.Published::msgsPerOp).orElse(""),
                        formatMetric(metrics.msgsPerOp()),
                        formatMetric(metrics.medianMillis()),
                        formatMetric(metrics.maxMillis()),
                        formatMetric(metrics.okFraction()),
                        grade.result().engine(),
                        escapePipes(markdownVerdict(grade))));
    }

    /** Returns the options with which {@code maelstrom test} runs a grade's program on the level's test. */
    private String testOptions(Grade grade) throws IOException {
        Challenge level = grade.level();
        Arguments options = level.optionsWith(level.headerOf(grade.submission().file()));
        return ShellWords.join(options.startingWith("--bin", grade.submission().binIn(repository)).all());
    }

    /** Returns the limits among some options, such as {@code msgs-per-op 30, median 400}. */
    private static String limitsIn(String options) {
        return LIMIT_OPTION
                .matcher(options)
                .results()
                .map(limit -> limit.group("name") + " " + limit.group("value"))
                .collect(Collectors.joining(", "));
    }

    private String markdownVerdict(Grade grade) throws IOException {
        TestResult result = grade.result();
        if (!hasExplanation(result)) {
            return "valid";
        }
        if (result.isValid()) {
            return "valid, with a warning: " + reason(result);
        }
        String sentence = reason(result).replaceFirst("(?<![.!?])$", "."); // adds a missing full stop
        return "%s: %s Repeat: `%s`".formatted(result.ending(), sentence, repeatCommand(grade));
    }

    private static String joinCells(List<String> cells) {
        return "| " + String.join(" | ", cells) + " |";
    }

    private static String escapePipes(String cell) {
        return cell.replace("|", "\\|");
    }

    // ---- Parts of both tables ----

    private static String mark(Grade grade) {
        return switch (grade.mark()) {
            case PASSED -> "✓";
            case PASSED_WITH_WARNING -> "!";
            case FAILED -> "✗";
            case NOT_RUN -> "?";
        };
    }

    /** Whether a test has anything to explain: a failure, or a warning after a pass. */
    private static boolean hasExplanation(TestResult result) {
        return !result.explanationLines().isEmpty();
    }

    /** Returns the first sentence of a failure's explanation, or the warning of a test that passed. */
    private static String reason(TestResult result) {
        return Printable.text(result.explanationLines().getFirst());
    }

    /** Returns the shell command that runs a grade's test again, with the same seed if the test had a search. */
    private String repeatCommand(Grade grade) throws IOException {
        List<String> challenge = grade.submission().challengeArguments(grade.tested(), repository);
        Arguments command = new Arguments(challenge).with(engineOption).startingWith("maelstrom");
        Optional<TestResult.Search> search = grade.result().search();
        if (search.isPresent()) {
            command = command.with(List.of("--search-seed", Long.toString(search.get().seed())));
        }

        if (Files.isSameFile(repository, context.absoluteFolder())) {
            return ShellWords.join(command.all());
        }
        return ShellWords.join(List.of("cd", repository.toString())) + " && " + ShellWords.join(command.all());
    }

    /** Returns the lowest number of messages per operation that somebody has published for a level, if one is known. */
    private static Optional<Catalogue.Published> bestPublished(Challenge level) {
        return Optional.ofNullable(Catalogue.BEST_PUBLISHED.get(level.name()));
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

    private static String formatMillis(Double millis) {
        return millis == null ? "" : Math.round(millis) + "ms";
    }
}
