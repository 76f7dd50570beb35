package bench.workload;

import module java.base;
import bench.check.KeyAccess;
import bench.check.Phrases;
import bench.check.Verdict;
import bench.check.Violation;
import bench.check.elle.CausalConsistency;
import bench.history.History;
import bench.history.Op;
import bench.history.format.Json;
import bench.history.format.Keyword;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Finds anomalies that Elle cannot see in registers. It reads every key on every node after a quiet period. Replicas
 * that still differ then will differ for ever, even if each node is consistent with itself. It also looks for
 * transactions that were seen in part, and for effects seen before their causes, if a requested model forbids them.
 */
public final class ReplicaAudit {

    /** The anomaly of nodes that still differ at the end. */
    public static final String DIVERGED = "diverged-replicas";

    private static final int MOST_WRITERS = 4;

    private final History history;
    private final List<String> models;
    private final List<Object> keys;
    private final int stepsAtOnce;

    /** @param stepsAtOnce the most steps of a client's transaction */
    ReplicaAudit(History history, List<String> models, int stepsAtOnce) {
        this.history = history;
        this.models = models;
        this.stepsAtOnce = stepsAtOnce;
        this.keys = history.invocations().flatMap(txn -> KeyAccess.of(history, txn).stream()).map(KeyAccess::key)
                .distinct()
                .toList();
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

    /** Judges the replies by node, in the order of the questions; null for an unanswered one. */
    public Map<String, Verdict> judge(Map<String, List<ObjectNode>> replies) {
        Map<String, Verdict> verdicts = new LinkedHashMap<>();
        verdicts.put("replicas", replicas(replies));
        CausalConsistency.demandedBy(models).ifPresent(checker -> verdicts.put("causality", checker.check(history)));
        return verdicts;
    }

    private Verdict replicas(Map<String, List<ObjectNode>> replies) {
        Map<Object, Map<String, JsonNode>> divergent = new LinkedHashMap<>();
        for (int i = 0; i < keys.size(); i++) {
            Map<String, JsonNode> values = valuesByNode(replies, i);
            if (Set.copyOf(values.values()).size() > 1) {
                divergent.put(keys.get(i), values);
            }
        }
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
                    Phrases.holdings(values.entrySet().stream().collect(Collectors.toMap(Map.Entry::getKey,
                            each -> each.getValue().toString(), (a, _) -> a, LinkedHashMap::new)))));
            writers.stream().limit(MOST_WRITERS).forEach(op -> lines.add("%s wrote %s.".formatted(clients.at(op),
                    values.values().stream().filter(value -> writes(op, key, value)).findFirst().orElseThrow())));
            return lines;
        }, Violation.Others.after(divergentKeys, "key"));
    }

    private boolean writes(Op txn, Object key, JsonNode value) {
        return KeyAccess.of(history, txn).stream().anyMatch(access -> access.isWrite() && access.key().equals(key)
                && Json.write(access.value()).equals(value.toString()));
    }

    /** The nodes' values of a key, without the nodes that did not answer for it. */
    private Map<String, JsonNode> valuesByNode(Map<String, List<ObjectNode>> replies, int key) {
        Map<String, JsonNode> values = new TreeMap<>();
        replies.forEach((node, bodies) -> {
            ObjectNode body = bodies.get(key / stepsAtOnce);
            JsonNode value = body == null ? null : body.path("txn").path(key % stepsAtOnce).get(2);
            if (value != null) {
                values.put(node, value);
            }
        });
        return values;
    }
}
