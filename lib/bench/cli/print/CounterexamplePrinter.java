package bench.cli.print;

import module java.base;
import bench.base.Context;
import bench.base.term.TerminalStream;
import bench.base.text.Nouns;
import bench.base.text.Printable;
import bench.net.nemesis.Fates.Mishap;
import bench.program.ShellWords;
import bench.report.RunReport;
import bench.run.Plan;
import bench.run.TestOptions;
import bench.run.result.Figures;
import bench.run.result.Judge;
import bench.run.result.Reason;
import bench.run.result.RunResult;
import bench.scenario.Scenario;
import bench.search.shrink.ShrinkResult;
import bench.search.why.RaceDiagnosis.Race;

/** Prints how a failing run was shrunk, its scenario, and the commands that repeat it. */
public final class CounterexamplePrinter {

    private final Context context;
    private final TerminalStream out;

    public CounterexamplePrinter(Context context) {
        this.context = context;
        this.out = context.out();
    }

    public void shrunk(ShrinkResult result) {
        TestOptions before = result.before();
        TestOptions after = result.after();
        int mishaps = before.plan().mishaps().size();
        out.println();
        new Summary(context)
                .figure(
                        "Shrunk",
                        List.of(
                                "operations %d to %d, nodes %d to %d, %s%sin %s"
                                        .formatted(
                                                result.operationsBefore(),
                                                result.operationsAfter(),
                                                before.settings().nodes().size(),
                                                after.settings().nodes().size(),
                                                faults(before) == 0
                                                        ? ""
                                                        : "faults %d to %d, ".formatted(faults(before), faults(after)),
                                                mishaps == 0
                                                        ? ""
                                                        : "%s messages %d to %d, "
                                                                .formatted(
                                                                        kindsOfMishaps(before.plan()),
                                                                        mishaps,
                                                                        after.plan().mishaps().size()),
                                                Nouns.count(result.runs(), "run"))));
    }

    private static long faults(TestOptions scenario) {
        return scenario.plan().faults().stream().filter(Plan.FaultChange::begins).count();
    }

    private static String kindsOfMishaps(Plan plan) {
        return plan.mishaps().stream()
                .map(mishap ->
                        switch (mishap) {
                            case Mishap.Loss _ -> "lost";
                            case Mishap.Duplication _ -> "duplicated";
                            case Mishap.Delay _ -> "late";
                        })
                .distinct()
                .sorted()
                .collect(Collectors.joining(" or "));
    }

    /** Prints a scenario, and a warning if its replay did not fail for the expected reason. */
    public void scenario(Scenario scenario, Reason expected, RunReport replay) {
        out.println();
        scenario.write().lines().forEach(text -> out.println("    " + text));
        if (!expected.isSharedBy(replay.run().reason())) {
            notRepeated(expected, replay.run().reason());
        }
        out.println();
        replay.findings().otherNotes().forEach(note -> new Summary(context).note(note.title()));
    }

    /** No replay can show what no seed decides. */
    public void notRepeated(Object before, Object now) {
        out.printf(
                "%nThis run is not reproducible: it was %s, and is %s now. The node depends on something "
                        + "that changes, such as a file. --check-determinism shows where two runs diverge.%n",
                before, now);
    }

    /**
     * Prints all metrics of a shortened run beside the limits of the official run. Only the largest latency counts in
     * such a run, but its author needs to know whether the other limits are in reach.
     */
    public void metrics(RunResult run, TestOptions.Limits official) {
        Map<?, ?> latencies = Judge.stableLatencies(run.verdicts().get("workload"));
        new Summary(context)
                .figure(
                        "Limits",
                        Stream.of(
                                        Stream.of(
                                                "the randomized run lasted %d s, so its averages only estimate those of the official run:"
                                                        .formatted(run.test().timeLimitSeconds())),
                                        metric(
                                                "%s server messages per operation",
                                                run.stats().serverMessagesPerOp(run.operations()),
                                                official.maxMsgsPerOp()),
                                        metric(
                                                "%s ms median stable latency",
                                                latencies.get(0.5), official.maxMedianMillis()),
                                        metric(
                                                "%s ms largest stable latency",
                                                latencies.get(1), official.maxLatencyMillis()))
                                .flatMap(lines -> lines)
                                .toList());
    }

    private static Stream<String> metric(String text, Object reached, Double limit) {
        return limit == null || !(reached instanceof Number number)
                ? Stream.empty()
                : Stream.of(
                        "%s (limit %s%s)"
                                .formatted(
                                        text.formatted(Figures.digits(number.doubleValue())),
                                        Figures.digits(limit),
                                        number.doubleValue() >= limit ? ", exceeded" : ""));
    }

    /** Gives no advice about locks: stalls also reorder messages, so they are no evidence of a race. */
    public void race(Race race) {
        out.println(
                """
                Timing      This run fails when %s stall, as they may on a real machine, and passes when none
                            does. The bug may be a race between them, or any mistake that needs this order of events.\
                """
                        .formatted(race.tasks()));
        if (!race.lines().isEmpty()) {
            out.println("            Stalls at " + Printable.text(Nouns.list(race.lines())) + " trigger the failure.");
        }
    }

    public void stored(Path scenario, String bin) {
        out.println("Scenario    " + context.shown(scenario));
        out.println(replayLine(scenario, bin));
    }

    public String replayLine(Path scenario, String bin) {
        String shown = context.shown(scenario).toString();
        return "Replay      maelstrom test --scenario " + ShellWords.join(List.of(shown, "--bin", bin));
    }

    /** Says whether a run ended as its scenario expects. */
    public void expectation(String expected, Reason actual) {
        if (Reason.parse(expected).isMetBy(actual)) {
            out.println("Expected    " + expected + ", as the scenario says");
        } else if (actual.isValid()) {
            out.println("\nThe scenario expects a failure (" + expected + "), which no longer occurs.");
        } else {
            out.println("\n! The scenario expects this run to be " + expected + ", but it is " + actual + ".");
        }
    }
}
