package bench.cli.scorecard;

import module java.base;
import bench.course.Catalogue;
import bench.course.Catalogue.Challenge;
import bench.course.grade.Grade;
import bench.run.result.Figures;
import bench.verify.TestResult;

/** Formats grades as a Markdown table. It has more columns than a terminal fits, such as each test's options. */
final class MarkdownGradeTable implements GradeTable {

    private static final List<String> HEADINGS =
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

    private final GradeCommands commands;

    MarkdownGradeTable(GradeCommands commands) {
        this.commands = commands;
    }

    @Override
    public String headings() {
        List<String> rule = Collections.nCopies(HEADINGS.size(), "---");
        return joinCells(HEADINGS) + "\n" + joinCells(rule);
    }

    /** Returns a row with the options of the test. The options that set limits have a column of their own. */
    @Override
    public String row(Grade grade) throws IOException {
        Challenge level = grade.level();
        Figures metrics = grade.result().figures();
        String options = escapePipes(commands.testOptions(grade));
        String optionsWithoutLimits = LIMIT_OPTION.matcher(options).replaceAll("");

        return joinCells(
                Arrays.asList(
                        level.level(),
                        level.name(),
                        "`" + optionsWithoutLimits + "`",
                        limitsIn(options),
                        bestPublished(level).map(Catalogue.Published::msgsPerOp).orElse(""),
                        GradeText.formatMetric(metrics.msgsPerOp()),
                        GradeText.formatMetric(metrics.medianMillis()),
                        GradeText.formatMetric(metrics.maxMillis()),
                        GradeText.formatMetric(metrics.okFraction()),
                        grade.result().engine(),
                        escapePipes(verdict(grade))));
    }

    /** Returns the limits among some options, such as {@code msgs-per-op 30, median 400}. */
    private static String limitsIn(String options) {
        return LIMIT_OPTION
                .matcher(options)
                .results()
                .map(limit -> limit.group("name") + " " + limit.group("value"))
                .collect(Collectors.joining(", "));
    }

    private String verdict(Grade grade) throws IOException {
        TestResult result = grade.result();
        if (!GradeText.hasExplanation(result)) {
            return "valid";
        }
        if (result.isValid()) {
            StringBuilder text = new StringBuilder("valid, with a warning: " + GradeText.reason(result));
            for (String command : result.findings().warningCommands()) {
                text.append(". Repeat: `%s`".formatted(command));
            }
            return text.toString();
        }
        String sentence = GradeText.reason(result).replaceFirst("(?<![.!?])$", "."); // adds a missing full stop
        return "%s: %s Repeat: `%s`".formatted(result.ending(), sentence, commands.repeatCommand(grade));
    }

    /** Returns the lowest number of messages per operation that somebody has published for a level, if one is known. */
    static Optional<Catalogue.Published> bestPublished(Challenge level) {
        return Optional.ofNullable(Catalogue.BEST_PUBLISHED.get(level.name()));
    }

    private static String joinCells(List<String> cells) {
        return "| " + String.join(" | ", cells) + " |";
    }

    private static String escapePipes(String cell) {
        return cell.replace("|", "\\|");
    }
}
