package bench.workload;

import module java.base;
import bench.base.text.Nouns;
import bench.check.KeyAccess;
import bench.check.MissedWrite;
import bench.check.Verdict;
import bench.check.Violation;
import bench.check.elle.CausalConsistency;
import bench.check.elle.FinalWrites;
import bench.check.elle.Mop;
import bench.check.elle.RwRegister;
import bench.history.FaultType.Property;
import bench.history.History;
import bench.history.Op;
import bench.history.format.Json;
import bench.history.format.Keyword;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Finds anomalies that Elle cannot see in registers. It reads every key on every node after a quiet period. Replicas
 * that still differ then will differ for ever, even if each node is consistent with itself. Where they agree, the final
 * values show lost writes and write cycles. It also looks for transactions that were seen in part, and for effects seen
 * before their causes, if a requested model forbids them.
 */
public final class ReplicaAudit {

    /** The anomaly of nodes that still differ at the end. */
    public static final String DIVERGED = "diverged-replicas";

    /** The anomaly of an acknowledged write that no node has at the end. */
    public static final String INVISIBLE_WRITE = "invisible-write";

    /** Two writes that are closer in time may get the same timestamp, and then either may win. */
    private static final long TIE_NANOS = 1_000_000_000;

    private static final int MOST_WRITERS = 4;

    /** With more nodes, a violation groups them by their values, and names only the first few values. */
    private static final int MAX_LISTED_NODES = 6;
    private static final int MAX_LISTED_VALUES = 3;

    private final History history;
    private final List<String> models;
    private final List<Object> keys;
    private final int stepsAtOnce;
    private Set<Object> ignoredKeys = Set.of();

    /** @param stepsAtOnce the most steps of a client's transaction */
    ReplicaAudit(History history, List<String> models, int stepsAtOnce) {
        this.history = history;
        this.models = models;
        this.stepsAtOnce = stepsAtOnce;
        this.keys = history.invocations().flatMap(txn -> Mop.accesses(txn).stream()).map(KeyAccess::key)
                .distinct().toList();
    }

    /** The questions to each node. A client could have asked each of them. */
    public List<ObjectNode> requests() {
        List<ObjectNode> requests = new ArrayList<>();
        for (int first = 0; first < keys.size(); first += stepsAtOnce) {
            ObjectNode request = ClientStep.request("txn");
            ArrayNode txn = request.putArray("txn");
            keys.subList(first, Math.min(first + stepsAtOnce, keys.size()))
                    .forEach(key -> txn.addArray().add("r").addPOJO(key).addNull());
            requests.add(request);
        }
        return requests;
    }

    /** These transactions have ended during the audit, so each of their writes may have fallen between two reads. */
    public void ignoreKeysOf(List<Op> transactions) {
        ignoredKeys = transactions.stream().flatMap(this::writesOf).map(KeyAccess::key).collect(Collectors.toSet());
    }

    /** Whether only some nodes have the value of a write whose client never learned its outcome. */
    public boolean differsByPendingWrite(Map<String, List<ObjectNode>> replies) {
        Map<Object, Map<String, JsonNode>> divergent = divergent(replies);
        return history.clientOps().filter(op -> op.type() == Op.Type.INFO).flatMap(this::writesOf)
                .anyMatch(write -> divergent.getOrDefault(write.key(), Map.of()).values().stream()
                        .anyMatch(value -> Json.write(write.value()).equals(value.toString())));
    }

    private Stream<KeyAccess> writesOf(Op txn) {
        return Mop.accesses(history.invocationOf(txn)).stream().filter(KeyAccess::isWrite);
    }

    /** Judges the replies by node, in the order of the questions; null for an unanswered one. */
    public Map<String, Verdict> judge(Map<String, List<ObjectNode>> replies) {
        Map<String, Verdict> verdicts = new LinkedHashMap<>();
        verdicts.put("replicas", replicas(replies));
        CausalConsistency.demandedBy(models).ifPresent(checker -> verdicts.put("causality", checker.check(history)));
        return verdicts;
    }

    /**
     * Finds an acknowledged write to a key that all nodes end without. In a run without faults, they must not end with
     * a much older write of the same client, either.
     */
    public Optional<Violation> lostWrite(Map<String, List<ObjectNode>> replies) {
        Map<Object, JsonNode> agreed = new HashMap<>();
        for (int i = 0; i < keys.size(); i++) {
            Set<JsonNode> values = Set.copyOf(valuesByNode(replies, i).values());
            if (values.size() == 1) {
                agreed.put(keys.get(i), values.iterator().next());
            }
        }
        boolean hasFaults = history.ops().stream().anyMatch(op -> !op.isClient());
        Map<Object, Op> winners = new HashMap<>();
        for (Op txn : history.clientOps().filter(Op::isOk).toList()) {
            Op begin = history.invocationOf(txn);
            for (KeyAccess access : Mop.accesses(begin)) {
                JsonNode last = agreed.get(access.key());
                if (!access.isWrite() || last == null) {
                    continue;
                }
                Op winner = winners.get(access.key());
                if (last.isIntegralNumber() && access.value().equals(last.asLong(0))) {
                    winners.put(access.key(), txn);
                } else if (last.isNull() || !hasFaults && winner != null && winner.process() == txn.process()
                        && begin.time() - winner.time() > TIE_NANOS) {
                    return Optional.of(lostWrite(txn, access, last));
                }
            }
        }
        return Optional.empty();
    }

    private static Violation lostWrite(Op txn, KeyAccess write, JsonNode last) {
        return new Violation(INVISIBLE_WRITE, List.of(write.key()), List.of(txn), clients -> List.of(
                "%s wrote %s to key %s, but after 10 quiet seconds, reads return %s.".formatted(clients.at(txn),
                        Json.write(write.value()), Json.write(write.key()),
                        last.isNull() ? "null" : "its earlier value " + last))).atEnd();
    }

    /**
     * Finds the cycles that the final values prove. The order of writes is unknown while replicas differ, for a key
     * that some node has not answered for, and after a kill, which may lose an acknowledged write.
     */
    public List<Violation> cycles(Map<String, List<ObjectNode>> replies) {
        if (history.faults().anyMatch(fault -> fault.has(Property.LOSES_MEMORY))) {
            return List.of();
        }
        Map<Object, Object> finalValues = new HashMap<>();
        for (int i = 0; i < keys.size(); i++) {
            Collection<JsonNode> values = valuesByNode(replies, i).values();
            if (Set.copyOf(values).size() > 1) {
                return List.of();
            }
            if (values.size() == replies.size()) {
                finalValues.put(keys.get(i), Json.read(values.iterator().next()));
            }
        }
        List<Violation> cycles = FinalWrites.cycles(history, finalValues, models);
        return cycles.isEmpty() || failsWithoutAudit() ? List.of() : cycles;
    }

    /** Elle's anomalies have simpler proofs, and one of them may be the same cycle. */
    private boolean failsWithoutAudit() {
        return new RwRegister(models).check(history).violations().stream()
                .anyMatch(found -> !found.anomaly().equals(Violation.NOTHING_TO_JUDGE));
    }

    private Map<Object, Map<String, JsonNode>> divergent(Map<String, List<ObjectNode>> replies) {
        Map<Object, Map<String, JsonNode>> divergent = new LinkedHashMap<>();
        for (int i = 0; i < keys.size(); i++) {
            Map<String, JsonNode> values = valuesByNode(replies, i);
            if (Set.copyOf(values.values()).size() > 1) {
                divergent.put(keys.get(i), values);
            }
        }
        return divergent;
    }

    private Verdict replicas(Map<String, List<ObjectNode>> replies) {
        Map<Object, Map<String, JsonNode>> divergent = divergent(replies);
        return Verdict.of(Keyword.map("keys", keys.size(), "divergent-keys", divergent.size()),
                divergent.isEmpty() ? List.of() : List.of(
                        violation(List.copyOf(divergent.keySet()), divergent.values().iterator().next())));
    }

    private Violation violation(List<Object> divergentKeys, Map<String, JsonNode> values) {
        Object key = divergentKeys.getFirst();
        List<Op> writers = history.clientOps().filter(Op::isOk)
                .filter(op -> values.values().stream().anyMatch(value -> writes(op, key, value))).toList();
        return new Violation(DIVERGED, List.of(key), writers, clients -> {
            List<String> lines = new ArrayList<>();
            lines.add("Key %s is not the same everywhere: after 10 quiet seconds, %s.".formatted(Json.write(key),
                    describeValues(values)));
            writers.stream().limit(MOST_WRITERS).forEach(op -> lines.add("%s wrote %s.".formatted(clients.at(op),
                    values.values().stream().filter(value -> writes(op, key, value)).findFirst().orElseThrow())));
            return lines;
        }, Violation.Others.after(divergentKeys, "key")).atEnd().missing(missedWrite(key, values, writers));
    }

    /** Returns the write that some node lacks. If the nodes hold several writes, it is unknown which should win. */
    private Optional<MissedWrite> missedWrite(Object key, Map<String, JsonNode> values, List<Op> writers) {
        List<JsonNode> held = values.values().stream().filter(value -> !value.isNull()).distinct().toList();
        if (held.size() != 1 || writers.size() != 1) {
            return Optional.empty();
        }
        String lacking = values.keySet().stream().filter(node -> values.get(node).isNull()).findFirst().orElseThrow();
        KeyAccess write = KeyAccess.write(key, Json.read(held.getFirst()));
        return Optional.of(new MissedWrite(writers.getFirst(), write, new MissedWrite.Replica(lacking)));
    }

    /** Says what each node has, such as {@code n0 has 2, n1 has null}. */
    private static String describeValues(Map<String, JsonNode> values) {
        if (values.size() <= MAX_LISTED_NODES) {
            return String.join(", ", values.keySet().stream().map(node -> node + " has " + values.get(node)).toList());
        }
        Map<JsonNode, List<String>> nodesByValue = values.keySet().stream()
                .collect(Collectors.groupingBy(values::get, LinkedHashMap::new, Collectors.toList()));
        StringJoiner groups = new StringJoiner("; ");
        for (JsonNode value : nodesByValue.keySet().stream().limit(MAX_LISTED_VALUES).toList()) {
            List<String> nodes = nodesByValue.get(value);
            groups.add(Nouns.list(nodes) + (nodes.size() == 1 ? " has " : " have ") + value);
        }
        if (nodesByValue.size() > MAX_LISTED_VALUES) {
            groups.add("others have other values");
        }
        return groups.toString();
    }

    private boolean writes(Op txn, Object key, JsonNode value) {
        return Mop.accesses(txn).stream().anyMatch(access -> access.isWrite() && access.key().equals(key)
                && Json.write(access.value()).equals(value.toString()));
    }

    /** The nodes' values of a key, without the nodes that did not answer for it. */
    private Map<String, JsonNode> valuesByNode(Map<String, List<ObjectNode>> replies, int key) {
        Map<String, JsonNode> values = new TreeMap<>();
        replies.forEach((node, bodies) -> {
            ObjectNode body = bodies.get(key / stepsAtOnce);
            JsonNode value = body == null ? null : body.path("txn").path(key % stepsAtOnce).get(2);
            if (value != null && !ignoredKeys.contains(keys.get(key))) {
                values.put(node, value);
            }
        });
        return values;
    }
}
