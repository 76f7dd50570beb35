package bench.cli.print;

import module java.base;
import bench.base.Context;
import bench.base.term.TerminalStream;
import bench.base.text.Nouns;
import bench.cli.print.progress.VerdictSoFar;
import bench.finding.Finding;
import bench.report.explain.FindingText;
import bench.run.result.RunResult;
import bench.scenario.SeedText;
import bench.search.swarm.SwarmResult;
import bench.verify.SearchResult;
import bench.verify.TestSpec;

/** Prints the result of a search's randomized runs, which are called its <i>swarm</i>. */
record SwarmPrinter(Context context, TestSpec spec) {

    /** Begins a line about a doubt that does not fail the test. */
    static final String MAY_HAVE_A_BUG = "! Passed the official run, but may have a bug: ";

    /**
     * By chance, a few short runs give the checker nothing to check. If more than this fraction of the runs do, the
     * node may be the reason, and the user gets a note.
     */
    private static final double USUAL_UNCHECKABLE_FRACTION = 0.25;

    /** Prints the seed of the search, and then its verdict. */
    void print(SearchResult result, SwarmResult swarm, VerdictSoFar verdictSoFar) {
        TerminalStream out = context.out();
        boolean isOverLimits = verdictSoFar == VerdictSoFar.OVER_LIMITS;
        String runs = describeRuns(result, swarm, isOverLimits).map(text -> text + "; ").orElse("");
        String seed = SeedText.of(result.seed());
        out.println("Search      " + runs + "--search-seed " + seed + " repeats it");

        if (result.error().isPresent()) {
            out.println(out.bad(errorPrefix(verdictSoFar) + FindingText.of(result.error().get()).label()));
        } else if (!isOverLimits && !swarm.showsBug()) {
            printPass(swarm, verdictSoFar == VerdictSoFar.PASSED_OFFICIAL_RUN);
        }
    }

    /**
     * Returns how many runs the search has made. Returns nothing if the verdict below has a number of its own: that of
     * the valid runs, or that of the failing run.
     */
    private static Optional<String> describeRuns(SearchResult result, SwarmResult swarm, boolean isOverLimits) {
        if (isOverLimits && !result.showsBug()) {
            return describeCorrectRuns(result);
        }
        boolean passes = result.error().isEmpty() && swarm.evidence().isEmpty();
        if (passes || swarm.failure().isPresent()) {
            return Optional.empty();
        }
        return Optional.of(Nouns.count(swarm.judgedRuns(), "randomized run"));
    }

    /**
     * Returns a text such as {@code no wrong answer in 20 randomized runs}, for a node that only exceeds a limit.
     * Returns nothing if there is no such run.
     *
     * @param result a search that shows no bug
     */
    static Optional<String> describeCorrectRuns(SearchResult result) {
        int runs = result.counts().judged();
        return runs == 0 ? Optional.empty() : Optional.of("no wrong answer in " + Nouns.count(runs, "randomized run"));
    }

    private static String errorPrefix(VerdictSoFar verdictSoFar) {
        return switch (verdictSoFar) {
            case BEFORE_OFFICIAL_RUN -> "✗ Before the official run: ";
            case PASSED_OFFICIAL_RUN -> "✗ Passed the official run, but not the search: ";
            case FAILED -> "✗ The search fails, too: ";
            case OVER_LIMITS -> "✗ Fix this before the limits: ";
        };
    }

    /** Prints the result of randomized runs that do not fail the test, although they may raise a doubt. */
    private void printPass(SwarmResult swarm, boolean hasPassedOfficialRun) {
        TerminalStream out = context.out();
        String largestSizes = spec.options().ranges().describeRuns(swarm.reachedSizes());
        if (!largestSizes.isEmpty()) {
            new Summary(context).figure("Reached", List.of("up to " + largestSizes));
        }
        doubtfulRun(swarm).ifPresent(run -> out.println(RepeatLine.of(spec, run.test())));

        Optional<Finding> doubt = swarm.evidence();
        if (doubt.isPresent()) {
            String prefix = hasPassedOfficialRun ? MAY_HAVE_A_BUG : "! ";
            out.println(out.doubtful(prefix + FindingText.of(doubt.get()).label()));
        } else if (hasPassedOfficialRun) {
            out.println(out.good("✓ Valid, also in " + Nouns.count(swarm.validRuns(), "randomized run")));
        } else {
            out.println(out.good("✓ Valid in " + Nouns.count(swarm.validRuns(), "simulated run")));
        }

        printRunsWithoutVerdict(swarm);
    }

    /**
     * Returns the run that the user should look at, if there is one: a failure that may be chance, or else a valid
     * run with a suspicious exception.
     */
    private static Optional<RunResult> doubtfulRun(SwarmResult swarm) {
        Optional<SwarmResult.Failure> failure = swarm.possibleChanceFailure();
        return failure.isPresent() ? Optional.of(failure.get().run().result()) : swarm.runWithToleratedException();
    }

    /** Prints a note for each reason why runs have no verdict. */
    private void printRunsWithoutVerdict(SwarmResult swarm) {
        // The simulator has given up on some runs, and others were stopped for their cost. The remaining runs without a
        // verdict had too little to check.
        int uncheckable = swarm.unjudgedRuns() - swarm.abandonedRuns() - swarm.runsStoppedForCost();
        if (uncheckable > USUAL_UNCHECKABLE_FRACTION * swarm.endedRuns()) {
            printNoVerdict(uncheckable, "more run", "the history gave the checker too little to check");
        }
        if (swarm.runsStoppedForCost() > 0) {
            printNoVerdict(swarm.runsStoppedForCost(), "larger run", "the nodes sent more than the budget allows");
        }
        if (swarm.abandonedRuns() > 0) {
            printNoVerdict(swarm.abandonedRuns(), "more run", "a node's behaviour is unsupported by the simulator");
        }
    }

    private void printNoVerdict(int runs, String noun, String reason) {
        context.out().println("Note        " + Nouns.count(runs, noun) + " had no verdict, because " + reason);
    }
}
