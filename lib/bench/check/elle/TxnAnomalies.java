package bench.check.elle;

import module java.base;
import bench.check.Violation;
import bench.check.elle.Txn.Version;
import bench.history.Op;

/**
 * The entry point to what the checkers for registers ({@link RwRegister}) and for lists ({@link ListAppend}) have in
 * common. A <i>version</i> is one value of one key.
 */
final class TxnAnomalies {

    private TxnAnomalies() {}

    /** Adds the {@link LostUpdates} among these transactions to the findings. */
    static void findLostUpdates(List<Txn> txns, Findings findings) {
        LostUpdates.find(txns, findings);
    }

    /** Returns the anomaly {@code other-steps} if there are {@link AlteredReplies}, and otherwise an empty list. */
    static List<Violation> otherSteps(List<Txn> txns) {
        return AlteredReplies.find(txns);
    }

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
