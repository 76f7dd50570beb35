package bench.check.elle;

import module java.base;
import bench.check.Checker;
import bench.check.Status;
import bench.check.TypeMismatch;
import bench.check.Verdict;
import bench.check.elle.Graph.Dependency;
import bench.history.History;
import bench.history.format.Json;
import bench.history.format.Keyword;

/**
 * Judges transactions that read and write registers, like Elle's rw-register checker with Maelstrom's options. Every
 * value is written to a key at most once, and every key begins as nil. If a transaction reads a key and then writes it,
 * its version comes right after the one it read. Nothing else is known about the order of versions, so much goes
 * unnoticed, for example a read of a value that nobody wrote.
 *
 * @param models the consistency models that a history must satisfy, by the names in {@link ConsistencyModels}
 */
public record RwRegister(List<String> models) implements Checker {

    private static final Set<String> WEAK_MODELS = Set.of("read-uncommitted", "read-committed");

    public RwRegister {
        models.forEach(ConsistencyModels::canonical);
    }

    /** Maelstrom calls a history invalid if there is nothing to judge, although Elle calls it unknown. */
    @Override
    public Verdict check(History history) {
        List<Txn> txns = Txn.of(history);
        Registers registers = new Registers(txns);
        String flaw = registers.flaw(txns);
        if (flaw != null) {
            return Verdict.unknown(Keyword.map("error", flaw), flaw);
        }
        Findings findings = new Findings(history);
        findAnomalies(txns, findings);
        registers.findCyclicVersions(findings);
        if (!passesWithoutAntiDependencies(txns, registers, findings)) {
            TxnAnomalies.findLostUpdates(txns, findings);
            new Cycles(models, history, txns, registers, findings).find();
        }
        Verdict ofElle = findings.verdict(models);
        Verdict verdict = ofElle.valid() == Status.UNKNOWN ? Verdict.of(ofElle.details(), ofElle.violations()) : ofElle;
        return verdict.with(TxnAnomalies.otherSteps(txns));
    }

    /**
     * Most edges of the graph are anti-dependencies (RW). Weak models allow every anomaly that has one, and a valid
     * result does not list those, so they need not be found.
     */
    private boolean passesWithoutAntiDependencies(List<Txn> txns, Registers registers, Findings soFar) {
        return WEAK_MODELS.containsAll(models) && soFar.verdict(models).valid() == Status.VALID
                && registers.hasAcyclicFlow(txns);
    }

    /** Finds the anomalies that need no order of versions: internal, G1a and G1b. */
    private static void findAnomalies(List<Txn> txns, Findings findings) {
        TxnAnomalies.Writers writers = new TxnAnomalies.Writers(txns);
        for (Txn reader : txns) {
            if (reader.isOk()) {
                findInternal(reader, findings);
                findReads("G1a", "before it failed", reader, writers.failed::get, findings);
                findReads("G1b", "and then replaced", reader, version -> writers.ofIntermediate(version, reader),
                        findings);
            }
        }
    }

    /** A read must return what the transaction itself last read or wrote there; nil, too, since Elle 0.2.7. */
    private static void findInternal(Txn txn, Findings findings) {
        Map<Object, Object> expected = new HashMap<>();
        for (Mop mop : txn.mops()) {
            boolean isKnown = expected.containsKey(mop.key());
            Object before = expected.put(mop.key(), mop.value());
            if (mop.isRead() && isKnown && !Objects.equals(before, mop.value())) {
                findings.add("internal", () -> Findings.Example.of(List.of(txn),
                        "T1 read key %s = %s, although it had read or written %s there itself just before".formatted(
                                Json.write(mop.key()), Json.write(mop.value()), Json.write(before)),
                        "op", txn.completion(), "mop", mop.toList(), "expected", before));
                return;
            }
        }
    }

    private static void findReads(String anomaly, String what, Txn reader, Function<Txn.Version, Txn> writerOf,
                                  Findings findings) {
        for (Mop mop : reader.mops()) {
            Txn writer = mop.isRead() ? writerOf.apply(mop.version()) : null;
            if (writer != null) {
                findings.add(anomaly, () -> Findings.Example.of(List.of(writer, reader),
                        "T2 read key %s = %s, which T1 wrote %s".formatted(
                                Json.write(mop.key()), Json.write(mop.value()), what),
                        "op", reader.completion(), "mop", mop.toList(), "writer", writer.completion()));
            }
        }
    }

    /** Explains a dependency WR, given the names of the writer and the reader. */
    static BinaryOperator<String> readFrom(Object key, Object value) {
        return (writer, reader) ->
                "%s wrote key %s = %s and %s read that".formatted(writer, Json.write(key), Json.write(value), reader);
    }

    /** Who wrote and saw each version, and which came first: nil, and what a transaction read before it wrote. */
    private static final class Registers implements Cycles.Versions {

        /** One key. Its versions are its values; null is the version before the first write. */
        private static final class Register {

            final Set<Object> versions = new LinkedHashSet<>();
            final Map<Object, List<Txn>> writers = new LinkedHashMap<>();
            final Map<Object, List<Txn>> readers = new LinkedHashMap<>();
            final Map<Object, Set<Object>> replacedBy = new LinkedHashMap<>();

            Set<Object> versionsAfter(Object version) {
                return version == null ? versions : replacedBy.getOrDefault(version, Set.of());
            }

            List<Txn> writersOf(Object version) {
                return writers.getOrDefault(version, List.of());
            }

            List<Txn> readersOf(Object version) {
                return readers.getOrDefault(version, List.of());
            }

            /** Sets of versions that would each have to come before the others. */
            List<List<Object>> circles() {
                List<Object> numbered = List.copyOf(versions);
                Graph order = new Graph(numbered.size());
                Map<Object, Integer> numbers = new HashMap<>();
                numbered.forEach(version -> numbers.put(version, numbers.size()));
                replacedBy.forEach((version, later) -> later.forEach(
                        other -> order.add(numbers.get(version), numbers.get(other), Dependency.WW.bit())));
                return order.components(Dependency.WW.bit()).stream()
                        .filter(circle -> circle.length > 1)
                        .map(circle -> Arrays.stream(circle).mapToObj(numbered::get).toList())
                        .toList();
            }
        }

        private final Map<Object, Register> registers = new LinkedHashMap<>();

        Registers(List<Txn> txns) {
            txns.stream().filter(Txn::isPossible).forEach(this::add);
        }

        /** If the outcome is unknown, only the writes count: others may see them, and they come after nil. */
        private void add(Txn txn) {
            Map<Object, Object> writes = txn.externalWrites();
            writes.forEach((key, value) -> {
                Register register = register(key);
                if (value != null) { // a node may answer that it wrote null, which is no new version
                    register.versions.add(value);
                }
                if (txn.isOk()) {
                    register.writers.computeIfAbsent(value, _ -> new ArrayList<>()).add(txn);
                }
            });
            if (txn.isOk()) {
                txn.externalReads().forEach((key, value) -> addRead(txn, register(key), value, writes.get(key)));
            }
        }

        private static void addRead(Txn reader, Register register, Object value, Object written) {
            register.readers.computeIfAbsent(value, _ -> new ArrayList<>()).add(reader);
            if (value != null) {
                register.versions.add(value);
                if (Mop.isSome(written)) {
                    register.replacedBy.computeIfAbsent(value, _ -> new LinkedHashSet<>()).add(written);
                }
            }
        }

        private Register register(Object key) {
            return registers.computeIfAbsent(key, _ -> new Register());
        }

        /** The reason why this history cannot be judged, or null if it can. */
        String flaw(List<Txn> txns) {
            Set<Object> keys = new HashSet<>();
            for (Txn txn : txns) {
                txn.asked().forEach(mop -> keys.add(mop.key()));
                txn.mops().forEach(mop -> keys.add(mop.key()));
            }
            Set<String> types = keys.stream().map(TypeMismatch::typeOf)
                    .collect(Collectors.toCollection(TreeSet::new));
            if (types.size() > 1) {
                return "Keys are of several types: " + String.join(", ", types)
                        + ". A key must come back as it was sent.";
            }
            for (var entry : registers.entrySet()) {
                Register register = entry.getValue();
                for (Object value : register.readers.keySet()) {
                    if (register.writersOf(value).size() > 1) {
                        return "Several transactions wrote %s to key %s.".formatted(
                                Json.write(value), Json.write(entry.getKey()));
                    }
                }
            }
            return null;
        }

        /** Notes versions that must each come before the others. If there are any, writes need not follow reads. */
        void findCyclicVersions(Findings findings) {
            boolean anyCircle = false;
            for (var entry : registers.entrySet()) {
                for (List<Object> circle : entry.getValue().circles()) {
                    anyCircle = true;
                    findings.add("cyclic-versions", () -> Findings.Example.of(List.of(),
                            _ -> List.of(("Key %s: each of the values %s was written by a transaction that had read "
                                    + "another.").formatted(Json.write(entry.getKey()), Json.write(circle))),
                            "key", entry.getKey(), "scc", circle,
                            "sources", List.of(Keyword.of("initial-state"), Keyword.of("wfr-keys"))));
                }
            }
            if (anyCircle) {
                registers.values().forEach(register -> register.replacedBy.clear());
            }
        }

        /** Whether there are dependencies WR or WW, and they form no cycle. */
        boolean hasAcyclicFlow(List<Txn> txns) {
            Graph flow = new Graph(txns.size());
            registers.values().forEach(register -> register.writers.forEach((version, writers) -> {
                for (Txn writer : writers) {
                    register.readersOf(version).forEach(reader -> flow.add(writer, reader, Dependency.WR));
                    register.versionsAfter(version).forEach(later ->
                            register.writersOf(later).forEach(next -> flow.add(writer, next, Dependency.WW)));
                }
            }));
            return flow.edgeCount() > 0 && flow.components(Dependency.WR.bit() | Dependency.WW.bit()).isEmpty();
        }

        /** Finds who depends on what this transaction wrote and saw. */
        @Override
        public void find(Txn txn, Cycles.Dependencies found) {
            if (txn.isOk()) {
                txn.externalWrites().forEach((key, version) -> {
                    register(key).readersOf(version).forEach(reader ->
                            found.add(txn, reader, Dependency.WR, readFrom(key, version)));
                    findLater(txn, key, version, Dependency.WW, found);
                });
                txn.externalReads().forEach((key, version) -> findLater(txn, key, version, Dependency.RW, found));
            }
        }

        private void findLater(Txn txn, Object key, Object version, Dependency kind, Cycles.Dependencies found) {
            for (Object later : register(key).versionsAfter(version)) {
                register(key).writersOf(later).forEach(writer -> found.add(txn, writer, kind, (before, after) ->
                        sentence(kind, version == null).formatted(before, Json.write(key), Json.write(version),
                                Json.write(later), after)));
            }
        }

        /** Takes the first transaction, the key, its version, the later version, and the writer of that. */
        private static String sentence(Dependency kind, boolean isInitial) {
            if (kind == Dependency.RW) {
                return "%s read key %s = %s and missed the %s "
                        + (isInitial ? "of %s" : "with which %s replaced that value");
            }
            return isInitial ? "%s wrote key %s = %s, which counts as older than the %s of %s"
                    : "%s wrote key %s = %s, which %5$s read and replaced with %4$s";
        }

        @Override
        public List<Dependency> precedence() {
            return List.of(Dependency.WR, Dependency.WW, Dependency.RW, Dependency.PROCESS, Dependency.REALTIME);
        }
    }
}
