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
 * The elements of a set that are missing from a node's final read. The bench checks each node in this way, whereas
 * Maelstrom's checker looks only at the last read of all.
 *
 * <p>A read must have each element that was <em>known</em> before it began. As in Maelstrom, an element is known once
 * its addition has been acknowledged, or some read has returned it.
 */
public final class SetBacklog implements Backlog {

    private final String node;

    /** The field of a read's reply that has the elements. */
    private final String readField;

    /** The invocation of the final read. */
    private final Op finalRead;

    /**
     * Whether the run tolerates lag. Then no other check of the final read counts, so this one is stricter: a single
     * reply must have all elements together. Otherwise it is enough that each element occurs in some reply.
     */
    private final boolean mayLag;

    /** The elements that were known before the final read, each with the operation that made it known. */
    private final Map<Object, Op> expected = new LinkedHashMap<>();

    /** The entries of {@link #expected} that the node has yet to return. */
    private final SequencedMap<Object, Op> missing = new LinkedHashMap<>();

    /** Whether the node has answered its final read or a later one. Silence does not prove that an element is lost. */
    private boolean hasReplied;

    private SetBacklog(String node, String readField, Op finalRead, boolean mayLag) {
        this.node = node;
        this.readField = readField;
        this.finalRead = finalRead;
        this.mayLag = mayLag;
    }

    /**
     * Returns the backlog of each node whose final read lacks an element, sorted by node. Of several final reads of a
     * node, the one that lacks most counts. If the run tolerates lag, a read that has failed counts as an empty one.
     *
     * @param readField the field of a read's reply that has the elements
     */
    public static List<Backlog> in(History history, Settings settings, String readField) {
        Map<Object, Op> known = knownElements(history);
        boolean mayLag = settings.rules().contains(Rule.TOLERATE_LAG);

        Map<String, Backlog> byNode = new TreeMap<>();
        for (Op completion : finalReadCompletions(history)) {
            if (!completion.isOk() && !mayLag) {
                continue;
            }
            String node = settings.nodeOf(completion.process());
            SetBacklog backlog = new SetBacklog(node, readField, history.invocationOf(completion), mayLag);
            backlog.findMissing(known, completion);
            if (backlog.size() > 0) {
                byNode.merge(node, backlog, BinaryOperator.maxBy(Comparator.comparingInt(Backlog::size)));
            }
        }
        return List.copyOf(byNode.values());
    }

    /** Compares the result of the final read with the elements that were known before the read began. */
    private void findMissing(Map<Object, Op> known, Op completion) {
        known.forEach((element, madeKnownBy) -> {
            if (madeKnownBy.index() < finalRead.index()) {
                expected.put(element, madeKnownBy);
            }
        });
        missing.putAll(expected);
        completion.elements().forEach(missing::remove);
        hasReplied = completion.isOk();
    }

    /**
     * Returns the completions of the final reads, which follow the last addition or fault. In {@code g-set} they have
     * no flag, and are recognized by the pause for recovery before them.
     */
    private static List<Op> finalReadCompletions(History history) {
        List<Op> ops = history.ops();
        int firstTrailingRead = ops.size();
        while (firstTrailingRead > 0 && isRead(ops.get(firstTrailingRead - 1))) {
            firstTrailingRead--;
        }
        boolean hasOnlyReads = firstTrailingRead == 0;
        long recoveredNanos = hasOnlyReads ? 0 : ops.get(firstTrailingRead - 1).time() + LivenessChecker.RECOVERY_NANOS;
        return ops.stream()
                .skip(firstTrailingRead)
                .filter(op -> !op.isInvoke())
                .filter(completion -> completion.isFinal() || history.invocationOf(completion).time() >= recoveredNanos)
                .toList();
    }

    /**
     * Returns each known element with the operation that made it known. That is its acknowledgement, or, if it never
     * got one, the first read that returned it.
     */
    private static Map<Object, Op> knownElements(History history) {
        Map<Object, Op> known = new LinkedHashMap<>();
        Set<Object> unacknowledged = new HashSet<>(); // and not read so far
        for (Op op : history.ops()) {
            boolean isAddition = op.isClient() && !isRead(op);
            if (isAddition && op.isOk()) {
                known.put(op.value(), op);
            } else if (isAddition && op.isInvoke() && !history.completionOf(op).isOk()) {
                unacknowledged.add(op.value());
            } else if (isRead(op) && op.isOk() && !unacknowledged.isEmpty()) {
                for (Object element : op.elements()) {
                    boolean isFirstSighting = unacknowledged.remove(element);
                    if (isFirstSighting) {
                        known.put(element, op);
                    }
                }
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
        return new ClientStep.Ask(ClientStep.request("read"), readField, this::onReply);
    }

    private ClientStep onReply(ClientStep.Reply reply) {
        List<?> elements = reply.list();
        if (mayLag) {
            missing.putAll(expected); // earlier replies no longer count
        }
        elements.forEach(missing::remove);
        hasReplied = true;
        return new ClientStep.Done(null);
    }

    @Override
    public Optional<Violation> violation(long waitedNanos) {
        if (missing.isEmpty() || !hasReplied) {
            return Optional.empty();
        }
        Object element = missing.firstEntry().getKey();
        Op madeKnownBy = missing.get(element);
        Violation.Proof proof = clients -> explain(element, madeKnownBy, waitedNanos, clients);
        Violation.Others others = Violation.Others.after(List.copyOf(missing.keySet()), "value");
        return Optional.of(new Violation("lost", List.of(element), List.of(madeKnownBy, finalRead), proof, others));
    }

    private List<String> explain(Object element, Op madeKnownBy, long waitedNanos, Violation.Clients clients) {
        String value = Json.write(element);
        String waited = Times.seconds(waitedNanos);
        if (mayLag) {
            return List.of(
                    "The value %s is lost on %s: %s after its final read, the node lacks it, and makes no progress."
                            .formatted(value, node, waited));
        }

        String claim =
                "The value %s is lost on %s: its final read misses it, and so do its reads for %s more."
                        .formatted(value, node, waited);
        String evidence = isRead(madeKnownBy) ? "%s read it." : "%s got an acknowledgement for it.";
        return List.of(
                claim,
                evidence.formatted(clients.at(madeKnownBy)),
                "Upstream Maelstrom looks only at the last read of all, so it notices this only by chance.");
    }
}
