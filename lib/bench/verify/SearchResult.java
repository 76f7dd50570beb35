package bench.verify;

import module java.base;
import bench.finding.Code;
import bench.finding.Finding;
import bench.finding.Finding.Severity;
import bench.search.RecordedRun;
import bench.search.races.RaceResult;
import bench.search.swarm.SwarmResult;

/**
 * What the search for failures has found.
 *
 * @param seed       decides the official run and the randomized runs
 * @param swarm      present if the randomized runs have come to a conclusion
 * @param evidence   what speaks against the node in these runs, and in those with the race detector
 * @param remembered what has become of the remembered failures
 * @param failure    the run that shows a bug
 */
public record SearchResult(
        long seed,
        RunCounts counts,
        Optional<SwarmResult> swarm,
        Optional<RaceResult> races,
        List<Finding> evidence,
        List<Finding> remembered,
        Optional<RecordedRun> failure) {

    /**
     * How many randomized runs there have been.
     *
     * @param ended   all of them, also those that were cut short
     * @param judged  those that got a verdict
     * @param warning those of the latter that failed, but do not decide the test
     */
    public record RunCounts(int ended, int judged, int warning) {

        static final RunCounts NONE = new RunCounts(0, 0, 0);

        /** How many runs were checked and had no wrong answer, provided that the search shows no bug. */
        public int withoutWrongAnswer() {
            return judged - warning;
        }
    }

    /** The result of a search that has not begun. */
    public static SearchResult empty(long seed) {
        return new SearchResult(
                seed, RunCounts.NONE, Optional.empty(), Optional.empty(), List.of(), List.of(), Optional.empty());
    }

    public SearchResult withCounts(RunCounts other) {
        return new SearchResult(seed, other, swarm, races, evidence, remembered, failure);
    }

    public SearchResult withSwarm(SwarmResult result) {
        RunCounts soFar = new RunCounts(result.played(), result.judged(), result.warnings().size());
        return new SearchResult(
                seed,
                soFar,
                Optional.of(result),
                races,
                result.evidence().stream().toList(),
                remembered,
                result.failure().map(SwarmResult.Failure::run));
    }

    public SearchResult withRemembered(Optional<Finding> more) {
        return new SearchResult(
                seed,
                counts,
                swarm,
                races,
                evidence,
                Stream.concat(remembered.stream(), more.stream()).distinct().toList(),
                failure);
    }

    /** Leaves out that a remembered failure is fixed, which would mislead beside another failure. */
    public SearchResult withoutFixes() {
        return new SearchResult(
                seed,
                counts,
                swarm,
                races,
                evidence,
                remembered.stream().filter(each -> !each.is(Code.REMEMBERED_FAILURE_FIXED)).toList(),
                failure);
    }

    public SearchResult withFailure(RecordedRun run) {
        return new SearchResult(seed, counts, swarm, races, evidence, remembered, Optional.of(run));
    }

    public SearchResult withRaces(RaceResult found, List<Finding> more, Optional<RecordedRun> failingRun) {
        SearchResult rest = more.stream().anyMatch(SearchResult::isError) ? withoutFailure() : this;
        return new SearchResult(
                seed,
                counts,
                swarm,
                Optional.of(found),
                Stream.concat(rest.evidence.stream(), more.stream()).toList(),
                remembered,
                failingRun.or(rest::failure));
    }

    /** Leaves out a failure that has been shown, or that another one outranks. */
    public SearchResult withoutFailure() {
        return new SearchResult(
                seed,
                counts,
                swarm,
                races,
                evidence.stream().filter(each -> !isError(each)).toList(),
                remembered,
                Optional.empty());
    }

    private static boolean isError(Finding finding) {
        return finding.severity() == Severity.ERROR;
    }

    /** Whether it shows a bug beyond an exceeded limit. */
    public boolean hasWrongAnswer() {
        return showsBug() && failure.filter(run -> run.result().cause().isOnlyLimits()).isEmpty();
    }

    public Optional<Finding> error() {
        return evidence.stream().filter(SearchResult::isError).findFirst();
    }

    public boolean showsBug() {
        return failure.isPresent() || error().isPresent();
    }

    /** Errors and warnings. */
    public List<Finding> problems() {
        return Stream.concat(evidence.stream(), remembered.stream())
                .filter(finding -> finding.severity() != Severity.NOTE)
                .toList();
    }
}
