package bench.check.elle;

import module java.base;
import bench.check.Checker;
import bench.check.Verdict;
import bench.history.History;
import bench.history.format.Json;
import bench.history.format.Keyword;

/**
 * Judges whether transactions over registers are causally consistent, atomic and convergent. They are if one order of
 * all transactions, the same for everybody, puts causes before effects, and each read returns the last write in that
 * order among the writes that the reader knows. This is about the strongest promise that a store can keep while it
 * answers everybody during partitions, and it demands more than Elle checks for registers.
 *
 * <p>A transaction causes the next transaction of its process (a process is a session) and every transaction that reads
 * its writes. Causes are transitive. A reader knows a write if the writing transaction is one of its causes. If a
 * reader knows one write and yet reads another, the known one must be the older of the two. If these rules lead in a
 * cycle, the history is invalid; if not, such an order exists. Sources: Bouajjani, Enea, Guerraoui and Hamza, <i>On
 * Verifying Causal Consistency</i> (2017), whose bad patterns are named below; Biswas and Enea, <i>On the Complexity of
 * Checking Transactional Consistency</i> (2019), for transactions and for the proof that nothing else needs to be
 * checked.
 *
 * <ul>
 * <li>{@code cyclic-causality}: transactions are causes of each other (CyclicCO).
 * <li>{@code fractured-read}: a reader saw one write of a transaction and missed another.
 * <li>{@code stale-initial-read}: a reader found a key empty although it knew a write to it (WriteCOInitRead).
 * <li>{@code stale-read}: a reader saw a write although it knew a later one (WriteCORead).
 * <li>{@code divergent-order}: readers disagree about which of two writes came later (CyclicCF).
 * <li>the anomalies of single reads: {@link WriteReads}.
 * </ul>
 *
 * @param forbidden the anomalies that make a history invalid
 */
public record CausalConsistency(Predicate<String> forbidden) implements Checker {

    /** The most contradictions told of one component, because one broken link may cause thousands. */
    private static final int MAX_TOLD = 20;
    private static final int MAX_EXAMINED = 1_000;

    private static final int CAUSE = CausalProof.CAUSE;
    private static final int OLDER = Graph.Dependency.WW.bit();

    /** Forbids all anomalies named above. */
    public CausalConsistency() {
        this(_ -> true);
    }

    /** A checker for what these models forbid and Elle misses in registers; empty if there is no such anomaly. */
    public static Optional<Checker> demandedBy(List<String> models) {
        if (ConsistencyModels.demand(models, "causal-cerone")) {
            return Optional.of(new CausalConsistency());
        }
        return ConsistencyModels.demand(models, "read-atomic")
                ? Optional.of(new CausalConsistency("fractured-read"::equals)) : Optional.empty();
    }

    @Override
    public Verdict check(History history) {
        List<Txn> txns = Txn.of(history);
        Findings findings = new Findings(history);
        WriteReads reads = new WriteReads(txns, findings);
        if (reads.flaw != null) {
            return Verdict.unknown(Keyword.map("error", reads.flaw), reads.flaw);
        }
        List<Txn> possible = txns.stream().filter(Txn::isPossible).toList();
        Graph causes = new Graph(txns.size());
        Cycles.addProcessOrder(possible, causes);
        for (Txn reader : txns) {
            reads.of(reader).stream().filter(read -> read.writer() != null).forEach(
                    read -> causes.add(read.writer(), reader, Graph.Dependency.WR));
        }
        Judgement judgement = new Judgement(txns, reads, causes, new CausalProof(txns, reads, causes), findings);
        List<int[]> circles = causes.components(CAUSE);
        circles.forEach(judgement::addCircle);
        if (circles.isEmpty()) {
            judgement.judge(new CausalPast(txns, possible, causes));
        }
        return findings.verdict(forbidden);
    }

    private record Judgement(List<Txn> txns, WriteReads reads, Graph causes, CausalProof proof, Findings findings) {

        void addCircle(int[] nodes) {
            Graph circle = causes.select(nodes);
            List<Txn> around = at(circle.shortestPath(CAUSE, circle.from(0).firstKey(), 0), nodes);
            findings.add("cyclic-causality", () -> proof.ofCircle(around));
        }

        void judge(CausalPast past) {
            Graph order = causes.select(IntStream.range(0, causes.size()).toArray());
            past.walk(reader -> {
                for (WriteReads.Read read : reads.of(reader)) {
                    List<Txn> known = past.writersOf(read.key());
                    if (read.writer() == null) {
                        judgeInitialRead(reader, read.key(), known);
                    } else {
                        known.stream().filter(writer -> writer != read.writer()).forEach(
                                writer -> order.add(writer, read.writer(), Graph.Dependency.WW));
                    }
                }
            });
            order.components(CAUSE | OLDER).forEach(nodes -> addContradictions(order.select(nodes), nodes));
        }

        private void judgeInitialRead(Txn reader, Object key, List<Txn> known) {
            if (!known.isEmpty()) {
                Optional<Txn> atFirstHand = known.stream().filter(w -> proof.isReadBy(w, reader)).findFirst();
                String anomaly = atFirstHand.isPresent() ? "fractured-read" : "stale-initial-read";
                Txn writer = atFirstHand.orElse(known.getFirst());
                findings.add(anomaly, () -> proof.ofInitialRead(anomaly, writer, reader, key));
            }
        }

        /** Finds reads that contradict the order, among transactions that would each have to come before the others. */
        private void addContradictions(Graph order, int[] nodes) {
            int examined = 0;
            int told = 0;
            for (int missed = 0; missed < order.size(); missed++) {
                for (var edge : order.from(missed).entrySet()) {
                    boolean isEnough = told >= MAX_TOLD || told > 0 && examined >= MAX_EXAMINED;
                    if (edge.getValue() == OLDER && !isEnough) {
                        examined++;
                        told += addContradiction(order, nodes, missed, edge.getKey()) ? 1 : 0;
                    }
                }
            }
        }

        private boolean addContradiction(Graph order, int[] nodes, int missed, int seen) {
            if (!order.shortestPath(CAUSE, missed, seen).isEmpty()) {
                return false; // the missed write is in fact the older one
            }
            List<Integer> causal = order.shortestPath(CAUSE, seen, missed);
            List<Txn> fromSeenToMissed = at(!causal.isEmpty() ? causal
                    : order.shortestPath(CAUSE | OLDER, seen, missed), nodes);
            String anomaly = causal.isEmpty() ? "divergent-order" : anomalyOfCause(fromSeenToMissed);
            findings.add(anomaly, () -> proof.ofChoice(anomaly, fromSeenToMissed));
            return true;
        }

        private String anomalyOfCause(List<Txn> fromSeenToMissed) {
            return proof.isSeenInPart(fromSeenToMissed.getLast(), fromSeenToMissed.getFirst()) ? "fractured-read"
                    : "stale-read";
        }

        private List<Txn> at(List<Integer> path, int[] nodes) {
            return path.stream().map(node -> txns.get(nodes[node])).toList();
        }
    }

    /**
     * Visits transactions so that each one comes after everything it depends on, and says for each what it knows: for
     * every key, the latest writer of each session in its causal past. A vector clock holds that past: the latest
     * transaction of each session. The clock is dropped once nothing needs it any more.
     */
    private static final class CausalPast {

        private final List<Txn> txns;
        private final Graph causes;
        /** For each process, its first transaction, which names the session. */
        private final Map<Integer, Integer> sessions = new HashMap<>();
        private final Map<Object, SortedMap<Integer, NavigableMap<Integer, Txn>>> writers = new HashMap<>();
        private Map<Integer, Integer> now;

        CausalPast(List<Txn> txns, List<Txn> possible, Graph causes) {
            this.txns = txns;
            this.causes = causes;
            txns.forEach(txn -> sessions.putIfAbsent(txn.invocation().process(), txn.id()));
            possible.forEach(txn -> txn.externalWrites().keySet().forEach(key -> writers
                    .computeIfAbsent(key, _ -> new TreeMap<>())
                    .computeIfAbsent(sessionOf(txn), _ -> new TreeMap<>())
                    .put(txn.id(), txn)));
        }

        private int sessionOf(Txn txn) {
            return sessions.get(txn.invocation().process());
        }

        /** The last writers of a key known to the transaction being visited: at most one for each session. */
        List<Txn> writersOf(Object key) {
            return writers.getOrDefault(key, new TreeMap<>()).entrySet().stream()
                    .map(ofSession -> ofSession.getValue().floorEntry(now.getOrDefault(ofSession.getKey(), -1)))
                    .filter(Objects::nonNull).map(Map.Entry::getValue).toList();
        }

        /** Visits all transactions of a graph without cycles; of several, the one that began first. */
        void walk(Consumer<Txn> visitor) {
            int[] causesLeft = new int[causes.size()];
            txns.forEach(txn -> causes.from(txn.id()).keySet().forEach(effect -> causesLeft[effect]++));
            PriorityQueue<Integer> ready = new PriorityQueue<>();
            IntStream.range(0, causes.size()).filter(node -> causesLeft[node] == 0).forEach(ready::add);
            Map<Integer, Map<Integer, Integer>> clocks = new HashMap<>();
            while (!ready.isEmpty()) {
                Txn txn = txns.get(ready.poll());
                now = Objects.requireNonNullElseGet(clocks.remove(txn.id()), HashMap::new);
                visitor.accept(txn);
                now.put(sessionOf(txn), txn.id());
                causes.from(txn.id()).keySet().forEach(effect -> {
                    Map<Integer, Integer> later = clocks.computeIfAbsent(effect, _ -> new HashMap<>());
                    now.forEach((session, latest) -> later.merge(session, latest, Math::max));
                    if (--causesLeft[effect] == 0) {
                        ready.add(effect);
                    }
                });
            }
        }
    }

    /**
     * Finds for each read of a register whose write it saw, and notes reads that are impossible in a store with atomic
     * transactions. Plume (Liu and others, 2024) calls them ThinAirRead, AbortedRead, FutureRead, IntermediateRead,
     * NotMyLastWrite, NotMyOwnWrite and NonRepeatableRead. The last three are called internal here, as in Cerone's
     * work.
     */
    static final class WriteReads {

        /** The first read of a key in a transaction, and the writer of the value it saw; null if the key was empty. */
        record Read(Object key, Txn writer) {
        }

        private final Findings findings;
        private final Map<Txn.Version, Txn> writers = new HashMap<>();
        private final Map<Txn, List<Read>> reads = new HashMap<>();
        /** The reason why this history cannot be judged, or null if it can. */
        private String flaw;

        WriteReads(List<Txn> txns, Findings findings) {
            this.findings = findings;
            for (Txn txn : txns) {
                txn.writes().filter(write -> write.value() != null).forEach(write -> {
                    if (writers.put(write.version(), txn) != null) {
                        flaw = "The value %s was written to key %s more than once.".formatted(
                                Json.write(write.value()), Json.write(write.key()));
                    }
                });
            }
            txns.stream().filter(Txn::isOk).forEach(txn -> reads.put(txn, readsOf(txn)));
        }

        /** What a transaction saw of others, without impossible reads. */
        List<Read> of(Txn txn) {
            return reads.getOrDefault(txn, List.of());
        }

        private List<Read> readsOf(Txn txn) {
            List<Read> found = new ArrayList<>();
            Map<Object, Object> expected = new HashMap<>();
            for (Mop mop : txn.mops()) {
                if (!mop.isRead()) {
                    expected.put(mop.key(), mop.value());
                } else if (!expected.containsKey(mop.key())) {
                    expected.put(mop.key(), mop.value());
                    addExternal(mop, txn, found);
                } else if (!Objects.equals(expected.get(mop.key()), mop.value())) {
                    add("internal", mop, txn, "although after its earlier micro-operations it should have read "
                            + Json.write(expected.get(mop.key())));
                }
            }
            return found;
        }

        private void addExternal(Mop mop, Txn reader, List<Read> found) {
            if (mop.value() == null) {
                found.add(new Read(mop.key(), null));
                return;
            }
            Txn writer = writers.get(mop.version());
            if (writer == null) {
                add("thin-air-read", mop, reader, "which nobody ever wrote");
            } else if (writer.isFail()) {
                add("aborted-read", mop, reader, "which was written by a transaction that failed");
            } else if (writer == reader) {
                add("future-read", mop, reader, "before it wrote that value itself");
            } else {
                found.add(new Read(mop.key(), writer));
                if (!mop.value().equals(writer.externalWrites().get(mop.key()))) {
                    add("intermediate-read", mop, reader, "which its writer later replaced in the same transaction");
                }
            }
        }

        private void add(String anomaly, Mop mop, Txn reader, String what) {
            findings.add(anomaly, () -> Findings.Example.of(List.of(reader),
                    "T1 read key %s = %s, %s".formatted(Json.write(mop.key()), Json.write(mop.value()), what),
                    "op", reader.completion(), "mop", mop.toList()));
        }
    }
}
