package bench.run.log;

import module java.base;
import bench.finding.Code;
import bench.finding.Finding;

/**
 * Counts the errors in the nodes' logs, and keeps one finding for each distinct error.
 *
 * <p>A node often logs the same error many times. So each error has a <i>key</i>, a text that is the same for all its
 * occurrences. For example, "no key 7" and "no key 12" share a key, which is the message without its numbers.
 */
final class ErrorTally {

    /** Further errors with the same {@link Code} are not reported. */
    private static final int MAX_FINDINGS_PER_CODE = 3;

    /** Bounds the memory that a node can fill by logging. */
    private static final int MAX_OCCURRENCES_PER_KEY = 10_000;

    private final Map<String, Finding> findingsByKey = new LinkedHashMap<>();
    private final Map<String, List<Occurrence>> occurrencesByKey = new HashMap<>();

    /** Counts an occurrence of an error. Returns false if the error is new, and its code has enough findings. */
    boolean tryAdd(String key, Occurrence occurrence, Finding finding) {
        long withSameCode = findingsByKey.values().stream().map(Finding::code).filter(finding.code()::equals).count();
        if (!findingsByKey.containsKey(key) && withSameCode >= MAX_FINDINGS_PER_CODE) {
            return false;
        }
        findingsByKey.merge(key, finding.at(occurrence.node(), occurrence.nanos()), Finding::again);
        List<Occurrence> occurrences = occurrencesByKey.computeIfAbsent(key, _ -> new ArrayList<>());
        if (occurrences.size() < MAX_OCCURRENCES_PER_KEY) {
            occurrences.add(occurrence);
        }
        return true;
    }

    /** Returns the finding of each counted error, in the order in which the errors first occurred. */
    Map<String, Finding> findingsByKey() {
        return Collections.unmodifiableMap(findingsByKey);
    }

    List<Occurrence> occurrencesOf(String key) {
        return List.copyOf(occurrencesByKey.get(key));
    }
}
