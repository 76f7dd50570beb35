package bench.check.elle;

import module java.base;
import bench.check.Violation;
import bench.check.elle.Txn.Version;
import bench.history.Op;
import bench.history.format.Json;

/**
 * Finds lost updates: several transactions read the same <i>version</i> (one value of one key), and then each wrote to
 * that key. For example, T1 and T2 both read x = 1, and then T1 writes x = 2 and T2 writes x = 3. Whichever ran second
 * should have read the other's write.
 *
 * <p>This works even if the history does not reveal the dependency cycle between the transactions.
 */
final class LostUpdates {

    /** The explanation of a lost update lists at most this many transactions, to stay short. */
    private static final int MAX_LISTED_TXNS = 4;

    private LostUpdates() {}

    /** Adds a finding for each version that several successful transactions have updated. */
    static void find(List<Txn> txns, Findings findings) {
        Map<Version, List<Txn>> updatersByVersion = new LinkedHashMap<>();
        for (Txn txn : txns) {
            if (txn.isOk()) {
                for (Version version : versionsUpdatedBy(txn)) {
                    updatersByVersion.computeIfAbsent(version, _ -> new ArrayList<>()).add(txn);
                }
            }
        }

        updatersByVersion.forEach((version, updaters) -> {
            if (updaters.size() > 1) {
                findings.add("lost-update", () -> example(version, updaters));
            }
        });
    }

    /** For each key that a transaction read and later wrote, returns the version that it read first. */
    private static List<Version> versionsUpdatedBy(Txn txn) {
        Map<Object, Version> firstReads = new LinkedHashMap<>();
        Set<Object> updatedKeys = new HashSet<>();
        List<Version> updated = new ArrayList<>();
        for (Mop mop : txn.mops()) {
            Object key = mop.key();
            if (mop.isRead()) {
                firstReads.putIfAbsent(key, mop.version());
            } else if (firstReads.containsKey(key) && !updatedKeys.contains(key)) {
                updatedKeys.add(key);
                updated.add(firstReads.get(key));
            }
        }
        return updated;
    }

    private static Findings.Example example(Version version, List<Txn> updaters) {
        List<Op> ops = updaters.stream().map(Txn::completion).toList();
        Violation.Proof proof = clients -> explain(version, updaters, clients);
        // The arguments after the proof are names and values in turn, for results.edn.
        return Findings.Example.of(ops, proof, "key", version.key(), "value", version.value(), "txns", ops);
    }

    private static List<String> explain(Version version, List<Txn> updaters, Violation.Clients clients) {
        List<String> lines = new ArrayList<>();
        lines.add(
                "Each of %d transactions read key %s = %s and then wrote to it, as if the others had not."
                        .formatted(updaters.size(), Json.write(version.key()), Json.write(version.value())));
        if (!clients.areTraced()) {
            updaters.stream().limit(MAX_LISTED_TXNS).forEach(txn -> lines.add(txn.describe(clients)));
        }
        return lines;
    }
}
