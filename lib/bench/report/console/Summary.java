package bench.report.console;

import module java.base;
import bench.base.Context;
import bench.base.term.TerminalStream;
import bench.base.text.Nouns;
import bench.base.text.Printable;
import bench.check.Status;
import bench.check.Verdict;
import bench.history.format.EdnMap;
import bench.report.FinishedRun;
import bench.report.RunSummary;
import bench.report.explain.Stories;
import bench.report.explain.log.LoggedMistakes;
import bench.report.finding.Finding;
import bench.report.finding.Findings;
import bench.run.TestRun;
import bench.run.result.Figures;
import bench.run.result.Judge;
import bench.run.result.Reason;
import bench.run.result.RunResult;

/** Prints the result of a test for somebody who may have to fix a node: verdict, explanations, metrics, files. */
public final class Summary {

    /** The report lists all faults. */
    private static final int MAX_FAULTS = 3;

    /** The names of figures and their blanks. */
    private static final int LABEL = 12;

    private final Context context;
    private final TerminalStream out;

    public Summary(Context context) {
        this.context = context;
        this.out = context.out();
    }

    /** A run with its journal, its nodes' logs, and its folder. */
    public record Shown(FinishedRun run, Stories stories, LoggedMistakes log, Path folder) {
    }

    /** Prints a run of the bench, without the closing line. */
    public void print(RunResult result, Shown shown) {
        out.println("\n" + (result.isRunaway() ? out.bad("✗ The nodes never come to rest") : verdict(result.reason())));
        findings(shown);
        if (result.outcome().broken() == null) {
            figures(result.outcome(), result.verdicts(), shown);
        }
        notesAndFiles(shown);
    }

    /** Prints what the bench adds to upstream Maelstrom's output. */
    public void add(Shown shown) {
        findings(shown);
        Double perOperation = shown.run().figures().msgsPerOp();
        if (perOperation != null) {
            messages(perOperation, "", shown);
        }
        notesAndFiles(shown);
    }

    /** Prints why upstream Maelstrom has given up: it buries that under a stack trace. */
    public void broken(Findings findings, Path folder) {
        out.println("\n" + verdict(Reason.broken()));
        new FindingPrinter(out).print(findings);
        out.println();
        file("Results", folder);
        file("Logs", folder.resolve("node-logs"));
    }

    /** Prints all warnings of a test in one line, where scripts find them, too. */
    public void warning(Findings findings) {
        if (!findings.warning().isEmpty()) {
            out.println(out.doubtful(out.fitted("Warning     " + Printable.text(findings.warning()), LABEL)));
        }
    }

    private void findings(Shown shown) {
        new FindingPrinter(out).print(shown.run().findings());
        out.println();
        List<String> faults = shown.stories().faults();
        int room = shown.run().ending() == Status.VALID ? 1 : MAX_FAULTS;
        List<String> lines = new ArrayList<>(faults.stream().limit(room).toList());
        if (faults.size() > room) {
            lines.add("%s; %d more in the report".formatted(lines.removeLast(), faults.size() - room));
        }
        figure("Faults", lines);
    }

    private void notesAndFiles(Shown shown) {
        shown.run().findings().with(Finding.Severity.NOTE).forEach(note -> note(note.evidence().title()));
        if (Files.notExists(shown.folder())) {
            return;
        }
        if (shown.log().lineCount() > 0) {
            figure("Logs", List.of("the nodes printed %s: see %s, or add --log-stderr".formatted(
                    Nouns.count(shown.log().lineCount(), "line"), context.shown(shown.folder().resolve("node-logs")))));
        }
        file("Report", shown.folder().resolve("report.html"));
        file("Results", shown.folder());
    }

    private void file(String name, Path file) {
        out.printf("%-11s %s%n", name, context.shown(file));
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
            case BROKEN -> out.bad("✗ The test broke");
            default -> out.bad("✗ " + reason.essential().toString().replaceFirst("^i", "I"));
        };
    }

    private void figures(TestRun.Outcome outcome, Map<String, Verdict> verdicts, Shown shown) {
        figure("Operations", List.of(Figures.OperationCounts.of(verdicts.get(Judge.STATS).fields()).describe()));
        long operations = outcome.history().invocations().count();
        Verdict limits = verdicts.get(Judge.LIMITS);
        if (operations > 0) {
            messages(outcome.stats().serverMessagesPerOp(operations), limit(limits, Judge.MSGS_PER_OP, ""), shown);
        }
        Map<?, ?> latencies = Judge.stableLatencies(verdicts.get("workload"));
        if (!latencies.isEmpty()) {
            figure("Latency", List.of(("reads could be stale for: median %s ms%s, 95 %% %s ms, "
                    + "at most %s ms%s").formatted(latencies.get(0.5), limit(limits, "median", " ms"),
                    latencies.get(0.95), latencies.get(1), limit(limits, "max-latency", " ms"))));
        }
    }

    /** Prints the messages for each operation, and what they were before the last change; and their bytes. */
    private void messages(double perOperation, String limit, Shown shown) {
        String before = RunSummary.messagesBefore(shown.run(), shown.folder())
                .filter(figure -> figure + perOperation > 0)
                .map(figure -> " (before: " + Figures.digits(figure) + ")").orElse("");
        figure("Messages", Stream.concat(Stream.of(Figures.digits(perOperation)
                + " server messages per operation" + limit + before),
                shown.stories().excess(perOperation).stream()).toList());
        if (shown.stories().bytesPerOperation() > 0) {
            figure("Bytes", List.of(Figures.digits(shown.stories().bytesPerOperation()) + " per operation"));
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

    /** In Maelstrom's words, as far as it has any. */
    public static String lastWord(Status ending) {
        return switch (ending) {
            case VALID -> "Everything looks good! ヽ(‘ー`)ノ";
            case UNKNOWN -> "Errors occurred during analysis, but no anomalies shown. ಠ~ಠ";
            case INVALID -> "Analysis invalid! (ﾉಥ益ಥ）ﾉ ┻━┻";
            case REFUSED, BROKEN -> "A test broke.";
        };
    }
}
