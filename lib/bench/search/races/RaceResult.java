package bench.search.races;

import module java.base;

/**
 * The data races that Go's race detector has found in a node. Each pair of racing lines is listed only once.
 *
 * @param runs how many runs were made with the detector
 * @param races the races that the test itself can cause, with the fatal ones first
 * @param withMoreClients the races that were seen only with more clients than the test has. Such a race fails the test
 *     only if it causes a wrong answer in one of the search's larger runs
 * @param whyNoRunWorked why the node does not work with the detector; empty if at least one run has worked
 */
public record RaceResult(
        int runs, List<DataRace> races, List<DataRace> withMoreClients, Optional<String> whyNoRunWorked) {

    /** Whether the test itself can cause a race for which Go ends the process. */
    public boolean hasFatalRace() {
        return races.stream().anyMatch(DataRace::isFatal);
    }

    public List<DataRace> allRaces() {
        return Stream.concat(races.stream(), withMoreClients.stream()).toList();
    }
}
