package bench.cli.print;

import module java.base;

import bench.base.Context;
import bench.base.term.TerminalStream;
import bench.base.text.Nouns;
import bench.base.text.Printable;
import bench.check.Status;
import bench.check.Verdict;
import bench.course.Catalogue;
import bench.engine.jepsen.JepsenEngine;
import bench.finding.Finding;
import bench.history.format.EdnMap;
import bench.report.RunReport;
import bench.report.RunSummary;
import bench.report.StoredRun;
import bench.report.cost.Cost;
import bench.report.explain.Explanation;
import bench.report.explain.Explanations;
import bench.report.explain.FaultSummary;
import bench.run.result.Figures;
import bench.run.result.Judge;
import bench.run.result.Reason;
import bench.run.result.RunResult;

/** Prints the result of a test for somebody who may have to fix a node: verdict, explanations, metrics, files. */
public final class Summary {

    /** The report lists all faults. */
    private static final int MAX_FAULTS = 3;

    /** No workload needs this many messages per operation: fly.io's own limit for 25 nodes is 30. */
    private static final double FAR_TOO_MANY = 100;

    /** The names of figures and their blanks. */
    public static final int LABEL = 12;

    private final Context context;
    private final TerminalStream out;

    public Summary(Context context) {
        this.context = context;
        this.out = context.out();
    }

    /**
     * Prints a run, without the closing line and its errors: those come last, where they stay on the screen.
     *
     * @param commandBegan the run is compared only with one that began before this time
     * @param getsShrunk   whether a counterexample will follow, with the notes and the report
     */
    public void print(RunReport report, LocalDateTime commandBegan, boolean getsShrunk) {
        RunResult run = report.run();
        if (run.upstream().isPresent()) {
            addToUpstream(report, run.upstream().get(), commandBegan);
            return;
        }
        out.println("\n" + verdict(run));
        findings(report);
        if (run.limitStop().isPresent()) {
            messagesAndLatency(report);
        } else if (run.failure().isEmpty() && !run.test().isQuietRun()) {
            figures(run, run.verdicts(), report, commandBegan);
            cost(report, commandBegan);
        }
        if (getsShrunk) {
            file("Whole run", report.folder());
        } else {
            notesAndFiles(report);
        }
    }

    /** Prints a shrunk run. Its metrics would say nothing about the node, and its trace has its faults. */
    void printCounterexample(RunReport report) {
        warnings(report);
        notesAndFiles(report);
    }

    private void warnings(RunReport report) {
        if (report.findings().errors().isEmpty()) {
            FooterPrinter.of(report, context)
                    .printAfter(new FindingPrinter(out).print(report.findings()), Optional.empty());
        }
    }

    /** Prints what the bench adds to upstream Maelstrom's output. */
    private void addToUpstream(RunReport report, RunResult.Upstream upstream, LocalDateTime commandBegan) {
        if (upstream.ending() == Status.REFUSED) {
            out.println("The installed Maelstrom refuses this test; --engine sim has all faults.");
        }
        if (report.run().store().isEmpty()) {
            return;
        }
        file("Log", report.folder().resolve(JepsenEngine.LOG));
        if (RunReport.hasJournal(report.run())) {
            findings(report);
            Optional.ofNullable(Figures.of(upstream.results()).msgsPerOp())
                    .ifPresent(perOperation -> messages(perOperation, "", report, commandBegan));
            cost(report, commandBegan);
            notesAndFiles(report);
        } else if (upstream.ending() == Status.BROKEN) {
            broken(report);
        } else {
            report.findings().otherNotes().forEach(note -> note(note.title()));
        }
        limits(upstream.limits());
    }

    /** Prints why upstream Maelstrom has given up: it buries that under a stack trace. */
    private void broken(RunReport report) {
        out.println("\n" + verdict(Reason.broken()));
        warnings(report);
        out.println();
        file("Results", report.folder());
        file("Logs", report.folder().resolve("node-logs"));
    }

    /** Prints all warnings of a test in one line, where scripts find them, too. */
    public void warning(Explanations findings) {
        if (!findings.warning().isEmpty()) {
            out.println(out.doubtful(out.fitted("Warning     " + Printable.text(findings.warning()), LABEL)));
        }
        findings.warningCommands().forEach(command -> out.println("Repeat      " + command));
    }

    /** Prints in one line what a verdict says nothing about. */
    public void unchecked(Explanations findings) {
        figure("Unchecked", findings.with(Finding.Kind.UNCHECKED).stream().map(Explanation::label)
                .collect(Collectors.joining("; ")).lines().toList());
    }

    private void findings(RunReport report) {
        warnings(report);
        out.println();
        List<String> faults = FaultSummary.lines(report.recorded().index);
        int room = report.run().ending() == Status.VALID ? 1 : MAX_FAULTS;
        List<String> lines = new ArrayList<>(faults.stream().limit(room).toList());
        if (faults.size() > room) {
            lines.add("%s; %d more in the report".formatted(lines.removeLast(), faults.size() - room));
        }
        figure("Faults", lines);
    }

    private void notesAndFiles(RunReport report) {
        report.findings().otherNotes().forEach(note -> note(note.title()));
        if (Files.notExists(report.folder())) {
            return;
        }
        long lines = report.recorded().log.lineCount();
        if (lines > 0) {
            figure("Logs", List.of("the nodes printed %s: see %s, or add --log-stderr".formatted(
                    Nouns.count(lines, "line"), context.shown(report.folder().resolve("node-logs")))));
        }
        file("Report", report.folder().resolve("report.html"));
        file("Results", report.folder());
    }

    void file(String name, Path file) {
        out.printf("%-11s %s%n", name, context.shown(file));
    }

    /** Fly.io's limits and what was reached. */
    private void limits(Verdict limits) {
        limits.details().forEach((name, pair) -> figure("Limit", List.of("%s %s%s".formatted(name.name(),
                Figures.digits(EdnMap.of(pair), "reached"), limit(limits, name.name(), "")))));
        limits.complaints().forEach(complaint -> out.println(out.bad("✗ " + complaint)));
    }

    public String verdict(RunResult run) {
        return run.isRunaway() ? out.bad("✗ The nodes exceeded the work budget") : verdict(run.reason());
    }

    /** Such as {@code ✗ Invalid: lost}, in the names of the anomalies. */
    public String verdict(Reason reason) {
        return switch (reason.ending()) {
            case VALID -> out.good("✓ Valid");
            case UNKNOWN -> out.doubtful("? No verdict");
            case BROKEN -> out.bad("✗ The test was aborted");
            default -> out.bad("✗ " + reason.essential().toString().replaceFirst("^i", "I"));
        };
    }

    private void figures(RunResult outcome, Map<String, Verdict> verdicts, RunReport report,
                         LocalDateTime commandBegan) {
        figure("Operations", List.of(Figures.OperationCounts.of(verdicts.get(Judge.STATS).fields()).describe()));
        long operations = outcome.history().invocations().count();
        Verdict limits = verdicts.get(Judge.LIMITS);
        if (operations > 0) {
            messages(outcome.stats().serverMessagesPerOp(operations), limit(limits, Judge.MSGS_PER_OP, ""), report,
                    commandBegan);
        }
        latency(verdicts);
    }

    /** Prints the two metrics that scripts read, such as that of the GitHub action. */
    void messagesAndLatency(RunReport report) {
        RunResult run = report.run();
        if (run.upstream().isPresent()) {
            Optional.ofNullable(Figures.of(report.results()).msgsPerOp()).ifPresent(figure -> messages(figure, ""));
        } else if (run.limitStop().isPresent()) {
            String limit = limit(run.verdicts().get(Judge.LIMITS), Judge.MSGS_PER_OP, "");
            figure("Messages", List.of(run.limitStop().get().describeRate() + limit));
        } else if (run.failure().isEmpty() && run.operations() > 0) {
            messages(run.stats().serverMessagesPerOp(run.operations()),
                    limit(run.verdicts().get(Judge.LIMITS), Judge.MSGS_PER_OP, ""));
            latency(run.verdicts());
        }
    }

    private void messages(double perOperation, String remarks) {
        figure("Messages", List.of(Figures.digits(perOperation) + " server messages per operation" + remarks));
    }

    private void latency(Map<String, Verdict> verdicts) {
        Verdict limits = verdicts.get(Judge.LIMITS);
        Map<?, ?> latencies = Judge.stableLatencies(verdicts.get("workload"));
        if (!latencies.isEmpty()) {
            figure("Latency", List.of(("reads could be stale for: median %s ms%s, 95 %% %s ms, "
                    + "at most %s ms%s").formatted(latencies.get(0.5), limit(limits, Judge.MEDIAN, " ms"),
                    latencies.get(0.95), latencies.get(1), limit(limits, "max-latency", " ms"))));
        }
    }

    /** Prints the messages for each operation, and what they were before the last change; and their bytes. */
    private void messages(double perOperation, String limit, RunReport report, LocalDateTime commandBegan) {
        String before = new RunSummary(new StoredRun(report.folder())).messagesBefore(report.results(), commandBegan)
                .filter(figure -> figure + perOperation > 0 && comparedLevels(report).isEmpty())
                .map(figure -> " (before: " + Figures.digits(figure) + ")").orElse("");
        messages(perOperation, limit + before);
        if (report.recorded().bytesPerOperation() > 0) {
            figure("Bytes", List.of(Figures.digits(report.recorded().bytesPerOperation()) + " per operation"));
        }
    }

    /** Prints a part of the profile, at a level that is about cost, or if the nodes have sent far too much. */
    private void cost(RunReport report, LocalDateTime commandBegan) {
        List<String> compared = comparedLevels(report);
        Figures figures = Figures.of(report.results());
        boolean isExcessive = figures.msgsPerOp() != null && figures.msgsPerOp() >= FAR_TOO_MANY;
        if (compared.isEmpty() && !isExcessive || report.run().ending().isFailure() && !report.failsByCost()) {
            return;
        }
        ProfilePrinter printer = new ProfilePrinter(out, report.profile().get());
        SequencedMap<String, Cost> costs = new LinkedHashMap<>();
        compared.forEach(level -> new RunSummary(new StoredRun(report.folder())).costBefore(level, commandBegan)
                .ifPresent(earlier -> costs.put((level.equals(compared.getFirst()) ? "before" : level)
                        + earlier.otherProgram().map(this::inBrackets).orElse(""), earlier.cost())));
        if (!costs.isEmpty() || !compared.isEmpty() && figures.medianMillis() == null) { // else all is said above
            costs.putFirst("this run", new Cost(report.profile().get(), figures));
            printer.printComparison(costs);
        }
        if (!report.failsByCost()) { // a failure ends with them
            printer.printLargestRows();
        }
        out.println();
    }

    private String inBrackets(Path program) {
        Path shown = context.shown(program);
        return " (" + Printable.text((shown.isAbsolute() ? shown.getFileName() : shown).toString()) + ")";
    }

    private static List<String> comparedLevels(RunReport report) {
        return report.level().map(Catalogue.COST_COMPARISONS::get).orElse(List.of());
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
}
