package bench.cli.scorecard;

import static bench.base.UsageException.require;

import module java.base;
import bench.base.os.BackgroundTask;
import bench.base.shell.Words;
import bench.base.term.Printable;
import bench.base.term.TerminalStream;
import bench.base.term.WaitNotice;
import bench.check.Status;
import bench.cli.test.TestProcess;
import bench.course.Catalogue.Challenge;
import bench.course.Catalogue;
import bench.course.OwnTest;
import bench.course.Progress;
import bench.course.discover.Submission;
import bench.course.discover.SubmissionFinder;
import bench.course.grade.LevelScheduler;
import bench.program.Builder;
import bench.program.ShellWords;
import bench.run.result.Figures;
import bench.verify.FailureMemory;
import bench.verify.TestResult;

/**
 * Tests the programs of one folder on their levels, and prints the results.
 *
 * @param folder      somebody's own; without one, the scripts of this repository are judged
 * @param judge       the words that choose an engine, or none
 * @param isSimulated whether that engine is the simulator, for all programs that it can run
 */
public record Scorecard(Builder builder, TestProcess processes, Optional<Path> folder, List<String> judge,
                        boolean isSimulated) {

    /** For a terminal of 100 columns. */
    private static final String ROW = "%s %-3s %-24s %-22s %8s %7s %6s %6s  %-6s %s";
    private static final int SCRIPT_COLUMNS = 22;
    private static final String INDENT = " ".repeat(6);

    /** As much of a sentence as fits on an indented line. */
    private static final Pattern LINE = Pattern.compile("(\\S.{0,93}|\\S+)(?:\\s+|$)");

    private static final List<String> MARKDOWN = List.of("level", "challenge", "command", "limits", "best published",
            "msgs-per-op", "median ms", "max ms", "availability", "engine", "verdict");
    private static final Pattern LIMIT = Pattern.compile(" --max-(msgs-per-op|median|latency) ([0-9.]+)");

    /** A search uses all processors by itself. Further tests only fill the gaps, and each needs memory. */
    private static final int MOST_TESTS_AT_ONCE = 4;

    /** What a run of 200,000 operations needs, ten times those of an official one. */
    private static final long HEAP_BYTES_PER_TEST = 900_000_000;

    /** @param tested the level whose test decides the row: its own, or an earlier one with the same command */
    private record Row(Challenge level, Submission submission, Challenge tested, Future<TestResult> result) {
    }

    /** Why programs could not be run. All those of a project that does not build have the same reason. */
    private record Refusal(String sign, List<String> reason) {
    }

    /** Tests the programs, and prints a row for each test in the order of the levels. */
    List<TestResult> fill(TerminalStream out) throws IOException, InterruptedException {
        List<Submission> submissions = folder.isPresent() ? submissions(folder.get()) : solutions();
        out.println(out.isTerminal()
                ? out.dim(ROW.formatted(" ", "", "level", "program", "messages", "median", "max", "avail.", "engine",
                        "").stripTrailing())
                : "| " + String.join(" | ", MARKDOWN) + " |\n" + "| --- ".repeat(MARKDOWN.size()) + "|");
        List<TestResult> results = new ArrayList<>();
        Map<Refusal, Set<String>> refused = new LinkedHashMap<>();
        try (LevelScheduler scheduler = new LevelScheduler(testsAtOnce())) {
            for (Row row : schedule(submissions, scheduler)) {
                TestResult result = await(row);
                results.add(result);
                if (result.engine().isEmpty()) {
                    refused.computeIfAbsent(new Refusal(sign(result), result.story()), _ -> new LinkedHashSet<>())
                            .add(row.submission.shown());
                } else {
                    out.println(!out.isTerminal() ? markdown(row, result)
                            : row(out, row.level, result) + details(row.tested, row.submission, result));
                }
            }
        }
        refused.forEach((refusal, programs) -> out.printf("%n%s %s could not be run:%n%s%n", refusal.sign,
                String.join(", ", programs), String.join("\n", refusal.reason)));
        out.println("\n" + summary(results));
        return results;
    }

    /** Tests in real time need the machine for themselves. */
    private int testsAtOnce() {
        int most = Math.min(MOST_TESTS_AT_ONCE, builder.context().processors() + 1);
        return isSimulated ? Math.clamp(Runtime.getRuntime().maxMemory() / HEAP_BYTES_PER_TEST, 1, most) : 1;
    }

    private List<Row> schedule(List<Submission> submissions, LevelScheduler scheduler) throws IOException {
        Path top = top().toRealPath();
        Map<Submission, SubmissionRunner> runners = new LinkedHashMap<>();
        submissions.forEach(each -> runners.put(each, new SubmissionRunner(builder, processes, each, top, judge)));
        List<Row> rows = new ArrayList<>();
        Map<List<?>, Row> byCommand = new HashMap<>();
        for (Challenge level : Catalogue.challenges()) {
            for (Submission each : submissions.stream().filter(its -> its.levels().contains(level)).toList()) {
                List<?> command = List.of(each, options(level, each));
                Row same = byCommand.get(command);
                rows.add(same != null && !FailureMemory.hasAny(top, level.level())
                        ? new Row(level, each, same.level, same.result)
                        : new Row(level, each, level, scheduler.submit(runners.get(each).at(level))));
                byCommand.putIfAbsent(command, rows.getLast());
            }
        }
        return rows;
    }

    private Path top() {
        return folder.orElse(builder.context().home());
    }

    private List<String> options(Challenge level, Submission submission) throws IOException {
        return folder.isEmpty() ? level.options() : OwnTest.ofLevel(level, submission.file());
    }

    private TestResult await(Row row) throws IOException {
        try (WaitNotice _ = WaitNotice.of(builder.context().err(), "testing level " + row.level.level())) {
            TestResult result = BackgroundTask.await(row.result);
            if (row.tested.equals(row.level)) {
                return result;
            } else if (result.isValid()) {
                Progress.passAlso(builder.context().in(top()).printingTo(OutputStream.nullOutputStream()),
                        row.tested.level(), row.level.level());
            }
            return result.as(row.level.level());
        }
    }

    /** The scripts of this project. */
    private List<Submission> solutions() {
        return Catalogue.challenges().stream().collect(Collectors.groupingBy(Challenge::script)).entrySet().stream()
                .map(script -> new Submission(script.getKey(), builder.context().home().resolve(script.getKey()),
                        List.of(script.getKey()), script.getValue(), Optional.empty())).toList();
    }

    private List<Submission> submissions(Path top) throws IOException, InterruptedException {
        SubmissionFinder finder = new SubmissionFinder(builder, top);
        List<Submission> found = finder.find();
        finder.notes().forEach(note -> builder.context().err().println("Note: " + Printable.lines(note)));
        require(!found.isEmpty() || !finder.hasFailedBuild(), "Found no program in " + top + " that builds");
        require(!found.isEmpty(), "Found no program in " + top + " for any level. Put the level or its workload "
                + "into the name of a program (my_broadcast.java) or of its folder (3a/main.py), or add a line such "
                + "as: // test: -w broadcast");
        return found;
    }

    /** All in one line, to be pasted into a chat. */
    private String summary(List<TestResult> results) {
        List<String> levels = Catalogue.challenges().stream()
                .map(level -> sign(level.level(), results) + level.level()).toList();
        String engines = results.stream().map(TestResult::engine).filter(name -> !name.isEmpty()).distinct()
                .collect(Collectors.joining(", "));
        return "Gossip Glomers, %d of %d levels%s: %s".formatted(
                levels.stream().filter(level -> level.matches("[✓!].*")).count(), levels.size(),
                engines.isEmpty() ? "" : " (" + engines + ")", String.join(" ", levels));
    }

    /** One program that passes is enough. A dot stands for a level without a program. */
    private static String sign(String level, List<TestResult> results) {
        List<String> signs = results.stream().filter(result -> result.test().equals(level)).map(Scorecard::sign)
                .toList();
        return Stream.of("✓", "!", "✗", "?").filter(signs::contains).findFirst().orElse("·");
    }

    /** A program that could not be built or started has not failed its level. */
    private static String sign(TestResult result) {
        return result.ending() == Status.REFUSED ? "?" : !result.isValid() ? "✗" : result.story().isEmpty() ? "✓" : "!";
    }

    /** The first sentence of a failure's explanation, or the warning of a test that passed. */
    private static String reason(TestResult result) {
        return Printable.text(result.story().getFirst());
    }

    /** The command that runs a test again, with the same seed if the test had a search. */
    private String repeatCommand(Challenge level, Submission submission, TestResult result) throws IOException {
        Path top = top();
        Words command = new Words(submission.challenge(level, top)).with(judge).startingWith("maelstrom")
                .with(result.search().map(search -> List.of("--search-seed", Long.toString(search.seed())))
                        .orElse(List.of()));
        return (Files.isSameFile(top, builder.context().absoluteFolder()) ? ""
                : ShellWords.join(List.of("cd", top.toString())) + " && ") + ShellWords.join(command.all());
    }

    /** The lines below a row on a terminal: why the test failed or warns, and how to repeat it. */
    private String details(Challenge level, Submission submission, TestResult result) throws IOException {
        if (result.story().isEmpty()) {
            return "";
        }
        return Stream.concat(LINE.matcher(reason(result)).results().map(line -> line.group(1)),
                        Stream.of("Repeat: " + repeatCommand(level, submission, result)))
                .map(line -> "\n" + INDENT + line).collect(Collectors.joining());
    }

    /** A figure as people read it; empty if there is none. One with four digits or more is rounded. */
    private static String shown(Double figure) {
        return figure == null ? ""
                : figure == Math.rint(figure) || figure >= 1_000 ? Long.toString(Math.round(figure))
                : "%.4g".formatted(figure);
    }

    private static String millis(Double figure) {
        return figure == null ? "" : Math.round(figure) + "ms";
    }

    private static String row(TerminalStream out, Challenge level, TestResult result) {
        Figures figures = result.figures();
        String script = result.program();
        boolean isGood = sign(result).equals("✓");
        String row = ROW.formatted(sign(result), level.level(), level.name(),
                script.length() <= SCRIPT_COLUMNS ? script
                        : "…" + script.substring(script.length() - SCRIPT_COLUMNS + 1),
                shown(figures.msgsPerOp()), millis(figures.medianMillis()), millis(figures.maxMillis()),
                shown(figures.okFraction()), result.engine(),
                isGood ? "" : result.isValid() ? "warning" : result.ending()).stripTrailing();
        return isGood ? out.good(row) : out.bad(row);
    }

    /** A row with the command that repeats it. Its limits have a column of their own. */
    private String markdown(Row row, TestResult result) throws IOException {
        Challenge level = row.level;
        Figures figures = result.figures();
        List<String> options = options(level, row.submission);
        String bin = row.submission.binIn(top());
        String command = ShellWords.join(Stream.concat(Stream.of("--bin", bin), options.stream()).toList())
                .replace("|", "\\|");
        String verdict = result.story().isEmpty() ? "valid" : result.isValid() ? "valid, with a warning: "
                + reason(result) : "%s: %s Repeat: `%s`".formatted(result.ending(),
                        reason(result).replaceFirst("(?<![.!?])$", "."),
                        repeatCommand(row.tested, row.submission, result));
        String limits = LIMIT.matcher(command).results().map(limit -> limit.group(1) + " " + limit.group(2))
                .collect(Collectors.joining(", "));
        return "| " + String.join(" | ", level.level(), level.name(), "`" + LIMIT.matcher(command).replaceAll("") + "`",
                limits, Catalogue.BEST_PUBLISHED.getOrDefault(level.name(), ""), shown(figures.msgsPerOp()),
                shown(figures.medianMillis()), shown(figures.maxMillis()), shown(figures.okFraction()),
                result.engine(), verdict.replace("|", "\\|")) + " |";
    }
}
