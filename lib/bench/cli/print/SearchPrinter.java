package bench.cli.print;

import module java.base;
import bench.base.Context;
import bench.base.term.TerminalStream;
import bench.base.text.Nouns;
import bench.finding.Code;
import bench.finding.Detail;
import bench.finding.Finding;
import bench.program.ShellWords;
import bench.report.explain.FindingText;
import bench.run.TestOptions;
import bench.run.result.RunResult;
import bench.scenario.CommandWriter;
import bench.scenario.SeedText;
import bench.search.swarm.SwarmResult;
import bench.verify.Counterexample;
import bench.verify.SearchResult;
import bench.verify.TestEvent;
import bench.verify.TestSpec;

/** Prints what the search of a test has found. */
record SearchPrinter(Context context, TestSpec spec) {

    /** A few short runs have nothing to check by chance. Above this share, the node may be the reason. */
    private static final double MANY = 0.25;

    void print(SearchResult result, VerdictSoFar verdictSoFar) {
        TerminalStream out = context.out();
        boolean isOverLimits = verdictSoFar == VerdictSoFar.OVER_LIMITS;
        if (result.swarm().isPresent()) {
            out.println(
                    "Search      "
                            + countOfRuns(result, isOverLimits).map(count -> count + "; ").orElse("")
                            + "--search-seed "
                            + SeedText.ofSearch(result.seed(), spec.options())
                            + " repeats it");
            if (result.error().isPresent()) {
                out.println(
                        out.bad(
                                switch (verdictSoFar) {
                                            case BEFORE_OFFICIAL_RUN -> "✗ Before the official run: ";
                                            case PASSED_OFFICIAL_RUN ->
                                                    "✗ Passed the official run, but not the search: ";
                                            case FAILED -> "✗ The search fails, too: ";
                                            case OVER_LIMITS -> "✗ Fix this before the limits: ";
                                        }
                                        + FindingText.of(result.error().get()).label()));
            } else if (!isOverLimits && !result.swarm().get().showsBug()) {
                passed(result.swarm().get(), verdictSoFar == VerdictSoFar.PASSED_OFFICIAL_RUN);
            }
        }
        RacePrinter races = new RacePrinter(context);
        boolean areHarmful = result.error().filter(error -> error.is(Code.HARMFUL_RACE)).isPresent();
        result.races().ifPresent(areHarmful ? races::printHarmful : races::print);
        if (areHarmful) {
            out.println();
        }
        result.remembered().forEach(finding -> remembered(finding, result.showsBug() || isOverLimits));
    }

    /** Empty if the search's verdict has a number of its own: that of the valid runs, or that of the failing run. */
    private static Optional<String> countOfRuns(SearchResult result, boolean isOverLimits) {
        if (isOverLimits && !result.showsBug()) {
            return noWrongAnswer(result);
        }
        SwarmResult swarm = result.swarm().orElseThrow();
        boolean passes = result.error().isEmpty() && swarm.evidence().isEmpty();
        if (passes || swarm.failure().isPresent()) {
            return Optional.empty();
        }
        return Optional.of(Nouns.count(swarm.judged(), "randomized run"));
    }

    /** What a search that shows no bug says for a node that exceeds a limit. Empty if no run speaks for the node. */
    static Optional<String> noWrongAnswer(SearchResult result) {
        int runs = result.counts().withoutWrongAnswer();
        return runs == 0 ? Optional.empty() : Optional.of("no wrong answer in " + Nouns.count(runs, "randomized run"));
    }

    private void passed(SwarmResult result, boolean afterOfficialRun) {
        TerminalStream out = context.out();
        String reached = spec.options().ranges().describeRuns(result.reached());
        if (!reached.isEmpty()) {
            new Summary(context).figure("Reached", List.of("up to " + reached));
        }
        result.suspect()
                .or(result::warning)
                .map(suspect -> suspect.run().result())
                .or(result::excused)
                .ifPresent(run -> out.println("Repeat      " + command(run.test())));
        result.evidence()
                .map(warning -> FindingText.of(warning).label())
                .ifPresentOrElse(
                        why ->
                                out.println(
                                        out.doubtful(
                                                (afterOfficialRun
                                                                ? "! Passed the official run, but may have a bug: "
                                                                : "! ")
                                                        + why)),
                        () ->
                                out.println(
                                        out.good(
                                                afterOfficialRun
                                                        ? "✓ Valid, also in "
                                                                + Nouns.count(result.valid(), "randomized run")
                                                        : "✓ Valid in "
                                                                + Nouns.count(result.valid(), "simulated run"))));
        int tooShort = result.unjudged() - result.givenUp() - result.cutShort();
        if (tooShort > MANY * result.played()) {
            out.println(
                    "Note        %s had no verdict, because the history gave the checker too little to check"
                            .formatted(Nouns.count(tooShort, "more run")));
        }
        if (result.cutShort() > 0) {
            out.println(
                    "Note        %s had no verdict, because the nodes sent more than the budget allows"
                            .formatted(Nouns.count(result.cutShort(), "larger run")));
        }
        if (result.givenUp() > 0) {
            out.println(
                    "Note        %s had no verdict, because a node's behaviour is unsupported by the simulator"
                            .formatted(Nouns.count(result.givenUp(), "more run")));
        }
    }

    private void remembered(Finding finding, boolean hasFailed) {
        TerminalStream out = context.out();
        String label = FindingText.of(finding).label();
        Optional<Path> file = finding.detail(Detail.Remembered.class).map(each -> context.shown(each.file()));
        if (finding.is(Code.REMEMBERED_RUN_FAILS)) {
            out.println(out.bad("✗ " + label + ": ") + file.orElseThrow());
        } else if (finding.is(Code.REMEMBERED_SCENARIO_FAILS)) {
            out.println(
                    out.doubtful((hasFailed ? "! Also: " : "! Passed the official run, but may have a bug: ") + label));
            new CounterexamplePrinter(context).stored(file.orElseThrow(), spec.bin());
        } else if (finding.is(Code.REMEMBERED_RUN_UNDECIDED)) {
            out.println(out.doubtful("! Maybe not fixed: " + label) + ". It stays in " + file.orElseThrow());
        } else {
            out.println(out.good("✓ " + label));
        }
    }

    /** @param isVerdictPrinted whether the verdict on the original run was printed */
    void print(TestEvent.Shrunk event, boolean isVerdictPrinted, LocalDateTime commandBegan) {
        CounterexamplePrinter printer = new CounterexamplePrinter(context);
        Counterexample small = event.counterexample();
        boolean isRepeated = small.isShownBy(event.replay().run());
        small.shrunk().ifPresent(printer::shrunk);
        if (isVerdictPrinted) {
            new Summary(context).printCounterexample(event.replay());
        } else {
            new Summary(context).print(event.replay(), commandBegan, false);
        }
        printCaveats(event);
        context.out().println(repeatLine(small));
        if (isRepeated && small.mayBeSmaller()) {
            context.out().println("With --shrink, that command spends more time on shrinking the run.");
        }
    }

    String repeatLine(Counterexample small) {
        return (small.test().hasPlan() ? "Before it was shrunk:  " : "Repeat      ") + command(small.original().test());
    }

    /** Prints what the trace of a counterexample does not say. */
    void printCaveats(TestEvent.Shrunk event) {
        CounterexamplePrinter printer = new CounterexamplePrinter(context);
        RunResult original = event.counterexample().original();
        if (!event.counterexample().isShownBy(event.replay().run())) {
            printer.notRepeated(original.cause(), "different");
        }
        if (event.counterexample().isOutOfTime()) {
            new Summary(context).note("shrinking has used up its --shrink-time, so a smaller run may fail, too");
        }
        if (original.cause().isOnlyLimits() && !original.test().limits().equals(spec.options().limits())) {
            printer.metrics(original, spec.options().limits());
        }
        event.race().ifPresent(printer::race);
    }

    /** The command that repeats a run. */
    String command(TestOptions test) {
        return SeedText.shorten(
                "maelstrom "
                        + ShellWords.join(CommandWriter.write(test, true, List.of("--bin", spec.bin()), spec.args())));
    }
}
