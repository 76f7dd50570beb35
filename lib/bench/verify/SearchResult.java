package bench.verify;

import module java.base;
import bench.finding.Finding;
import bench.finding.Finding.Severity;
import bench.search.RecordedRun;
import bench.search.races.RaceResult;
import bench.search.swarm.Replacement;
import bench.search.swarm.SwarmResult;

/**
 * What a test has found so far in its search for failures. The search consists of replays of the failures that earlier
 * tests have saved, of randomized runs, and for a Go program of runs with the race detector.
 *
 * @param swarm      the result of the randomized runs; empty until they have ended or found a bug
 * @param races      the result of the runs with the race detector; empty if there were none
 * @param evidence   the findings against the node from the randomized runs and the race detector
 * @param remembered the findings that say whether each saved failure is fixed or still fails
 * @param failure    the run that shows a bug, if one was found
 */
public record SearchResult(
        RunCounts counts,
        Optional<SwarmResult> swarm,
        Optional<RaceResult> races,
        List<Finding> evidence,
        List<Finding> remembered,
        Optional<RecordedRun> failure) {

    /** The result of a search that has not begun. */
    public static final SearchResult EMPTY =
            new SearchResult(
                    new RunCounts(0, 0), Optional.empty(), Optional.empty(), List.of(), List.of(), Optional.empty());

    /**
     * How many randomized runs there have been.
     *
     * @param ended   all runs, including those that were stopped early
     * @param judged  the runs that got a verdict
     */
    public record RunCounts(int ended, int judged) {}

    public SearchResult withCounts(RunCounts newCounts) {
        return new SearchResult(newCounts, swarm, races, evidence, remembered, failure);
    }

    /** Returns a copy whose counts, evidence and failure are those of these randomized runs. */
    public SearchResult withSwarm(SwarmResult result) {
        RunCounts newCounts = new RunCounts(result.endedRuns(), result.judgedRuns());
        List<Finding> newEvidence = result.evidence().stream().toList();
        Optional<RecordedRun> newFailure = result.failure().map(SwarmResult.Failure::run);
        return new SearchResult(newCounts, Optional.of(result), races, newEvidence, remembered, newFailure);
    }

    /** Returns a copy with one more finding about a saved failure, unless an equal finding is there already. */
    public SearchResult withSavedFailureFinding(Finding finding) {
        List<Finding> extended = Stream.concat(remembered.stream(), Stream.of(finding)).distinct().toList();
        return new SearchResult(counts, swarm, races, evidence, extended, failure);
    }

    /** Returns a copy in which this function has replaced each finding about a saved failure. */
    public SearchResult replacingRemembered(UnaryOperator<Finding> replace) {
        List<Finding> replaced = remembered.stream().map(replace).distinct().toList();
        return new SearchResult(counts, swarm, races, evidence, replaced, failure);
    }

    public SearchResult withFailure(RecordedRun run) {
        return new SearchResult(counts, swarm, races, evidence, remembered, Optional.of(run));
    }

    /**
     * Returns a copy with the result of the race detector. A race that is an error replaces any earlier failure.
     *
     * @param failingRun a run in which a race has caused a violation, if one was found
     */
    public SearchResult withRaces(RaceResult result, List<Finding> raceFindings, Optional<RecordedRun> failingRun) {
        boolean isRaceError = raceFindings.stream().anyMatch(SearchResult::isError);
        SearchResult earlier = isRaceError ? withoutFailure() : this;

        List<Finding> newEvidence = Stream.concat(earlier.evidence.stream(), raceFindings.stream()).toList();
        Optional<RecordedRun> newFailure = failingRun.or(earlier::failure);
        return new SearchResult(counts, swarm, Optional.of(result), newEvidence, remembered, newFailure);
    }

    /** Returns a copy without the failing run and the errors, once they have been shown or another outranks them. */
    public SearchResult withoutFailure() {
        List<Finding> lesserEvidence = evidence.stream().filter(finding -> !isError(finding)).toList();
        return new SearchResult(counts, swarm, races, lesserEvidence, remembered, Optional.empty());
    }

    private static boolean isError(Finding finding) {
        return finding.severity() == Severity.ERROR;
    }

    /** Whether the search shows a bug other than an exceeded limit on messages or latency. */
    public boolean hasWrongAnswer() {
        return failure.isPresent() ? !failure.get().exceedsOnlyLimits() : error().isPresent();
    }

    /** Returns the first error in the evidence. */
    public Optional<Finding> error() {
        return evidence.stream().filter(SearchResult::isError).findFirst();
    }

    /** Whether the search has a failing run, or an error that needs no such run, such as a data race on a map. */
    public boolean showsBug() {
        return failure.isPresent() || error().isPresent();
    }

    /** Returns a run of each kind on which the search has got no verdict; see {@link SwarmResult#undecidedKinds}. */
    public List<Replacement> undecidedKinds() {
        return swarm.map(SwarmResult::undecidedKinds).orElse(List.of());
    }

    /** Returns all errors and warnings of the search. */
    public List<Finding> problems() {
        return Stream.concat(evidence.stream(), remembered.stream())
                .filter(finding -> finding.severity() != Severity.NOTE)
                .toList();
    }
}
