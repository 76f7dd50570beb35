package bench.check.elle;

import module java.base;
import bench.check.Violation;
import bench.check.elle.Txn.Version;
import bench.history.Op;
import bench.history.format.Json;

/** The anomalies of transactions that are found in the same way whether they read registers or lists. */
final class TxnAnomalies {

    private static final int MAX_RIVALS = 4;

    private TxnAnomalies() {}

    /** Finds transactions that read the same version and then each wrote the next, even if their cycle is hidden. */
    static void findLostUpdates(List<Txn> txns, Findings findings) {
        Map<Version, List<Txn>> updates = new LinkedHashMap<>();
        txns.stream()
                .filter(Txn::isOk)
                .forEach(txn ->
                        updatedBy(txn)
                                .forEach(version -> updates.computeIfAbsent(version, _ -> new ArrayList<>()).add(txn)));
        updates.forEach((version, rivals) -> {
            if (rivals.size() > 1) {
                findings.add("lost-update", () -> tellLostUpdate(version, rivals));
            }
        });
    }

    /** The versions that a transaction read before it wrote to their keys. */
    private static List<Version> updatedBy(Txn txn) {
        Map<Object, Version> read = new LinkedHashMap<>();
        Set<Object> written = new HashSet<>();
        List<Version> updated = new ArrayList<>();
        for (Mop mop : txn.mops()) {
            if (mop.isRead()) {
                read.putIfAbsent(mop.key(), mop.version());
            } else if (read.containsKey(mop.key()) && written.add(mop.key())) {
                updated.add(read.get(mop.key()));
            }
        }
        return updated;
    }

    private static Findings.Example tellLostUpdate(Version version, List<Txn> rivals) {
        List<Op> operations = rivals.stream().map(Txn::completion).toList();
        return Findings.Example.of(
                operations,
                clients -> {
                    List<String> lines = new ArrayList<>();
                    lines.add(
                            "Each of %d transactions read key %s = %s and then wrote to it, as if the others had not."
                                    .formatted(rivals.size(), Json.write(version.key()), Json.write(version.value())));
                    rivals.stream()
                            .limit(clients.areTraced() ? 0 : MAX_RIVALS)
                            .forEach(txn -> lines.add(txn.describe(clients)));
                    return lines;
                },
                "key",
                version.key(),
                "value",
                version.value(),
                "txns",
                operations);
    }

    /**
     * Finds replies whose steps differ from those of their requests. Maelstrom does not compare the two, so this
     * changes no verdict. But Maelstrom's conclusions from such replies are hard to understand without knowing about
     * them.
     */
    static List<Violation> otherSteps(List<Txn> txns) {
        List<Txn> different = txns.stream().filter(Txn::isOk).filter(txn -> !hasRequestedSteps(txn)).toList();
        if (different.isEmpty()) {
            return List.of();
        }
        Txn first = different.getFirst();
        return List.of(
                new Violation(
                        "other-steps",
                        List.of(),
                        List.of(first.completion()),
                        clients ->
                                List.of(
                                        "A reply's micro-operations differ from its request's. Maelstrom uses both and does not compare them.",
                                        "%s asked for %s"
                                                .formatted(clients.at(first.invocation()), Txn.brief(first.asked())),
                                        "and was answered with %s.".formatted(Txn.brief(first.mops()))),
                        new Violation.Others(different.size() - 1, "case of changed micro-operations", List.of())));
    }

    /** Whether a reply repeats its request, apart from what the node filled in for reads. */
    private static boolean hasRequestedSteps(Txn txn) {
        boolean isSame = txn.asked().size() == txn.mops().size();
        for (int i = 0; isSame && i < txn.mops().size(); i++) {
            Mop asked = txn.asked().get(i);
            Mop done = txn.mops().get(i);
            isSame = asked.isRead() ? done.isRead() && Objects.equals(asked.key(), done.key()) : asked.equals(done);
        }
        return isSame;
    }

    /**
     * Knows who wrote each version, and which versions no other transaction may see as the last one: those of failed
     * transactions, and those that their own transaction followed with another.
     *
     * <p>Like Elle, this looks for the latter in both requests and replies. If a reply leaves out the step that was to
     * follow, the value before it still counts as intermediate.
     */
    static final class Writers {

        /** A transaction as one event of the history shows it: the request or the reply. */
        private record Sighting(Txn txn, Op event, List<Mop> mops) {}

        final Map<Version, Txn> all = new HashMap<>();
        final Map<Version, Txn> failed = new HashMap<>();
        private final Map<Version, Sighting> intermediate = new HashMap<>();

        Writers(List<Txn> txns) {
            List<Sighting> sightings = new ArrayList<>();
            for (Txn txn : txns) {
                for (Mop mop : txn.mops()) {
                    if (!mop.isRead()) {
                        all.put(mop.version(), txn);
                    }
                }
                if (txn.isFail()) {
                    txn.writes().forEach(write -> failed.put(write.version(), txn));
                }
                sightings.add(new Sighting(txn, txn.invocation(), txn.asked()));
                sightings.add(new Sighting(txn, txn.completion(), txn.mops()));
            }
            sightings.sort(Comparator.comparingInt(sighting -> sighting.event().index()));
            sightings.forEach(this::addIntermediate);
        }

        private void addIntermediate(Sighting sighting) {
            Map<Object, Object> last = new HashMap<>();
            for (Mop mop : sighting.mops()) {
                if (!mop.isRead()) {
                    Object followed = last.put(mop.key(), mop.value());
                    if (Mop.isSome(followed)) {
                        intermediate.put(new Version(mop.key(), followed), sighting);
                    }
                }
            }
        }

        /** The transaction that was to replace this version; null if none, or if only the reader's reply shows it. */
        Txn ofIntermediate(Version version, Txn reader) {
            Sighting sighting = intermediate.get(version);
            return sighting == null || sighting.event() == reader.completion() ? null : sighting.txn();
        }
    }
}
