package bench.check.linear;

import module java.base;
import bench.check.linear.OrderSearch.Result;

/**
 * Divides the steps of the search for an order among the keys of a history, so that a hard key cannot hide a plain
 * violation in another key.
 *
 * <p>First, the keys take turns, and each may use all that is left of the budget. That decides nearly every history,
 * also one in which a single key needs most of the steps. The keys that have run out of steps then get equal shares of
 * a reserve, which is half as large as the budget. What the easy keys leave of their shares is divided among the others
 * again, for as long as that gives a key more steps than it has had. So all keys together get at most one and a half
 * budgets.
 */
final class SearchBudget {

    /** Searches one key from its first operation, and gives up after this many steps. */
    interface KeySearch {
        Result run(Object key, long maxSteps);
    }

    private final KeySearch search;
    private final Map<Object, Result> results = new LinkedHashMap<>();

    /** The keys whose latest search has run out of steps, with the steps that it had. */
    private final Map<Object, Long> exhaustedKeys = new LinkedHashMap<>();

    private SearchBudget(KeySearch search) {
        this.search = search;
    }

    /** Returns the result for each key, in the order of the keys. */
    static Map<Object, Result> searchAll(Collection<Object> keys, long budget, KeySearch search) {
        SearchBudget searches = new SearchBudget(search);
        searches.takeTurns(keys, budget);
        searches.shareReserve(budget / 2);
        return searches.results;
    }

    private void takeTurns(Collection<Object> keys, long budget) {
        long left = budget;
        for (Object key : keys) {
            left -= searchKey(key, left);
        }
    }

    private void shareReserve(long reserve) {
        long left = reserve;
        while (!exhaustedKeys.isEmpty()) {
            long share = left / exhaustedKeys.size();
            List<Object> gainingKeys =
                    exhaustedKeys.keySet().stream().filter(key -> exhaustedKeys.get(key) < share).toList();
            if (gainingKeys.isEmpty()) {
                return;
            }
            for (Object key : gainingKeys) {
                left -= searchKey(key, share);
            }
        }
    }

    /** Searches a key, records its result, and returns how many of the steps it has used. */
    private long searchKey(Object key, long maxSteps) {
        Result result = search.run(key, maxSteps);
        results.put(key, result);

        // More steps do not help a search that has given up for another reason: too many open operations.
        boolean hasRunOut = result.steps() > maxSteps;
        if (hasRunOut) {
            exhaustedKeys.put(key, maxSteps);
        } else {
            exhaustedKeys.remove(key);
        }
        return Math.min(result.steps(), maxSteps);
    }
}
