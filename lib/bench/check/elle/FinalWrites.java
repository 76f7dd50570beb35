package bench.check.elle;

import module java.base;
import bench.check.Violation;
import bench.check.elle.Graph.Dependency;
import bench.history.History;
import bench.history.format.Json;

/**
 * Finds the cycles G0 and G1c that the final values of registers prove. The write that a key ends with came after the
 * last write to that key of every other acknowledged transaction. Nothing is assumed about the order of those others.
 *
 * <p>A register does not show in which order it was written, so Elle alone finds a write cycle only if each transaction
 * has read the value that it overwrites. Here, too, a cycle stays unseen if later writes cover it up.
 */
public final class FinalWrites implements Cycles.Versions {

    private final Map<Object, Object> finalValues;
    private final boolean countsReads;
    private final Map<Txn.Version, Txn> writers = new HashMap<>();

    /** Only a scenario can write a value twice. */
    private final Set<Txn.Version> repeated = new HashSet<>();

    private FinalWrites(List<Txn> txns, Map<Object, Object> finalValues, boolean countsReads) {
        this.finalValues = finalValues;
        this.countsReads = countsReads;
        for (Txn txn : txns) {
            for (Mop mop : txn.mops()) {
                if (!mop.isRead() && writers.put(mop.version(), txn) != null) {
                    repeated.add(mop.version());
                }
            }
        }
    }

    /**
     * Returns an example of each kind of cycle that these consistency models forbid.
     *
     * @param finalValues by key, once every acknowledged write has taken effect; without the keys where that is unknown
     */
    public static List<Violation> cycles(History history, Map<Object, Object> finalValues, List<String> models) {
        List<Txn> txns = Txn.of(history);
        FinalWrites order = new FinalWrites(txns, finalValues, ConsistencyModels.forbidden(models).contains("G1c"));
        Findings findings = new Findings();
        new Cycles(List.of(), history, txns, order, findings).find(); // without models, it adds no order of time
        return findings.verdict(models).violations().stream()
                .filter(found -> !found.anomaly().equals(Violation.NOTHING_TO_JUDGE))
                .map(cycle ->
                        new Violation(
                                        cycle.anomaly(),
                                        order.overwrittenKeys(txns, cycle),
                                        cycle.operations(),
                                        cycle.proof(),
                                        cycle.others())
                                .atEnd())
                .toList();
    }

    /** The keys whose final values order the transactions of a cycle. */
    private List<Object> overwrittenKeys(List<Txn> txns, Violation cycle) {
        List<Txn> members = txns.stream().filter(txn -> cycle.operations().contains(txn.completion())).toList();
        return members.stream()
                .flatMap(txn ->
                        txn.writes()
                                .map(Mop::key)
                                .filter(key -> overwriter(txn, key).filter(members::contains).isPresent()))
                .distinct()
                .toList();
    }

    /** Finds who overwrote this transaction, and whose writes it read. Without a reply, it may have done nothing. */
    @Override
    public void find(Txn txn, Cycles.Dependencies found) {
        if (!txn.isOk()) {
            return;
        }
        txn.externalWrites()
                .forEach((key, value) ->
                        overwriter(txn, key)
                                .ifPresent(winner ->
                                        found.add(
                                                txn,
                                                winner,
                                                Dependency.WW,
                                                (before, after) ->
                                                        "%s overwrote %s's %s in key %s with the final value %s"
                                                                .formatted(
                                                                        after,
                                                                        before,
                                                                        Json.write(value),
                                                                        Json.write(key),
                                                                        Json.write(finalValues.get(key))))));
        if (countsReads) {
            txn.externalReads()
                    .forEach((key, value) ->
                            otherWriter(txn, key, value)
                                    .ifPresent(writer ->
                                            found.add(writer, txn, Dependency.WR, RwRegister.readFrom(key, value))));
        }
    }

    private Optional<Txn> overwriter(Txn txn, Object key) {
        return otherWriter(txn, key, finalValues.get(key));
    }

    /** The other transaction that certainly left this value. An aborted or intermediate value orders nothing. */
    private Optional<Txn> otherWriter(Txn txn, Object key, Object value) {
        Txn.Version version = new Txn.Version(key, value);
        if (value == null || repeated.contains(version)) {
            return Optional.empty();
        }
        return Optional.ofNullable(writers.get(version))
                .filter(writer ->
                        writer != txn && writer.isPossible() && value.equals(writer.externalWrites().get(key)));
    }

    @Override
    public List<Dependency> precedence() {
        return List.of(Dependency.WW, Dependency.WR);
    }
}
