package bench.check.liveness;

import module java.base;
import bench.base.text.Nouns;
import bench.check.KeyAccess;
import bench.check.Phrases;
import bench.check.Violation;
import bench.history.OpError;
import bench.history.format.Json;

/** Finds patterns in failed requests that deserve a warning, but do not fail a test. */
final class RareFailures {

    private static final int MAX_KINDS = 3;

    /** A correct node may refuse a busy key several times in a row, so a series must be this long and this unlikely. */
    private static final int MIN_SERIES = 5;

    private static final double MAX_CHANCE = 1e-6;

    private RareFailures() {}

    /** The most frequent kinds of these errors. Errors are of one kind if their texts differ only in values. */
    static List<Violation> errorReplies(Stream<Attempt> errors) {
        return Attempt.grouped(
                        errors,
                        each -> List.of(each.end().f(), reply(each).code(), Phrases.withoutValues(reply(each).text())))
                .stream()
                .sorted(Comparator.comparing(List<Attempt>::size).reversed())
                .limit(MAX_KINDS)
                .map(RareFailures::errorReply)
                .toList();
    }

    private static Violation errorReply(List<Attempt> same) {
        Attempt first = same.getFirst();
        String claim =
                "%s answered %s with %s"
                        .formatted(
                                Nouns.list(same.stream().map(Attempt::node).distinct().toList(), 1),
                                Nouns.count(same.size(), first.end().f().equals("txn") ? "transaction" : first.kind()),
                                Phrases.describe(reply(first)));
        return new Violation("error-reply", List.of(), List.of(first.end()), _ -> List.of(claim));
    }

    private static OpError.Reply reply(Attempt failed) {
        return (OpError.Reply) failed.end().error();
    }

    /**
     * Finds a key on which transactions fail for good, as under a lock that nobody releases. This is a guess, for the
     * runs that have no recovery phase.
     */
    static Optional<Violation> stuckKey(KeyAccess.Reader accesses, List<Attempt> attempts) {
        double failedShare = (double) attempts.stream().filter(each -> !each.isServed()).count() / attempts.size();
        Map<Object, List<Attempt>> failures = new LinkedHashMap<>();
        attempts.stream()
                .filter(each -> each.end().f().equals("txn"))
                .forEach(txn ->
                        accesses.of(txn.begin()).stream()
                                .map(KeyAccess::key)
                                .distinct()
                                .forEach(key -> failures.computeIfAbsent(key, _ -> new ArrayList<>()).add(txn)));
        failures.replaceAll((_, all) -> Attempt.trailingFailures(all));
        failures.values()
                .removeIf(series -> series.size() < MIN_SERIES || Math.pow(failedShare, series.size()) > MAX_CHANCE);
        return failures.entrySet().stream()
                .max(Comparator.comparingInt(each -> each.getValue().size()))
                .map(stuck ->
                        stuck.getValue()
                                .getFirst()
                                .asFirstOf(
                                        "stuck-key",
                                        "The last %s on key %s all failed."
                                                .formatted(
                                                        Nouns.count(stuck.getValue().size(), "transaction"),
                                                        Json.write(stuck.getKey()))));
    }
}
