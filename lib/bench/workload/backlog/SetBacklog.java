package bench.workload.backlog;

import module java.base;
import bench.base.text.Times;
import bench.check.MissedWrite;
import bench.check.Violation;
import bench.history.History;
import bench.history.Op;
import bench.history.format.Json;
import bench.workload.ClientStep;
import bench.workload.Settings;
import bench.workload.WorkloadRule;

/**
 * The elements of a set that are missing from a node's final read. The bench checks each node in this way, whereas
 * Maelstrom's checker looks only at the last read of all.
 */
public final class SetBacklog implements Backlog {

    private final History history;
    private final String node;

    /** The field of a read's reply that has the elements. */
    private final String readField;

    private final FinalRead finalRead;

    /**
     * Whether the run tolerates lag. Then no other check of the final read counts, so this one is stricter: a single
     * reply must have all elements together. Otherwise it is enough that each element occurs in some reply.
     */
    private final boolean mayLag;

    /** The elements that the final read had to return, each with the operation that made it known. */
    private final Map<Object, Op> expected;

    /** The entries of {@link #expected} that the node has yet to return. */
    private final SequencedMap<Object, Op> missing;

    /** Whether the node has answered its final read or a later one. Silence does not prove that an element is lost. */
    private boolean hasReplied;

    private SetBacklog(History history, String node, String readField, FinalRead finalRead, boolean mayLag) {
        this.history = history;
        this.node = node;
        this.readField = readField;
        this.finalRead = finalRead;
        this.mayLag = mayLag;
        this.expected = finalRead.findExpected();
        this.missing = new LinkedHashMap<>(expected);
        finalRead.completion().elements().forEach(missing::remove);
        this.hasReplied = finalRead.completion().isOk();
    }

    /**
     * Returns the backlog of each node whose final read lacks an element, sorted by node. If a node has several final
     * reads, uses the one that lacks the most elements, and the earliest in a tie. If the run tolerates lag, a failed
     * read counts as an empty one.
     *
     * @param readField the field of a read's reply that has the elements
     */
    public static List<Backlog> findAll(History history, Settings settings, String readField) {
        boolean mayLag = settings.rules().contains(WorkloadRule.TOLERATE_LAG);

        Map<String, Backlog> byNode = new TreeMap<>();
        for (FinalRead read : FinalRead.allIn(history)) {
            if (!read.completion().isOk() && !mayLag) {
                continue;
            }
            String node = settings.nodeOf(read.completion().process());
            SetBacklog backlog = new SetBacklog(history, node, readField, read, mayLag);
            int largestSoFar = byNode.containsKey(node) ? byNode.get(node).size() : 0;
            if (backlog.size() > largestSoFar) {
                byNode.put(node, backlog);
            }
        }
        return List.copyOf(byNode.values());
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
        List<Op> operations = List.of(madeKnownBy, finalRead.invocation());
        Optional<MissedWrite> addition = MissedWrite.ofElement(history, element, finalRead.invocation());
        return Optional.of(new Violation("lost", List.of(element), operations, proof, others).missing(addition));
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
        String evidence = madeKnownBy.f().equals("read") ? "%s read it." : "%s got an acknowledgement for it.";
        return List.of(
                claim,
                evidence.formatted(clients.at(madeKnownBy)),
                "Upstream Maelstrom looks only at the last read of all, so it notices this only by chance.");
    }
}
