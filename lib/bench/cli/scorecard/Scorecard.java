package bench.cli.scorecard;

import static bench.cli.UsageException.require;

import module java.base;
import bench.base.Context;
import bench.base.shell.Words;
import bench.base.term.TerminalStream;
import bench.cli.course.Catalogue.Challenge;
import bench.cli.course.Catalogue;
import bench.cli.course.OwnTest;
import bench.cli.print.TestResult;
import bench.cli.test.TestProcess;
import bench.program.ShellWords;
import bench.run.result.Figures;

/**
 * What the scripts of a folder reach on the levels.
 *
 * @param folder somebody's own; without one, the scripts of this repository are judged
 * @param judge  the words that choose an engine, or none
 */
public record Scorecard(Context context, TestProcess processes, Optional<Path> folder, List<String> judge) {

    /** The fewest messages between servers for each operation that anyone has published, as far as we know. */
    public static final Map<String, String> BEST_PUBLISHED = Map.of(
            "unique-ids", "0",
            "broadcast-efficient-1", "7.75",
            "broadcast-efficient-2", "1.92",
            "grow-only-counter", "0.718",
            "kafka-efficient", "1.37");

    /** For a terminal of 100 columns. */
    private static final String ROW = "%s %-3s %-24s %-22s %8s %7s %6s %6s  %-6s %s";
    private static final int SCRIPT_COLUMNS = 22;

    private static final List<String> MARKDOWN = List.of("level", "challenge", "command", "limits", "best published",
            "msgs-per-op", "median ms", "max ms", "availability", "engine", "verdict");
    private static final Pattern LIMIT = Pattern.compile(" --max-(msgs-per-op|median|latency) ([0-9.]+)");

    /** Runs the scripts on their levels one after the other, and prints a row for each. */
    List<TestResult> fill(TerminalStream out) throws IOException, InterruptedException {
        Path home = context.home();
        List<Submission> own = folder.isPresent() ? Submission.in(context, folder.get(), true) : List.of();
        require(folder.isEmpty() || !own.isEmpty(), "No script in " + folder.orElse(home) + " belongs to a level. "
                + "A script has the level's workload in its name (my_broadcast.java), or in that of its folder "
                + "(broadcast/main.py), or in a line: // test: -w broadcast");
        own.forEach(Submission::makeExecutable);
        out.println(out.isTerminal()
                ? out.dim(ROW.formatted(" ", "", "level", "script", "messages", "median", "max", "avail.", "engine",
                        "").stripTrailing())
                : "| " + String.join(" | ", MARKDOWN) + " |\n" + "| --- ".repeat(MARKDOWN.size()) + "|");
        List<TestResult> results = new ArrayList<>();
        Map<String, TestResult> refused = new LinkedHashMap<>();
        for (Challenge level : Catalogue.challenges()) {
            List<Submission> scripts = folder.isEmpty() ? List.of(new Submission(level.script(),
                    home.resolve(level.script()), List.of(level.script()), List.of(level)))
                    : own.stream().filter(each -> each.levels().contains(level)).toList();
            for (Submission submission : scripts) {
                String script = submission.shown();
                TestResult result = refused.containsKey(script) ? refused.get(script).as(level.level())
                        : processes.run(folder.orElse(home),
                                new Words(submission.challenge(level, folder.orElse(home))).with(judge),
                                TestProcess.FOREVER, level.level(), script);
                results.add(result);
                if (result.engine().isEmpty()) {
                    refused.put(script, result);
                } else {
                    out.println(out.isTerminal() ? row(out, level, result) : markdown(level, result));
                }
            }
        }
        refused.forEach((script, result) ->
                out.println("\n✗ " + script + " cannot be run:\n" + String.join("\n", result.story())));
        out.println("\n" + summary(results));
        return results;
    }

    /** All in one line, to be pasted into a chat. */
    private String summary(List<TestResult> results) {
        List<String> levels = Catalogue.challenges().stream()
                .map(level -> sign(level.level(), results) + level.level()).toList();
        return "Gossip Glomers, %d of %d levels (%s): ".formatted(
                levels.stream().filter(level -> level.matches("[✓!].*")).count(), levels.size(),
                results.stream().map(TestResult::engine).filter(name -> !name.isEmpty()).distinct()
                        .collect(Collectors.joining(", "))) + String.join(" ", levels);
    }

    /** One script that passes is enough; a dot stands for a level that no script is for. */
    private static String sign(String level, List<TestResult> results) {
        List<String> signs = results.stream().filter(result -> result.test().equals(level)).map(Scorecard::sign)
                .toList();
        return Stream.of("✓", "!", "✗").filter(signs::contains).findFirst().orElse("·");
    }

    private static String sign(TestResult result) {
        return !result.isValid() ? "✗" : result.story().isEmpty() ? "✓" : "!";
    }

    private static String verdict(TestResult result) {
        return switch (sign(result)) {
            case "✓" -> "valid";
            case "!" -> "valid, with a warning: " + result.story().getFirst();
            default -> result.ending().isJudged() ? result.ending().toString()
                    : "broken (" + result.ending().status() + ")";
        };
    }

    /** A figure as people read it; empty if there is none. */
    private static String shown(Double figure) {
        return figure == null ? ""
                : figure == Math.rint(figure) ? Long.toString(Math.round(figure)) : "%.4g".formatted(figure);
    }

    private static String millis(Double figure) {
        return figure == null ? "" : Math.round(figure) + "ms";
    }

    private static String row(TerminalStream out, Challenge level, TestResult result) {
        Figures figures = result.figures();
        String script = result.program();
        boolean isGood = sign(result).equals("✓");
        String row = ROW.formatted(sign(result), level.level(), level.name(),
                script.length() <= SCRIPT_COLUMNS ? script : script.substring(0, SCRIPT_COLUMNS - 1) + "…",
                shown(figures.msgsPerOp()), millis(figures.medianMillis()), millis(figures.maxMillis()),
                shown(figures.okFraction()), result.engine(), isGood ? "" : verdict(result)).stripTrailing();
        return isGood ? out.good(row) : out.bad(row);
    }

    /** A row with the command that repeats it. Its limits have a column of their own. */
    private String markdown(Challenge level, TestResult result) throws IOException {
        Figures figures = result.figures();
        List<String> options = folder.isEmpty() ? level.options()
                : OwnTest.ofLevel(level, folder.get().resolve(result.program()));
        String command = ShellWords.join(Stream.concat(Stream.of("--bin", result.program()), options.stream()).toList())
                .replace("|", "\\|");
        String limits = LIMIT.matcher(command).results().map(limit -> limit.group(1) + " " + limit.group(2))
                .collect(Collectors.joining(", "));
        return "| " + String.join(" | ", level.level(), level.name(), "`" + LIMIT.matcher(command).replaceAll("") + "`",
                limits, BEST_PUBLISHED.getOrDefault(level.name(), ""), shown(figures.msgsPerOp()),
                shown(figures.medianMillis()), shown(figures.maxMillis()), shown(figures.okFraction()),
                result.engine(), verdict(result)) + " |";
    }
}
