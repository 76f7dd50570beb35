package bench.check.elle;

import module java.base;
import bench.check.Violation;
import bench.check.elle.Graph.Dependency;
import bench.history.History;
import bench.history.format.Json;

/**
 * Uses the final values of registers to find dependency cycles among transactions: G0 (a cycle of overwrites) and G1c
 * (a cycle of overwrites and reads).
 *
 * <p>A register does not show in which order it was written, so Elle alone finds a write cycle only if each transaction
 * has read the value that it overwrites. But the write that a key ends with must have come after the writes of all
 * other acknowledged transactions to that key. For example, if T1 and T2 both write x and y, and the run ends with T1's
 * x and T2's y, then each transaction has overwritten the other.
 *
 * <p>Nothing is assumed about the order of the overwritten writes, so a cycle stays unseen if later writes cover it up.
 */
public final class FinalWrites implements Cycles.Versions {

    private final Map<Object, Object> finalValues;

    /** Whether reads count as dependencies too. They are needed only if the consistency models forbid G1c. */
    private final boolean countsReads;

    private final Map<Txn.Version, Txn> writers = new HashMap<>();

    /** The versions that were written more than once, so that their writer is unknown. Only a scenario does that. */
    private final Set<Txn.Version> ambiguous = new HashSet<>();

    private FinalWrites(List<Txn> txns, Map<Object, Object> finalValues, boolean countsReads) {
        this.finalValues = finalValues;
        this.countsReads = countsReads;
        for (Txn txn : txns) {
            for (Mop mop : txn.mops()) {
                if (!mop.isRead()) {
                    noteWrite(txn, mop.version());
                }
            }
        }
    }

    private void noteWrite(Txn writer, Txn.Version version) {
        Txn earlierWriter = writers.put(version, writer);
        if (earlierWriter != null) {
            ambiguous.add(version);
        }
    }

    /**
     * Returns an example of each kind of cycle that these consistency models forbid.
     *
     * @param finalValues the value of each key after all acknowledged writes have taken effect. Keys whose final value
     *                    is unknown are absent
     */
    public static List<Violation> cycles(History history, Map<Object, Object> finalValues, List<String> models) {
        List<Txn> txns = Txn.of(history);
        boolean forbidsG1c = ConsistencyModels.forbidden(models).contains("G1c");
        FinalWrites finalWrites = new FinalWrites(txns, finalValues, forbidsG1c);

        Findings findings = new Findings(history);
        List<String> noModels = List.of(); // so that the search adds no edges for process order or real time
        new Cycles(noModels, history, txns, finalWrites, findings).find();

        return findings.verdict(models).violations().stream()
                .filter(violation -> !violation.anomaly().equals(Violation.NOTHING_TO_JUDGE))
                .map(cycle -> finalWrites.withOverwrittenKeys(cycle, txns).atEnd())
                .toList();
    }

    /** Returns a copy of the cycle whose values are the keys in which one of its transactions overwrote another. */
    private Violation withOverwrittenKeys(Violation cycle, List<Txn> txns) {
        List<Txn> members = txns.stream().filter(txn -> cycle.operations().contains(txn.completion())).toList();
        Set<Object> keys = new LinkedHashSet<>();
        for (Txn member : members) {
            for (Mop write : member.writes().toList()) {
                Optional<Txn> overwriter = overwriter(member, write.key());
                if (overwriter.isPresent() && members.contains(overwriter.get())) {
                    keys.add(write.key());
                }
            }
        }
        return new Violation(
                cycle.anomaly(), keys.stream().toList(), cycle.operations(), cycle.proof(), cycle.others());
    }

    /**
     * Finds the transactions that overwrote this one, and those whose writes it read. A transaction that was not
     * acknowledged is skipped, because it may have done nothing.
     */
    @Override
    public void find(Txn txn, Cycles.Dependencies found) {
        if (!txn.isOk()) {
            return;
        }
        txn.externalWrites().forEach((key, value) -> addOverwrite(txn, key, value, found));
        if (countsReads) {
            txn.externalReads().forEach((key, value) -> addRead(txn, key, value, found));
        }
    }

    private void addOverwrite(Txn writer, Object key, Object value, Cycles.Dependencies found) {
        Optional<Txn> overwriter = overwriter(writer, key);
        if (overwriter.isPresent()) {
            BinaryOperator<String> reason = (before, after) -> describeOverwrite(before, after, key, value);
            found.add(writer, overwriter.get(), Dependency.WW, reason);
        }
    }

    private String describeOverwrite(String writer, String overwriter, Object key, Object value) {
        return "%s overwrote %s's %s in key %s with the final value %s"
                .formatted(overwriter, writer, Json.write(value), Json.write(key), Json.write(finalValues.get(key)));
    }

    private void addRead(Txn reader, Object key, Object value, Cycles.Dependencies found) {
        Optional<Txn> writer = otherWriter(reader, key, value);
        if (writer.isPresent()) {
            found.add(writer.get(), reader, Dependency.WR, RwRegister.readFrom(key, value));
        }
    }

    /** Returns the transaction that wrote the key's final value, unless that is unknown or is {@code txn} itself. */
    private Optional<Txn> overwriter(Txn txn, Object key) {
        return otherWriter(txn, key, finalValues.get(key));
    }

    /**
     * Returns the transaction other than {@code txn} that certainly left this value in the key. An aborted or
     * intermediate value has no such writer, because it says nothing about the order of transactions.
     */
    private Optional<Txn> otherWriter(Txn txn, Object key, Object value) {
        Txn.Version version = new Txn.Version(key, value);
        if (value == null || ambiguous.contains(version)) {
            return Optional.empty();
        }
        Txn writer = writers.get(version);
        if (writer == null || writer == txn || writer.isFail()) {
            return Optional.empty();
        }
        boolean isLastWriteToKey = value.equals(writer.externalWrites().get(key));
        return isLastWriteToKey ? Optional.of(writer) : Optional.empty();
    }

    @Override
    public List<Dependency> precedence() {
        return List.of(Dependency.WW, Dependency.WR);
    }
}
