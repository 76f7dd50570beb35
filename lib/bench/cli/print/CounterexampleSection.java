package bench.cli.print;

import module java.base;
import bench.base.Context;
import bench.base.text.Nouns;
import bench.base.text.Printable;
import bench.net.nemesis.Fates.Mishap;
import bench.program.ShellWords;
import bench.run.Plan;
import bench.run.TestOptions;
import bench.run.result.Figures;
import bench.run.result.Judge;
import bench.run.result.Reason;
import bench.run.result.RunResult;
import bench.scenario.Scenario;
import bench.search.shrink.ShrinkResult;
import bench.search.why.RaceDiagnosis.Race;
import bench.verify.Counterexample;
import bench.verify.TestSpec;

/**
 * The parts of a page that describe a counterexample, which is a failing run that has usually been shrunk: how much
 * smaller it has become, its scenario (the run as editable text), caveats, and the command that replays it.
 */
public final class CounterexampleSection {

    // The keys of the quantiles in a workload's stable latencies. One is a Double and one an Integer, as in that map.
    private static final Double MEDIAN_QUANTILE = 0.5;
    private static final Integer MAX_QUANTILE = 1;

    private CounterexampleSection() {}

    /** Returns what shrinking has achieved, such as {@code operations 206 to 2, nodes 5 to 2, in 40 runs}. */
    public static Page sizes(ShrinkResult result) {
        TestOptions before = result.before();
        TestOptions after = result.after();

        List<String> facts = new ArrayList<>();
        facts.add(change("operations", result.operationsBefore(), result.operationsAfter()));
        facts.add(change("nodes", before.settings().nodes().size(), after.settings().nodes().size()));
        if (countFaults(before) > 0) {
            facts.add(change("faults", countFaults(before), countFaults(after)));
        }
        int messageFaults = before.plan().numberedFaults().size();
        if (messageFaults > 0) {
            String name = kindsOfMessageFaults(before.plan()) + " messages";
            facts.add(change(name, messageFaults, after.plan().numberedFaults().size()));
        }
        facts.add("in " + Nouns.count(result.runs(), "run"));

        return Page.builder().gap().fact("Shrunk", String.join(", ", facts)).build();
    }

    private static String change(String name, long before, long after) {
        return "%s %d to %d".formatted(name, before, after);
    }

    /** Returns how many faults, such as partitions, begin in a scenario. */
    private static long countFaults(TestOptions scenario) {
        return scenario.plan().faults().stream().filter(Plan.FaultChange::begins).count();
    }

    /** Returns what a plan does to single messages, such as {@code late or lost}. */
    private static String kindsOfMessageFaults(Plan plan) {
        SortedSet<String> kinds = new TreeSet<>();
        for (Mishap messageFault : plan.numberedFaults()) {
            kinds.add(adjectiveFor(messageFault));
        }
        return String.join(" or ", kinds);
    }

    private static String adjectiveFor(Mishap messageFault) {
        return switch (messageFault) {
            case Mishap.Loss _ -> "lost";
            case Mishap.Duplication _ -> "duplicated";
            case Mishap.Delay _ -> "late";
        };
    }

    /** Returns the text of a scenario, indented and between gaps. */
    public static Page scenario(Scenario scenario) {
        Page.Builder page = Page.builder().gap();
        scenario.write().lines().forEach(line -> page.line("    " + line));
        return page.gap().build();
    }

    /** Returns the command that replays a saved scenario. */
    public static String replayCommand(Context context, Path scenario, TestSpec spec) {
        String shown = context.shown(scenario).toString();
        return "maelstrom test --scenario " + ShellWords.join(List.of(shown, "--bin", spec.bin()));
    }

    /** Returns whether a run has ended with the verdict that its scenario expects. */
    static Page expectation(String expected, Reason actual) {
        Page.Builder page = Page.builder();
        if (Reason.parse(expected).isMetBy(actual)) {
            page.fact("Expected", expected + ", as the scenario says");
        } else if (actual.isValid()) {
            page.gap().line("The scenario expects a failure (" + expected + "), which no longer occurs.");
        } else {
            page.gap().line("! The scenario expects this run to be " + expected + ", but it is " + actual + ".");
        }
        return page.build();
    }

    /** Returns what the reader must know about a counterexample, and what its trace does not show. */
    public static Page caveats(Counterexample counterexample, TestSpec spec) {
        Page.Builder page = Page.builder();
        RunResult original = counterexample.original();
        if (!counterexample.isReproduced()) {
            page.add(notReproducible(original.cause().toString(), counterexample.replay().run().reason()));
        }
        counterexample.shrunk().filter(ShrinkResult::isOnSmallCluster).ifPresent(shrunk -> page.add(cluster(shrunk)));
        if (counterexample.shrinking().isOutOfTime()) {
            page.note("shrinking has used up its --shrink-time, so a smaller run may fail, too");
        }
        // A short randomized run is not held to all limits of the official run.
        boolean hasOtherLimits = !original.test().limits().equals(spec.options().limits());
        if (original.cause().isOnlyLimits() && hasOtherLimits) {
            page.add(comparisonWithLimits(original, spec.options().limits()));
        }
        counterexample.race().ifPresent(race -> page.add(timing(race)));
        return page.build();
    }

    private static Page cluster(ShrinkResult shrunk) {
        int small = shrunk.after().settings().nodes().size();
        int large = shrunk.before().settings().nodes().size();
        String text = "the trace is from a run on %d nodes, which fails in the same way as the run on %d";
        return Page.builder().fact("Cluster", text.formatted(small, large)).build();
    }

    /**
     * Returns the warning that a replay has ended differently from the original run. The node must then depend on
     * something that the seed does not decide.
     */
    public static Page notReproducible(String originalVerdict, Reason replay) {
        String format =
                "This run is not reproducible: it was %s, and is %s now. The node depends on something "
                        + "that changes, such as a file. --check-determinism shows where two runs diverge.";
        return Page.builder().gap().line(format.formatted(originalVerdict, replay)).build();
    }

    /**
     * Returns the note that the run fails only when some of the node's tasks stall. There is no advice about locks:
     * stalls also reorder messages, so they do not prove a race.
     */
    private static Page timing(Race race) {
        List<String> lines = new ArrayList<>();
        lines.add(
                "This run fails when " + race.tasks() + " stall, as they may on a real machine, and passes when none");
        lines.add("does. The bug may be a race between them, or any mistake that needs this order of events.");
        if (!race.lines().isEmpty()) {
            lines.add("Stalls at " + Printable.text(Nouns.list(race.lines())) + " trigger the failure.");
        }
        return Page.builder().fact("Timing", lines).build();
    }

    /**
     * Returns the metrics of a short randomized run beside the limits of the official run. Only the largest latency can
     * fail such a run, but the node's author also needs to know whether the other limits are within reach.
     */
    public static Page comparisonWithLimits(RunResult run, TestOptions.Limits limits) {
        Map<?, ?> latencies = Judge.stableLatencies(run.verdicts().get("workload"));
        Object messagesPerOp = run.stats().serverMessagesPerOp(run.operations());
        Object medianMillis = latencies.get(MEDIAN_QUANTILE);
        Object maxMillis = latencies.get(MAX_QUANTILE);

        List<String> lines = new ArrayList<>();
        String caveat = "the randomized run lasted %d s, so its averages only estimate those of the official run:";
        lines.add(caveat.formatted(run.test().timeLimitSeconds()));
        metricLine(messagesPerOp, "server messages per operation", limits.maxMsgsPerOp()).ifPresent(lines::add);
        metricLine(medianMillis, "ms median stable latency", limits.maxMedianMillis()).ifPresent(lines::add);
        metricLine(maxMillis, "ms largest stable latency", limits.maxLatencyMillis()).ifPresent(lines::add);
        return Page.builder().fact("Limits", lines).build();
    }

    /**
     * Returns a line such as {@code 450 ms median stable latency (limit 400, exceeded)}. There is no line if the limit
     * is null, or if the run has not measured a number.
     */
    private static Optional<String> metricLine(Object measured, String name, Double limit) {
        if (limit == null || !(measured instanceof Number number)) {
            return Optional.empty();
        }
        double value = number.doubleValue();
        String remark = value >= limit ? ", exceeded" : "";
        return Optional.of("%s %s (limit %s%s)".formatted(Figures.digits(value), name, Figures.digits(limit), remark));
    }
}
