package bench.verify;

import module java.base;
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
 * @param remembered what has become of a remembered failure
 * @param failure    the run that shows a bug
 */
public record SearchResult(long seed, int runs, Optional<SwarmResult> swarm, Optional<RaceResult> races,
                           List<Finding> evidence, Optional<Finding> remembered, Optional<RecordedRun> failure) {

    /** The result of a search that has found nothing so far. */
    public static SearchResult empty(long seed, int runs) {
        return new SearchResult(seed, runs, Optional.empty(), Optional.empty(), List.of(), Optional.empty(),
                Optional.empty());
    }

    SearchResult withRemembered(Finding finding, Optional<RecordedRun> failingRun) {
        return new SearchResult(seed, runs, swarm, races, evidence, Optional.of(finding), failingRun);
    }

    SearchResult withFailure(RecordedRun run) {
        return new SearchResult(seed, runs, swarm, races, evidence, remembered, Optional.of(run));
    }

    SearchResult withRaces(RaceResult found, List<Finding> more, Optional<RecordedRun> failingRun) {
        SearchResult rest = more.stream().anyMatch(SearchResult::isError) ? withoutFailure() : this;
        return new SearchResult(seed, runs, swarm, Optional.of(found), Stream.concat(rest.evidence.stream(),
                more.stream()).toList(), remembered, failingRun.or(rest::failure));
    }

    /** Leaves out a failure that another one outranks. */
    SearchResult withoutFailure() {
        return new SearchResult(seed, runs, swarm, races, evidence.stream().filter(each -> !isError(each)).toList(),
                remembered, Optional.empty());
    }

    private static boolean isError(Finding finding) {
        return finding.severity() == Severity.ERROR;
    }

    /** Whether it shows a bug beyond an exceeded limit. */
    boolean hasWrongAnswer() {
        return showsBug() && failure.filter(run -> run.result().cause().isOnlyLimits()).isEmpty();
    }

    public Optional<Finding> error() {
        return evidence.stream().filter(SearchResult::isError).findFirst();
    }

    public boolean showsBug() {
        return failure.isPresent() || error().isPresent();
    }

    /** Errors and warnings. */
    List<Finding> problems() {
        return Stream.concat(evidence.stream(), remembered.stream())
                .filter(finding -> finding.severity() != Severity.NOTE).toList();
    }
}
