package bench.cli.print;

import module java.base;
import bench.base.Context;
import bench.base.text.Nouns;
import bench.check.Status;
import bench.check.Verdict;
import bench.cli.print.Block.Extent;
import bench.cli.print.Block.Tone;
import bench.engine.Engine;
import bench.engine.SimEngine;
import bench.engine.jepsen.JepsenEngine;
import bench.engine.jepsen.RealMaelstrom;
import bench.history.format.EdnMap;
import bench.report.RunReport;
import bench.report.RunSummary;
import bench.report.StoredRun;
import bench.report.explain.Explanations;
import bench.report.explain.FaultSummary;
import bench.report.explain.trace.print.TraceFile;
import bench.run.result.Figures;
import bench.run.result.Judge;
import bench.run.result.Reason;
import bench.run.result.RunResult;
import bench.run.storage.Store;
import bench.scenario.SeedText;

/**
 * The part of a page that describes one run: its engine, its verdict, its metrics, and where its files are. The errors
 * of the run come later on the page, where they stay on the screen.
 */
public record RunSection(Context context, RunReport report) {

    /** The most faults that are listed for a run that is not valid. The report lists all faults. */
    private static final int MAX_FAULTS = 3;

    /** Returns the lines that say what kind of run this is, which engine it uses, and whether its seed repeats it. */
    public static Page heading(Context context, Engine engine, Engine.Request request) {
        Page.Builder page = Page.builder();
        if (request.options().isQuietRun()) {
            page.line("Quiet run: no faults, and one request at a time");
        }
        switch (engine) {
            case SimEngine _ -> {
                String place = request.host().isInProcess() ? "in this JVM, " : "";
                String seed = SeedText.of(request.options().seed());
                String repeats = request.host().isDeterministic() ? "repeats" : "may not repeat";
                page.line("Engine: sim (%svirtual time; --seed %s %s this run)".formatted(place, seed, repeats));
            }
            case JepsenEngine jepsen -> {
                if (jepsen.maelstrom().isPresent()) {
                    page.line("Engine: jepsen (upstream Maelstrom, " + jepsen.maelstrom().get() + ")");
                    RealMaelstrom.needs(context).ifPresent(page::line);
                }
            }
            default -> page.line("Engine: live (processes, in real time)");
        }
        return page.build();
    }

    /** Returns the line on a quiet run in which all replies were right. */
    public static Page matchedModel(RunResult quietRun) {
        String requests = Nouns.count(quietRun.operations(), "request");
        return Page.builder().line("Quiet run: the replies to " + requests + " match the model").build();
    }

    /**
     * Returns the verdict on a run.
     *
     * @param facts follow it in brackets, unless there are none
     */
    public static Block verdict(RunResult run, List<String> facts) {
        if (run.isRunaway()) {
            return new Block.Line(Tone.BAD, "✗ The nodes exceeded the work budget", inBrackets(facts));
        }
        return verdict(run.reason(), facts);
    }

    /** Returns a verdict such as {@code ✗ Invalid: lost}, with the names of the anomalies. */
    public static Block verdict(Reason reason, List<String> facts) {
        String remark = inBrackets(facts);
        return switch (reason.ending()) {
            case VALID -> new Block.Line(Tone.GOOD, "✓ Valid", remark);
            case UNKNOWN -> new Block.Line(Tone.DOUBTFUL, "? No verdict", remark);
            case BROKEN, REFUSED -> new Block.Line(Tone.BAD, "✗ The test was aborted", remark);
            case INVALID -> {
                List<String> anomalies = reason.essential().anomalies();
                String names = anomalies.isEmpty() ? "" : ": " + String.join(", ", anomalies);
                yield new Block.Line(Tone.BAD, "✗ Invalid" + names, remark);
            }
        };
    }

    private static String inBrackets(List<String> facts) {
        return facts.isEmpty() ? "" : " (" + String.join("; ", facts) + ")";
    }

    /**
     * Returns the errors of the run with their trace. A run that has failed by its cost (its messages or its latency),
     * and not by a wrong answer, gets its profile instead.
     *
     * @param findings those of the run, to which a test may have added others
     */
    public Page errors(Explanations findings, Extent extent) {
        if (report.failsByCost()) {
            return new CostSection(report.profile().get()).failure(findings);
        }
        return Page.builder().problems(findings, extent).build();
    }

    /**
     * Returns all of the run except its heading and its errors.
     *
     * @param commandBegan the run is compared only with runs that began before this time
     */
    Page summary(LocalDateTime commandBegan) {
        RunResult run = report.run();
        Page.Builder page = Page.builder();
        if (run.upstream().isPresent()) {
            addToUpstreamOutput(page, run.upstream().get(), commandBegan);
            return page.build();
        }

        page.gap().add(verdict(run, List.of()));
        addWarningsAndFaults(page);
        if (run.failure().isEmpty() && !run.test().isQuietRun()) {
            page.fact("Operations", Figures.OperationCounts.of(run.verdicts().get(Judge.STATS).fields()).describe());
            addCost(page, commandBegan);
        }
        addNotesAndFiles(page);
        report.passTrace().ifPresent(pass -> addTrace(page, new Page(List.of(new Block.PassingSteps(pass)))));
        return page.build();
    }

    /** Adds what the bench has to say beyond the output of upstream Maelstrom, which is in a log file. */
    private void addToUpstreamOutput(Page.Builder page, RunResult.Upstream upstream, LocalDateTime commandBegan) {
        if (report.run().store().isEmpty()) {
            return;
        }
        page.verbatim("Log", shownFile(JepsenEngine.LOG));
        if (RunReport.hasJournal(report.run())) {
            addWarningsAndFaults(page);
            addCost(page, commandBegan);
            addNotesAndFiles(page);
        } else if (upstream.ending() == Status.BROKEN) { // upstream Maelstrom buries that under a stack trace
            page.gap().add(verdict(Reason.broken(), List.of()));
            addWarnings(page);
            page.gap().verbatim("Results", context.shown(report.folder())).verbatim("Logs", shownFile("node-logs"));
        } else {
            report.findings().otherNotes().forEach(note -> page.note(note.title()));
        }

        Verdict limits = upstream.limits();
        limits.details()
                .forEach((name, pair) -> {
                    String reached = Figures.digits(EdnMap.of(pair), "reached");
                    page.fact("Limit", name.name() + " " + reached + limit(limits, name.name(), ""));
                });
        limits.complaints().forEach(complaint -> page.line(Tone.BAD, "✗ " + complaint));
    }

    /** Adds the warnings of a run without errors. Otherwise they are listed below the errors. */
    private void addWarnings(Page.Builder page) {
        if (report.findings().errors().isEmpty()) {
            addTrace(page, Page.builder().problems(report.findings(), Extent.USUAL).build());
        }
    }

    private void addTrace(Page.Builder page, Page trace) {
        page.add(trace).add(trace.footer(() -> TraceFile.in(report.folder()), Page.EMPTY, context));
    }

    private void addWarningsAndFaults(Page.Builder page) {
        addWarnings(page);
        List<String> faults = FaultSummary.lines(report.recorded().index);
        int maxLines = report.run().ending() == Status.VALID ? 1 : MAX_FAULTS;
        List<String> lines = new ArrayList<>(faults.stream().limit(maxLines).toList());
        if (faults.size() > maxLines) {
            lines.add("%s; %d more in the report".formatted(lines.removeLast(), faults.size() - maxLines));
        }
        page.gap().fact("Faults", lines);
    }

    private void addNotesAndFiles(Page.Builder page) {
        report.findings().otherNotes().forEach(note -> page.note(note.title()));
        if (Files.notExists(report.folder())) {
            return;
        }
        long logLines = report.recorded().log.lineCount();
        if (logLines > 0) {
            String format = "the nodes printed %s: see %s, or add --log-stderr";
            page.fact("Logs", format.formatted(Nouns.count(logLines, "line"), shownFile("node-logs")));
        }
        page.verbatim("Report", shownFile(Store.REPORT));
        page.verbatim("Results", context.shown(report.folder()));
    }

    private Path shownFile(String name) {
        return context.shown(report.folder().resolve(name));
    }

    // ---- metrics ----

    /** Returns the two metrics that scripts read by their labels, such as the script of the GitHub action. */
    Page messagesAndLatency() {
        Page.Builder page = Page.builder();
        describeMessages().ifPresent(messages -> page.fact("Messages", messages));
        describeLatency().ifPresent(latency -> page.fact("Latency", latency));
        return page.build();
    }

    /** Adds the messages, the bytes and the latency, and compares them with those of earlier runs. */
    private void addCost(Page.Builder page, LocalDateTime commandBegan) {
        Optional<String> messages = describeMessages();
        if (messages.isPresent()) {
            page.fact("Messages", messages.get() + describeMessagesBefore(commandBegan));
            double bytes = report.recorded().bytesPerOperation();
            if (bytes > 0) {
                page.fact("Bytes", Figures.digits(bytes) + " per operation");
            }
        }
        describeLatency().ifPresent(latency -> page.fact("Latency", latency));
        page.add(CostSection.afterMetrics(context, report, commandBegan));
    }

    private Optional<Double> messagesPerOperation() {
        RunResult run = report.run();
        if (run.upstream().isPresent()) {
            return Optional.ofNullable(Figures.of(report.results()).msgsPerOp());
        }
        boolean hasMetrics = run.failure().isEmpty() && run.operations() > 0;
        return hasMetrics ? Optional.of(run.stats().serverMessagesPerOp(run.operations())) : Optional.empty();
    }

    private Optional<String> describeMessages() {
        RunResult run = report.run();
        if (run.limitStop().isPresent()) {
            return Optional.of(run.limitStop().get().describeRate() + limit(Judge.MSGS_PER_OP, ""));
        }
        return messagesPerOperation()
                .map(count -> Figures.digits(count) + " server messages per operation" + limit(Judge.MSGS_PER_OP, ""));
    }

    /** Returns a remark such as {@code (before: 1.33)}, or "" if there is nothing to compare, or a table does that. */
    private String describeMessagesBefore(LocalDateTime commandBegan) {
        if (!CostSection.comparedLevels(report).isEmpty()) {
            return "";
        }
        RunSummary stored = new RunSummary(new StoredRun(report.folder()));
        Optional<Double> before = stored.messagesBefore(report.results(), commandBegan);
        boolean hasMessages = before.isPresent() && before.get() + messagesPerOperation().orElse(0.0) > 0;
        return hasMessages ? " (before: " + Figures.digits(before.get()) + ")" : "";
    }

    /** Returns how long reads could be stale. Only a whole run of a set workload on the bench's engines has that. */
    private Optional<String> describeLatency() {
        RunResult run = report.run();
        if (run.upstream().isPresent() || run.limitStop().isPresent() || run.failure().isPresent()) {
            return Optional.empty();
        }
        Map<?, ?> millis = Judge.stableLatencies(run.verdicts().get("workload"));
        if (millis.isEmpty()) {
            return Optional.empty();
        }
        String median = millis.get(0.5) + " ms" + limit(Judge.MEDIAN, " ms");
        String max = millis.get(1) + " ms" + limit(Judge.MAX_LATENCY, " ms");
        String format = "reads could be stale for: median %s, 95 %% %s ms, at most %s";
        return Optional.of(format.formatted(median, millis.get(0.95), max));
    }

    /** Returns the remark on a metric's limit. A run of upstream Maelstrom lists its limits in lines of their own. */
    private String limit(String name, String unit) {
        boolean isUpstream = report.run().upstream().isPresent();
        return isUpstream ? "" : limit(report.run().verdicts().get(Judge.LIMITS), name, unit);
    }

    /** Returns a remark such as {@code (limit 30)}, or "" if there is no such limit. */
    private static String limit(Verdict limits, String name, String unit) {
        EdnMap pair = limits.fields().child(name);
        return pair.isEmpty() ? "" : " (limit " + Figures.digits(pair, "limit") + unit + ")";
    }
}
