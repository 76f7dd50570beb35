package bench.cli.print;

import module java.base;
import bench.base.term.StatusLine;
import bench.base.term.TerminalStream;
import bench.base.text.Nouns;
import bench.check.Status;
import bench.report.console.Summary;
import bench.search.SearchProgress;
import bench.search.swarm.IdEntropyEstimator;
import bench.search.swarm.SwarmResult;

/** Prints what the randomized runs add to the verdict of an official run. */
public final class SwarmPrinter implements SearchProgress {

    private static final String MAYBE = "!!! Maybe valid by luck: ";

    private final TerminalStream out;
    private final StatusLine line;
    private final String noun;

    /** @param noun what a randomized run is called beside the official one */
    public SwarmPrinter(TerminalStream out, String noun) {
        this.out = out;
        this.line = new StatusLine(out);
        this.noun = noun;
    }

    @Override
    public void update(long runs, int failures) {
        line.show(() -> "Trying other runs of this test");
    }

    public void endProgress() {
        line.clear();
    }

    /** The evidence against the node, in a few words; empty if there is none. */
    public Optional<String> evidence(SwarmResult result) {
        int failed = result.failures().size();
        return failed == 0 ? result.shortIds().map(IdEntropyEstimator::describe) : Optional.of("%d of %s %s"
                .formatted(failed, Nouns.count(result.ran(), noun), failed == 1 ? "fails" : "fail"));
    }

    /** The verdict if the runs show a bug. */
    public void failed(SwarmResult result, boolean hasOfficialRunEnded) {
        String why = evidence(result).orElseThrow();
        out.println(out.bad(hasOfficialRunEnded ? "✗ Valid by luck: " + why
                : "\n✗ The official run is stopped, because " + why));
    }

    /** The verdict if they show none. */
    public void passed(SwarmResult result) {
        warnOr(result, result.ran() == 0 ? "Another run would take too long, so this one stands alone"
                : out.good("✓ Valid, also in " + Nouns.count(result.ran(), noun)));
    }

    /** Upstream Maelstrom's verdict stands, so a failure is only a warning. */
    public void afterUpstream(SwarmResult result) {
        warnOr(result, "Also valid in " + Nouns.count(result.ran(), noun));
    }

    private void warnOr(SwarmResult result, String otherwise) {
        out.println(evidence(result).map(why -> out.doubtful(MAYBE + why)).orElse(otherwise));
    }

    public void lastWord(Status status) {
        out.println("\n" + Summary.lastWord(status));
    }

    public void beginsAgainAlone() {
        out.println("\nA run has failed only beside another one: do the nodes have a fixed file or port? "
                + "The runs begin again, one at a time.\n");
    }
}
