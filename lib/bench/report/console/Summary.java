package bench.report.console;

import module java.base;
import bench.base.Context;
import bench.base.term.Printable;
import bench.base.term.TerminalStream;
import bench.base.text.Nouns;
import bench.check.Status;
import bench.check.Verdict;
import bench.history.format.EdnMap;
import bench.net.Cluster;
import bench.report.FinishedRun;
import bench.report.RunSummary;
import bench.report.explain.Stories;
import bench.report.explain.Story;
import bench.run.TestRun;
import bench.run.client.Conduct;
import bench.run.result.Figures;
import bench.run.result.Judge;
import bench.run.result.Reason;
import bench.run.result.RunResult;
import bench.run.result.StricterCheck;
import bench.run.storage.Store;

/** Prints the result of a test for somebody who may have to fix a node: verdict, explanations, metrics, files. */
public final class Summary {

    private static final int MOST_STORIES = 3;
    private static final int MOST_MISCONDUCT = 6;

    /** The names of figures and their blanks. */
    private static final int LABEL = 12;

    /** Of these, a story says what is wrong with the reply, or that there was none. */
    private static final Set<Conduct.Offence> TOLD_BY_STORIES =
            EnumSet.of(Conduct.Offence.MALFORMED, Conduct.Offence.SILENCE);

    private final Context context;
    private final TerminalStream out;

    public Summary(Context context) {
        this.context = context;
        this.out = context.out();
    }

    /** What is known of the run in this folder. Advice has no effect on the verdict. */
    public record Findings(FinishedRun run, Stories stories, List<Story> advice, List<String> mistakes, Path folder) {
    }

    /** @param goesOn whether other runs follow a valid one */
    public void print(RunResult result, Findings found, boolean goesOn) {
        TestRun.Outcome outcome = result.outcome();
        Map<String, Verdict> verdicts = result.verdicts();
        out.println("\n" + verdict(result.reason()));
        findings(found);
        conduct(outcome, found);
        out.println();
        figure("Faults", found.stories().faults());
        figures(outcome, verdicts, found);
        outcome.notes().forEach(this::note);
        StricterCheck.notes(result.reason()).forEach(this::note);
        warning(found.run().warning());
        out.println(where(found.folder()));
        if (!goesOn || Judge.overall(verdicts) != Status.VALID) {
            out.println(lastWord(Judge.overall(verdicts)));
        }
    }

    /** Prints what the bench adds to upstream Maelstrom's output: what went wrong, faults, messages, where to look. */
    public void add(Findings found) {
        findings(found);
        out.println();
        figure("Faults", found.stories().faults());
        Double perOperation = found.run().figures().msgsPerOp();
        if (perOperation != null) {
            messages(perOperation, "", found);
        }
        warning(found.run().warning());
        out.print(where(found.folder()));
    }

    /** Prints why upstream Maelstrom has given up: it buries that under a stack trace. */
    public void broken(Optional<String> reason, List<String> mistakes, Path folder) {
        reason.ifPresent(why -> out.println("\n" + out.bad("The test broke: ") + Printable.brief(why)));
        mistakes(mistakes);
        out.printf("%n%-11s %s%n%-11s %s%n", "Results", context.shown(folder), "Logs",
                context.shown(folder.resolve("node-logs")));
    }

    /** Prints what a valid run leaves open, where scripts find it, too. */
    private void warning(String warning) {
        figure("Warning", warning.isEmpty() ? List.of() : List.of(warning));
    }

    private void findings(Findings found) {
        stories(found.run().stories());
        Set<List<String>> told = found.run().stories().stream().map(Story::hint).collect(Collectors.toSet());
        List<Story> advice = found.advice().stream().filter(story -> !told.contains(story.hint())).toList();
        if (!advice.isEmpty()) {
            out.println("\n" + out.doubtful("!!! Upstream Maelstrom does not check this:"));
            stories(advice);
        }
        mistakes(found.mistakes());
    }

    private void mistakes(List<String> logged) {
        logged.forEach(line -> out.println("\n" + out.bad(Printable.brief(line))));
    }

    /** Fly.io's limits and what was reached. */
    public void limits(Verdict limits) {
        limits.details().forEach((name, pair) -> figure("Limit", List.of("%s %s%s".formatted(name.name(),
                Figures.digits(EdnMap.of(pair), "reached"), limit(limits, name.name(), "")))));
        limits.complaints().forEach(complaint -> out.println(out.bad("✗ " + complaint)));
    }

    /** Such as {@code ✗ Invalid: lost}, in the names of the anomalies. */
    private String verdict(Reason reason) {
        return switch (reason.ending()) {
            case VALID -> out.good("✓ Valid");
            case UNKNOWN -> out.doubtful("? No verdict");
            default -> out.bad("✗ " + reason.essential().toString().replaceFirst("^i", "I"));
        };
    }

    private void stories(List<Story> stories) {
        for (Story story : stories.subList(0, Math.min(stories.size(), MOST_STORIES))) {
            out.println();
            story.text().forEach(line -> out.println(
                    out.fitted(Printable.lines(line).indent(2).stripTrailing(), 4)));
            if (!story.hint().isEmpty()) {
                out.println(out.paragraph(String.join("\n", story.hint()).indent(2).stripTrailing(), 4));
            }
            new SourcePrinter(out).print(story.clues().source());
        }
        if (stories.size() > MOST_STORIES) {
            int more = stories.size() - MOST_STORIES;
            out.printf("%n  %d more %s in the report.%n", more, more == 1 ? "explanation is" : "explanations are");
        }
    }

    /** Prints what nodes did wrong, whether or not it harmed a client. */
    private void conduct(TestRun.Outcome outcome, Findings found) {
        outcome.warnings().stream().collect(Collectors.groupingBy(Cluster.Warning::kind, LinkedHashMap::new,
                Collectors.toList())).values().forEach(same -> out.printf("%n%s%s%n", out.doubtful(
                "!!! Deaf from %.3f s on: %s (see above). The verdict is about what was heard.".formatted(
                        same.getFirst().nanos() / 1e9,
                        Nouns.list(same.stream().map(Cluster.Warning::node).distinct().toList(), 1))),
                log(found.folder(), same.getFirst().node())));
        Set<Long> told = found.run().stories().stream().limit(MOST_STORIES)
                .flatMap(story -> story.operations().stream())
                .map(index -> outcome.history().ops().get(index).time()).collect(Collectors.toSet());
        List<Conduct.Misconduct> untold = outcome.misconduct().stream()
                .filter(kind -> !TOLD_BY_STORIES.contains(kind.offence()) || !told.contains(kind.nanos())).toList();
        untold.stream().limit(MOST_MISCONDUCT).forEach(kind -> out.printf("%n%s%s%n",
                Printable.lines(kind.describe()), log(found.folder(), kind.nodes().getFirst())));
        if (untold.size() > MOST_MISCONDUCT) {
            out.printf("%nand %d more like these%n", untold.size() - MOST_MISCONDUCT);
        }
    }

    private void figures(TestRun.Outcome outcome, Map<String, Verdict> verdicts, Findings found) {
        figure("Operations", List.of(Figures.OperationCounts.of(verdicts.get(Judge.STATS).fields()).describe()));
        long operations = outcome.history().invocations().count();
        Verdict limits = verdicts.get(Judge.LIMITS);
        if (operations > 0) {
            messages(outcome.stats().serverMessagesPerOp(operations), limit(limits, Judge.MSGS_PER_OP, ""), found);
        }
        Map<?, ?> latencies = Judge.stableLatencies(verdicts.get("workload"));
        if (!latencies.isEmpty()) {
            figure("Latency", List.of(("reads could be stale for: median %s ms%s, 95 %% %s ms, "
                    + "at most %s ms%s").formatted(latencies.get(0.5), limit(limits, "median", " ms"),
                    latencies.get(0.95), latencies.get(1), limit(limits, "max-latency", " ms"))));
        }
    }

    /** Prints the messages for each operation, and what they were before the last change; and their bytes. */
    private void messages(double perOperation, String limit, Findings found) {
        String before = RunSummary.messagesBefore(found.run(), found.folder())
                .filter(figure -> figure + perOperation > 0)
                .map(figure -> " (before: " + Figures.digits(figure) + ")").orElse("");
        figure("Messages", Stream.concat(Stream.of(Figures.digits(perOperation)
                + " server messages per operation" + limit + before),
                found.stories().excess(perOperation).stream()).toList());
        if (found.stories().bytesPerOperation() > 0) {
            figure("Bytes", List.of(Figures.digits(found.stories().bytesPerOperation()) + " per operation"));
        }
    }

    /** Prints what there is to say of this, a line each; only the first has the name in front. */
    public void figure(String name, List<String> lines) {
        for (int i = 0; i < lines.size(); i++) {
            out.println(out.fitted("%-11s %s".formatted(i == 0 ? name : "", lines.get(i)), LABEL));
        }
    }

    /** Such as {@code  (limit 30)}; empty if there is none. */
    private static String limit(Verdict limits, String name, String unit) {
        EdnMap pair = limits.fields().child(name);
        return pair.isEmpty() ? "" : " (limit " + Figures.digits(pair, "limit") + unit + ")";
    }

    /** Prints a fact that the reader should know before trusting the verdict. */
    public void note(String note) {
        figure("Note", List.of(Printable.lines(note)));
    }

    /** Where to look; empty if no folder could be made. */
    String where(Path folder) {
        return Files.notExists(folder) ? "" : "%-11s %s%n%-11s %s%n".formatted(
                "Report", context.shown(folder.resolve("report.html")), "Results", context.shown(folder));
    }

    /** In Maelstrom's words, as far as it has any. */
    public static String lastWord(Status ending) {
        return switch (ending) {
            case VALID -> "Everything looks good! ヽ(‘ー`)ノ";
            case UNKNOWN -> "Errors occurred during analysis, but no anomalies found. ಠ~ಠ";
            case INVALID -> "Analysis invalid! (ﾉಥ益ಥ）ﾉ ┻━┻";
            case REFUSED, BROKEN -> "A test broke.";
        };
    }

    /** Where a node's log is, as a line to append; empty if it has logged nothing. */
    String log(Path folder, String node) {
        Path log = Store.nodeLog(folder, node);
        return Files.exists(log) ? "\n    Its log: " + context.shown(log) : "";
    }
}
