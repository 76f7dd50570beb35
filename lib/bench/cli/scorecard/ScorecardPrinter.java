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

/** Prints the grades of one repository as they arrive: as a table on a terminal, and as Markdown in a pipe. */
final class ScorecardPrinter extends NotePrinter {

    /** For a terminal of 100 columns. */
    private static final String ROW = "%s %-3s %-24s %-22s %8s %7s %6s %6s  %-6s %s";

    private static final int SCRIPT_COLUMNS = 22;
    private static final String INDENT = " ".repeat(6);

    /** As much of a sentence as fits on an indented line. */
    private static final Pattern LINE = Pattern.compile("(\\S.{0,93}|\\S+)(?:\\s+|$)");

    private static final List<String> MARKDOWN =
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
    private static final Pattern LIMIT = Pattern.compile(" --max-(msgs-per-op|median|latency) ([0-9.]+)");

    private final TerminalStream out;
    private final Path top;
    private final List<String> engineOption;
    private final Map<Refusal, Set<String>> refused = new LinkedHashMap<>();

    /** Why programs could not be run. All those of a project that does not build have the same reason. */
    private record Refusal(String sign, List<String> reason) {}

    /** @param engineOption is added to the commands that repeat a test */
    ScorecardPrinter(Context context, Path top, List<String> engineOption) {
        super(context);
        this.out = context.out();
        this.top = top;
        this.engineOption = engineOption;
    }

    @Override
    public void found(List<Submission> programs) {
        out.println(
                out.isTerminal()
                        ? out.dim(
                                ROW.formatted(
                                                " ",
                                                "",
                                                "level",
                                                "program",
                                                "messages",
                                                "median",
                                                "max",
                                                "avail.",
                                                "engine",
                                                "")
                                        .stripTrailing())
                        : "| " + String.join(" | ", MARKDOWN) + " |\n" + "| --- ".repeat(MARKDOWN.size()) + "|");
    }

    @Override
    public void graded(Grade grade) throws IOException {
        super.graded(grade);
        if (grade.result().hasBegun()) {
            out.println(
                    !out.isTerminal()
                            ? markdown(grade)
                            : row(out, grade) + details(grade.tested(), grade.submission(), grade.result()));
        } else {
            refused.computeIfAbsent(new Refusal(sign(grade), grade.result().story()), _ -> new LinkedHashSet<>())
                    .add(grade.submission().shown());
        }
    }

    /** Ends with all levels in one line, to be pasted into a chat. A dot stands for a level without a program. */
    void printSummary(Scorecard card) {
        if (!out.isTerminal()) { // only the table in Markdown has that column
            printSources(card);
        }
        refused.forEach((refusal, programs) ->
                out.printf(
                        "%n%s %s could not be run:%n%s%n",
                        refusal.sign, String.join(", ", programs), String.join("\n", refusal.reason)));
        List<String> levels =
                Catalogue.challenges().stream()
                        .map(level -> card.best(level).map(ScorecardPrinter::sign).orElse("·") + level.level())
                        .toList();
        String engines =
                card.results().stream()
                        .filter(TestResult::hasBegun)
                        .map(TestResult::engine)
                        .distinct()
                        .collect(Collectors.joining(", "));
        out.printf(
                "%nGossip Glomers, %d of %d levels%s: %s%n",
                card.passed().size(),
                levels.size(),
                engines.isEmpty() ? "" : " (" + engines + ")",
                String.join(" ", levels));
    }

    /** Says where the published figures in the table come from. */
    private void printSources(Scorecard card) {
        List<String> sources =
                card.grades().stream()
                        .filter(grade -> grade.result().hasBegun())
                        .map(Grade::level)
                        .flatMap(level ->
                                published(level).stream()
                                        .map(figure ->
                                                level.level() + " by " + figure.owner() + "/" + figure.repository()))
                        .distinct()
                        .sorted()
                        .toList();
        if (!sources.isEmpty()) {
            out.printf(
                    "%nBest published: msgs-per-op on upstream Maelstrom, as reported on GitHub for %s.%n",
                    String.join(", and for ", sources));
        }
    }

    private static Optional<Catalogue.Published> published(Challenge level) {
        return Optional.ofNullable(Catalogue.BEST_PUBLISHED.get(level.name()));
    }

    private static String sign(Grade grade) {
        return switch (grade.mark()) {
            case PASSED -> "✓";
            case PASSED_WITH_WARNING -> "!";
            case FAILED -> "✗";
            case NOT_RUN -> "?";
        };
    }

    /** The first sentence of a failure's explanation, or the warning of a test that passed. */
    private static String reason(TestResult result) {
        return Printable.text(result.story().getFirst());
    }

    /** The command that runs a test again, with the same seed if the test had a search. */
    private String repeatCommand(Challenge level, Submission submission, TestResult result) throws IOException {
        Arguments command =
                new Arguments(submission.challenge(level, top))
                        .with(engineOption)
                        .startingWith("maelstrom")
                        .with(
                                result.search()
                                        .map(search -> List.of("--search-seed", Long.toString(search.seed())))
                                        .orElse(List.of()));
        return (Files.isSameFile(top, context.absoluteFolder())
                        ? ""
                        : ShellWords.join(List.of("cd", top.toString())) + " && ")
                + ShellWords.join(command.all());
    }

    /** The lines below a row on a terminal: why the test failed or warns, and how to repeat it. */
    private String details(Challenge level, Submission submission, TestResult result) throws IOException {
        if (result.story().isEmpty()) {
            return "";
        }
        return Stream.concat(
                        LINE.matcher(reason(result)).results().map(line -> line.group(1)),
                        Stream.of("Repeat: " + repeatCommand(level, submission, result)))
                .map(line -> "\n" + INDENT + line)
                .collect(Collectors.joining());
    }

    /** A figure as people read it; empty if there is none. One with four digits or more is rounded. */
    private static String shown(Double figure) {
        return figure == null
                ? ""
                : figure == Math.rint(figure) || figure >= 1_000
                        ? Long.toString(Math.round(figure))
                        : "%.4g".formatted(figure);
    }

    private static String millis(Double figure) {
        return figure == null ? "" : Math.round(figure) + "ms";
    }

    private static String row(TerminalStream out, Grade grade) {
        Challenge level = grade.level();
        TestResult result = grade.result();
        Figures figures = result.figures();
        String script = result.program();
        boolean isGood = grade.mark() == Grade.Mark.PASSED;
        String row =
                ROW.formatted(
                                sign(grade),
                                level.level(),
                                level.name(),
                                script.length() <= SCRIPT_COLUMNS
                                        ? script
                                        : "…" + script.substring(script.length() - SCRIPT_COLUMNS + 1),
                                shown(figures.msgsPerOp()),
                                millis(figures.medianMillis()),
                                millis(figures.maxMillis()),
                                shown(figures.okFraction()),
                                result.engine(),
                                isGood ? "" : result.isValid() ? "warning" : result.ending())
                        .stripTrailing();
        return isGood ? out.good(row) : out.bad(row);
    }

    /** A row with the command that repeats it. Its limits have a column of their own. */
    private String markdown(Grade grade) throws IOException {
        Challenge level = grade.level();
        TestResult result = grade.result();
        Figures figures = result.figures();
        List<String> options = level.optionsWith(level.headerOf(grade.submission().file())).all();
        String bin = grade.submission().binIn(top);
        String command =
                ShellWords.join(Stream.concat(Stream.of("--bin", bin), options.stream()).toList()).replace("|", "\\|");
        String verdict =
                result.story().isEmpty()
                        ? "valid"
                        : result.isValid()
                                ? "valid, with a warning: " + reason(result)
                                : "%s: %s Repeat: `%s`"
                                        .formatted(
                                                result.ending(),
                                                reason(result).replaceFirst("(?<![.!?])$", "."),
                                                repeatCommand(grade.tested(), grade.submission(), result));
        String limits =
                LIMIT.matcher(command)
                        .results()
                        .map(limit -> limit.group(1) + " " + limit.group(2))
                        .collect(Collectors.joining(", "));
        return "| "
                + String.join(
                        " | ",
                        level.level(),
                        level.name(),
                        "`" + LIMIT.matcher(command).replaceAll("") + "`",
                        limits,
                        published(level).map(Catalogue.Published::msgsPerOp).orElse(""),
                        shown(figures.msgsPerOp()),
                        shown(figures.medianMillis()),
                        shown(figures.maxMillis()),
                        shown(figures.okFraction()),
                        result.engine(),
                        verdict.replace("|", "\\|"))
                + " |";
    }
}
