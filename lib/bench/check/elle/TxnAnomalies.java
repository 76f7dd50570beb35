package bench.check.elle;

import module java.base;
import bench.check.Violation;
import bench.check.elle.Txn.Version;
import bench.history.Op;
import bench.history.format.Json;

/**
 * The checks that transactions on registers and transactions on lists have in common: lost updates, replies that do not
 * match their requests, and the index of writers that reveals aborted and intermediate reads. A <i>version</i> is one
 * value of one key.
 */
final class TxnAnomalies {

    /** The explanation of a lost update lists at most this many transactions, to stay short. */
    private static final int MAX_LISTED_TXNS = 4;

    private TxnAnomalies() {}

    /**
     * Finds lost updates: several transactions read the same version of a key, and then each wrote to that key. This
     * works even if the history does not reveal the dependency cycle between them.
     */
    static void findLostUpdates(List<Txn> txns, Findings findings) {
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
                findings.add("lost-update", () -> lostUpdateExample(version, updaters));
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

    private static Findings.Example lostUpdateExample(Version version, List<Txn> updaters) {
        List<Op> ops = updaters.stream().map(Txn::completion).toList();
        Violation.Proof proof = clients -> explainLostUpdate(version, updaters, clients);
        return Findings.Example.of(ops, proof, "key", version.key(), "value", version.value(), "txns", ops);
    }

    private static List<String> explainLostUpdate(Version version, List<Txn> updaters, Violation.Clients clients) {
        List<String> lines = new ArrayList<>();
        lines.add(
                "Each of %d transactions read key %s = %s and then wrote to it, as if the others had not."
                        .formatted(updaters.size(), Json.write(version.key()), Json.write(version.value())));
        if (!clients.areTraced()) {
            updaters.stream().limit(MAX_LISTED_TXNS).forEach(txn -> lines.add(txn.describe(clients)));
        }
        return lines;
    }

    /**
     * Finds replies whose steps differ from those of their requests. Maelstrom does not compare the two, so this
     * changes no verdict. But Maelstrom's conclusions from such replies are hard to understand without knowing about
     * them.
     */
    static List<Violation> otherSteps(List<Txn> txns) {
        List<Txn> changed = txns.stream().filter(Txn::isOk).filter(txn -> !hasRequestedSteps(txn)).toList();
        if (changed.isEmpty()) {
            return List.of();
        }

        Txn first = changed.getFirst();
        Violation.Proof proof = clients -> explainOtherSteps(first, clients);
        var others = new Violation.Others(changed.size() - 1, "case of changed micro-operations", List.of());
        return List.of(new Violation("other-steps", List.of(), List.of(first.completion()), proof, others));
    }

    private static List<String> explainOtherSteps(Txn txn, Violation.Clients clients) {
        return List.of(
                "A reply's micro-operations differ from its request's. Maelstrom uses both and does not compare them.",
                "%s asked for %s".formatted(clients.at(txn.invocation()), Txn.brief(txn.asked())),
                "and was answered with %s.".formatted(Txn.brief(txn.mops())));
    }

    /** Whether a reply repeats the steps of its request, apart from the values that the node filled in for reads. */
    private static boolean hasRequestedSteps(Txn txn) {
        if (txn.asked().size() != txn.mops().size()) {
            return false;
        }
        for (int i = 0; i < txn.mops().size(); i++) {
            if (!isSameStep(txn.asked().get(i), txn.mops().get(i))) {
                return false;
            }
        }
        return true;
    }

    private static boolean isSameStep(Mop asked, Mop answered) {
        if (asked.isRead()) {
            return answered.isRead() && Objects.equals(asked.key(), answered.key());
        }
        return asked.equals(answered);
    }

    /**
     * An index of who wrote each version. It also knows the versions that no other transaction may read: those of
     * failed transactions (G1a), and <i>intermediate</i> ones, which their own transaction went on to replace (G1b).
     *
     * <p>Like Elle, this class looks for intermediate versions in both requests and replies. So if a request writes 1
     * and then 2, but the reply omits the second write, 1 still counts as intermediate.
     */
    static final class Writers {

        /** The steps of a transaction as one event of the history shows them: the invocation or the completion. */
        private record Sighting(Txn txn, Op event, List<Mop> mops) {}

        /** The writer of each version, whatever its outcome. */
        final Map<Version, Txn> all = new HashMap<>();

        /** The writer of each version that a failed transaction wrote. */
        final Map<Version, Txn> failed = new HashMap<>();

        /** For each intermediate version, the latest event that shows it being replaced. */
        private final Map<Version, Sighting> intermediate = new HashMap<>();

        Writers(List<Txn> txns) {
            List<Sighting> sightings = new ArrayList<>();
            for (Txn txn : txns) {
                addWrites(txn);
                sightings.add(new Sighting(txn, txn.invocation(), txn.asked()));
                sightings.add(new Sighting(txn, txn.completion(), txn.mops()));
            }
            sightings.sort(Comparator.comparingInt(sighting -> sighting.event().index()));
            sightings.forEach(this::addIntermediateVersions);
        }

        private void addWrites(Txn txn) {
            for (Mop mop : txn.mops()) {
                if (!mop.isRead()) {
                    all.put(mop.version(), txn);
                    if (txn.isFail()) {
                        failed.put(mop.version(), txn);
                    }
                }
            }
        }

        private void addIntermediateVersions(Sighting sighting) {
            Map<Object, Object> lastWritten = new HashMap<>();
            for (Mop mop : sighting.mops()) {
                if (!mop.isRead()) {
                    Object replaced = lastWritten.put(mop.key(), mop.value());
                    if (Mop.isSome(replaced)) {
                        intermediate.put(new Version(mop.key(), replaced), sighting);
                    }
                }
            }
        }

        /**
         * Returns the transaction that wrote this version and then replaced it. Returns null if the version is not
         * intermediate, or if the reader's own reply is the event that shows this.
         */
        Txn ofIntermediate(Version version, Txn reader) {
            Sighting sighting = intermediate.get(version);
            if (sighting == null || sighting.event() == reader.completion()) {
                return null;
            }
            return sighting.txn();
        }
    }
}
