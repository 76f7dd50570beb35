package bench.check.elle;

import module java.base;
import bench.check.Violation;
import bench.check.elle.Txn.Version;
import bench.history.Op;
import bench.history.format.Json;

/**
 * Finds the anomalies that look the same in registers ({@link RwRegister}) and in lists ({@link ListAppend}), and that
 * need no dependency graph. A <i>version</i> is one value of one key.
 */
final class TxnAnomalies {

    /** The explanation of a lost update lists at most this many transactions, to stay short. */
    private static final int MAX_LISTED_TXNS = 4;

    private TxnAnomalies() {}

    // ---- Lost updates ----

    /**
     * Adds a finding for each lost update: several successful transactions read the same version, and then each wrote
     * to that key. For example, T1 and T2 both read x = 1, and then T1 writes x = 2 and T2 writes x = 3. Whichever ran
     * second should have read the other's write.
     *
     * <p>This works even if the history does not reveal the dependency cycle between the transactions.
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
        // The arguments after the proof are names and values in turn, for results.edn.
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

    // ---- Altered replies ----

    /**
     * Finds transactions whose reply has other steps (micro-operations) than their request. For example, a client asks
     * for {@code [[:w 1 7] [:r 2 nil]]}, and the node leaves out the write and answers {@code [[:r 2 5]]}.
     *
     * <p>Maelstrom does not compare the two, so this changes no verdict. But Maelstrom's conclusions from such replies
     * are hard to understand without knowing about them.
     *
     * @return one violation, which shows the first altered reply and counts the rest, or else an empty list
     */
    static List<Violation> otherSteps(List<Txn> txns) {
        List<Txn> altered = txns.stream().filter(Txn::isOk).filter(txn -> !hasRequestedSteps(txn)).toList();
        if (altered.isEmpty()) {
            return List.of();
        }

        Txn first = altered.getFirst();
        Violation.Proof proof = clients -> explainAlteredReply(first, clients);
        var others = new Violation.Others(altered.size() - 1, "case of changed micro-operations", List.of());
        return List.of(new Violation("other-steps", List.of(), List.of(first.completion()), proof, others));
    }

    private static List<String> explainAlteredReply(Txn txn, Violation.Clients clients) {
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

    // ---- Reads of failed and intermediate writes ----

    /**
     * An index of who wrote each version. It also knows the versions that no other transaction may read: those of
     * failed transactions (G1a), and <i>intermediate</i> ones, which their own transaction went on to replace (G1b).
     * For example, a transaction that writes x = 1 and then x = 2 makes x = 1 intermediate.
     *
     * <p>Like Elle, this class looks for intermediate versions in both requests and replies. So if a request writes 1
     * and then 2, but the reply omits the second write, 1 still counts as intermediate.
     */
    static final class Writers {

        /** The steps of a transaction as one event of the history shows them: the invocation or the completion. */
        private record EventSteps(Txn txn, Op event, List<Mop> mops) {}

        /** The writer of each version, whatever its outcome. */
        final Map<Version, Txn> all = new HashMap<>();

        /** The writer of each version that a failed transaction wrote. */
        final Map<Version, Txn> failed = new HashMap<>();

        /** For each intermediate version, the latest event that shows it being replaced. */
        private final Map<Version, EventSteps> intermediate = new HashMap<>();

        Writers(List<Txn> txns) {
            List<EventSteps> events = new ArrayList<>();
            for (Txn txn : txns) {
                addWrites(txn);
                events.add(new EventSteps(txn, txn.invocation(), txn.asked()));
                events.add(new EventSteps(txn, txn.completion(), txn.mops()));
            }
            events.sort(Comparator.comparingInt(steps -> steps.event().index()));
            events.forEach(this::addIntermediateVersions);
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

        private void addIntermediateVersions(EventSteps steps) {
            Map<Object, Object> lastWritten = new HashMap<>();
            for (Mop mop : steps.mops()) {
                if (!mop.isRead()) {
                    Object replaced = lastWritten.put(mop.key(), mop.value());
                    boolean replacesOwnWrite = Mop.isSome(replaced); // neither null nor false, as in Elle
                    if (replacesOwnWrite) {
                        intermediate.put(new Version(mop.key(), replaced), steps);
                    }
                }
            }
        }

        /**
         * Returns the transaction that wrote this version and then replaced it. Returns null if the version is not
         * intermediate, or if the reader's own reply is the event that shows this.
         */
        Txn ofIntermediate(Version version, Txn reader) {
            EventSteps steps = intermediate.get(version);
            if (steps == null || steps.event() == reader.completion()) {
                return null;
            }
            return steps.txn();
        }
    }
}
