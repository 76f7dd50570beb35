package bench.cli.print;

import module java.base;
import bench.base.term.TerminalStream;
import bench.base.text.Nouns;
import bench.report.finding.Finding;
import bench.search.swarm.IdEntropyEstimator;
import bench.search.swarm.SwarmResult;
import bench.verify.TestResult;

/** Prints what the randomized runs add to the verdict of an official run. */
public record SwarmPrinter(TerminalStream out) {

    /** Prints the size and the seed of a search. */
    public void seed(TestResult.Search search) {
        out.println("Search      %s; --search-seed %d repeats it".formatted(
                Nouns.count(search.runs(), "randomized run"), search.seed()));
    }

    /** The evidence against the node, in a few words; empty if there is none. */
    public static Optional<String> evidence(SwarmResult result) {
        return result.failure().map(failure -> "randomized run " + failure.number() + " fails")
                .or(() -> result.suspect().map(suspect -> "randomized run %d fails (%s), which can be chance"
                        .formatted(suspect.number(), suspect.run().result().cause())))
                .or(() -> result.shortIds().map(IdEntropyEstimator::describe));
    }

    /** The verdict if the runs show a bug. */
    public void failed(String why, boolean afterOfficialRun) {
        out.println(out.bad((afterOfficialRun ? "✗ Passed the official run, but not the search: "
                : "✗ Before the official run: ") + why));
    }

    /** The verdict if they show none. */
    public void passed(SwarmResult result, boolean afterOfficialRun) {
        evidence(result).ifPresentOrElse(
                why -> out.println(out.doubtful(
                        (afterOfficialRun ? "! Passed the official run, but may have a bug: " : "! ") + why)),
                () -> out.println(out.good(afterOfficialRun
                        ? "✓ Valid, also in " + Nouns.count(result.valid(), "randomized run")
                        : "✓ Valid in " + Nouns.count(result.valid(), "simulated run"))));
        if (result.unjudged() > result.givenUp()) {
            out.println("Note        %s had no verdict, because the history gave the checker too little to check"
                    .formatted(Nouns.count(result.unjudged() - result.givenUp(), "more run")));
        }
        if (result.givenUp() > 0) {
            out.println("Note        %s had no verdict, because the simulator gave up"
                    .formatted(Nouns.count(result.givenUp(), "more run")));
        }
    }

    public void stillFails(Path file) {
        out.println(out.bad("✗ The remembered run still fails: ") + file);
    }

    /** Returns the warning for the test's result. */
    public Finding noVerdict(Path folder) {
        String warning = "the replay of the remembered failure had no verdict";
        out.println(out.doubtful("! Maybe not fixed: " + warning) + ". It stays in " + folder);
        return Finding.warning(Finding.Kind.SEARCH, warning);
    }

    /** Returns the warning for the test's result. */
    public Finding scenarioStillFails() {
        String warning = "the remembered scenario still fails";
        out.println(out.doubtful("! Passed the official run, but may have a bug: " + warning));
        return Finding.warning(Finding.Kind.SEARCH, warning);
    }

    /** Returns the warning for upstream Maelstrom's result. */
    public Finding failsBeforeUpstream() {
        String warning = "fails in simulated runs";
        out.println(out.doubtful("\n! Warning: the node " + warning + ". Upstream Maelstrom may still accept it.\n"));
        return Finding.warning(Finding.Kind.SEARCH, warning);
    }

    public void fixed() {
        out.println(out.good("✓ The remembered failure is fixed"));
    }

    public void beginsAgainAlone() {
        out.println("\nA run failed only in parallel with another one: do the nodes use a fixed file or port? The "
                + "search restarts with one run at a time.\n");
    }
}
