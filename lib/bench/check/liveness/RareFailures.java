package bench.check.liveness;

import module java.base;
import bench.base.text.Nouns;
import bench.check.ErrorSignature;
import bench.check.KeyAccess;
import bench.check.Phrases;
import bench.check.Violation;
import bench.history.OpError;
import bench.history.format.Json;

/** Finds patterns in failed requests that deserve a warning, but do not fail a test. */
final class RareFailures {

    /** Only the most frequent kinds of error get a warning, to keep the output short. */
    private static final int MAX_ERROR_KINDS = 3;

    /** A warning names this many of the nodes that sent the error, and only counts the others. */
    private static final int MAX_NAMED_NODES = 1;

    /** A correct node may refuse a busy key several times in a row, so a stuck key needs a streak of this length. */
    private static final int MIN_STREAK = 5;

    /** A stuck key's streak must also be at most this likely, if requests failed independently at the overall rate. */
    private static final double MAX_STREAK_PROBABILITY = 1e-6;

    private RareFailures() {}

    /** What similar errors have in common. For example, "no key 7" and "no key 12" are one kind of error. */
    private record ErrorKind(String operation, int code, String textWithoutValues) {

        static ErrorKind of(Attempt failed) {
            OpError.Reply error = errorOf(failed);
            return new ErrorKind(failed.end().f(), error.code(), ErrorSignature.of(error.text()));
        }
    }

    /**
     * Returns a warning for each of the most frequent kinds of error.
     *
     * @param errors attempts that ended with an error reply
     */
    static List<Violation> errorReplyWarnings(List<Attempt> errors) {
        return Attempt.groupBy(errors, ErrorKind::of).stream()
                .sorted(Comparator.comparing(List<Attempt>::size).reversed())
                .limit(MAX_ERROR_KINDS)
                .map(RareFailures::errorWarning)
                .toList();
    }

    private static Violation errorWarning(List<Attempt> ofOneKind) {
        Attempt first = ofOneKind.getFirst();
        List<String> nodes = ofOneKind.stream().map(Attempt::node).distinct().toList();
        String requests = Nouns.count(ofOneKind.size(), first.isTransaction() ? "transaction" : first.kind());
        String error = Phrases.describe(errorOf(first));
        String claim = "%s answered %s with %s".formatted(Nouns.list(nodes, MAX_NAMED_NODES), requests, error);
        return new Violation("error-reply", List.of(), List.of(first.end()), _ -> List.of(claim));
    }

    private static OpError.Reply errorOf(Attempt failed) {
        return (OpError.Reply) failed.end().error();
    }

    /**
     * Finds a key on which transactions keep failing until the end of the run, as under a lock that nobody releases.
     * This is a guess, for the runs that have no recovery phase. Of several keys, the longest streak is reported.
     */
    static Optional<Violation> findStuckKey(KeyAccess.Reader accesses, List<Attempt> attempts) {
        long failures = attempts.stream().filter(attempt -> !attempt.isServed()).count();
        double failureRate = (double) failures / attempts.size();

        Object stuckKey = null;
        List<Attempt> longestStreak = List.of();
        for (var keyAndTransactions : transactionsByKey(accesses, attempts).entrySet()) {
            List<Attempt> streak = Attempt.trailingFailures(keyAndTransactions.getValue());
            double probability = Math.pow(failureRate, streak.size());
            boolean seemsStuck = streak.size() >= MIN_STREAK && probability <= MAX_STREAK_PROBABILITY;
            if (seemsStuck && streak.size() > longestStreak.size()) {
                stuckKey = keyAndTransactions.getKey();
                longestStreak = streak;
            }
        }
        if (longestStreak.isEmpty()) {
            return Optional.empty();
        }

        String transactions = Nouns.count(longestStreak.size(), "transaction");
        String claim = "The last %s on key %s all failed.".formatted(transactions, Json.write(stuckKey));
        return Optional.of(longestStreak.getFirst().toViolation("stuck-key", claim));
    }

    /** Returns, for each key, the transactions that asked to read or write it. */
    private static Map<Object, List<Attempt>> transactionsByKey(KeyAccess.Reader accesses, List<Attempt> attempts) {
        Map<Object, List<Attempt>> byKey = new LinkedHashMap<>();
        for (Attempt attempt : attempts) {
            if (attempt.isTransaction()) {
                List<Object> keys = accesses.of(attempt.begin()).stream().map(KeyAccess::key).distinct().toList();
                for (Object key : keys) {
                    byKey.computeIfAbsent(key, _ -> new ArrayList<>()).add(attempt);
                }
            }
        }
        return byKey;
    }
}
