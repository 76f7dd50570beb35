package bench.workload.backlog;

import module java.base;
import bench.base.text.Times;
import bench.check.Violation;
import bench.check.liveness.LivenessChecker;
import bench.history.History;
import bench.history.Op;
import bench.history.format.Json;
import bench.rules.Rule;
import bench.workload.ClientStep;
import bench.workload.Settings;

/**
 * The values of a set that a node's final read lacks. As for Maelstrom's checker, which looks only at the last read of
 * all, a value is known once it was acknowledged or read.
 */
public final class SetBacklog implements Backlog {

    private final String node;
    private final String field;

    /** The invocation of the final read. */
    private final Op read;

    /** For each value, the operation that made it known. */
    private final SequencedMap<Object, Op> missing = new LinkedHashMap<>();

    /** All values that were known before the final read. */
    private final Map<Object, Op> expected = new LinkedHashMap<>();

    /** If so, no other check of the final read counts, and one read must have all values together. */
    private final boolean mayLag;

    private boolean hasReplied;

    private SetBacklog(String node, String field, Op read, boolean mayLag) {
        this.node = node;
        this.field = field;
        this.read = read;
        this.mayLag = mayLag;
    }

    /**
     * The backlog of each node that has one. Of several final reads of a node, the one that lacks most counts.
     *
     * @param field the field of a reply that has the values
     */
    public static List<Backlog> in(History history, Settings settings, String field) {
        Map<Object, Op> known = knownValues(history);
        Map<String, Backlog> byNode = new TreeMap<>();
        boolean mayLag = settings.rules().contains(Rule.TOLERATE_LAG);
        for (Op end : finalReads(history)) {
            if (!end.isOk() && !mayLag) {
                continue;
            }
            var backlog = new SetBacklog(settings.nodeOf(end.process()), field, history.invocationOf(end), mayLag);
            backlog.hasReplied = end.isOk();
            known.forEach((value, proof) -> {
                if (proof.index() < backlog.read.index()) {
                    backlog.expected.put(value, proof);
                }
            });
            backlog.missing.putAll(backlog.expected);
            end.elements().forEach(backlog.missing::remove);
            if (backlog.size() > 0) {
                byNode.merge(backlog.node, backlog, BinaryOperator.maxBy(Comparator.comparingInt(Backlog::size)));
            }
        }
        return List.copyOf(byNode.values());
    }

    /** The ends of the reads after the last addition or fault. In g-set they have no flag, but a pause before them. */
    private static List<Op> finalReads(History history) {
        List<Op> ops = history.ops();
        int start = ops.size();
        while (start > 0 && isRead(ops.get(start - 1))) {
            start--;
        }
        long recoveredNanos = start == 0 ? 0 : ops.get(start - 1).time() + LivenessChecker.RECOVERY_NANOS;
        return ops.stream()
                .skip(start)
                .filter(op -> !op.isInvoke())
                .filter(end -> end.isFinal() || history.invocationOf(end).time() >= recoveredNanos)
                .toList();
    }

    private static Map<Object, Op> knownValues(History history) {
        Map<Object, Op> known = new LinkedHashMap<>();
        Set<Object> unacknowledged = new HashSet<>();
        for (Op op : history.ops()) {
            if (isRead(op)) {
                if (op.isOk() && !unacknowledged.isEmpty()) {
                    op.elements().stream().filter(unacknowledged::remove).forEach(value -> known.put(value, op));
                }
            } else if (op.isClient() && op.isOk()) {
                known.put(op.value(), op);
            } else if (op.isClient() && op.isInvoke() && !history.completionOf(op).isOk()) {
                unacknowledged.add(op.value());
            }
        }
        return known;
    }

    private static boolean isRead(Op op) {
        return op.f().equals("read");
    }

    @Override
    public String node() {
        return node;
    }

    @Override
    public int size() {
        return missing.size();
    }

    @Override
    public ClientStep.Ask request() {
        return new ClientStep.Ask(
                ClientStep.request("read"),
                field,
                reply -> {
                    List<?> values = reply.list();
                    if (mayLag) {
                        missing.putAll(expected);
                    }
                    values.forEach(missing::remove);
                    hasReplied = true;
                    return new ClientStep.Done(null);
                });
    }

    @Override
    public Optional<Violation> violation(long waitedNanos) {
        if (missing.isEmpty() || !hasReplied) {
            return Optional.empty();
        }
        Object value = missing.firstEntry().getKey();
        Op known = missing.get(value);
        Violation.Others others = Violation.Others.after(List.copyOf(missing.keySet()), "value");
        if (mayLag) {
            return Optional.of(
                    new Violation(
                            "lost",
                            List.of(value),
                            List.of(known, read),
                            _ ->
                                    List.of(
                                            "The value %s is lost on %s: %s after its final read, the node lacks it, and makes no progress."
                                                    .formatted(Json.write(value), node, Times.seconds(waitedNanos))),
                            others));
        }
        return Optional.of(
                new Violation(
                        "lost",
                        List.of(value),
                        List.of(known, read),
                        clients ->
                                List.of(
                                        "The value %s is lost on %s: its final read misses it, and so do its reads for %s more."
                                                .formatted(Json.write(value), node, Times.seconds(waitedNanos)),
                                        (isRead(known) ? "%s read it." : "%s got an acknowledgement for it.")
                                                .formatted(clients.at(known)),
                                        "Upstream Maelstrom looks only at the last read of all, so it notices this only by chance."),
                        others));
    }
}
