package bench.report;

import module java.base;
import bench.history.Cause;
import bench.history.Event;
import bench.history.Op;
import bench.history.format.Json;
import bench.net.Header;
import bench.net.Message;
import bench.report.explain.Run;
import bench.run.log.Occurrence;

/**
 * Finds out whether a logged mistake has kept a write from the node that ends a proof. It follows every message that
 * could have carried the write. If one of them got through, or only the network stopped it, the fault lies elsewhere.
 */
final class ValueFlow {
    private final Run run;
    private final String reader;
    private final long endNanos;
    private final Optional<Op> write;
    private final Deque<Occurrence> occurrences;
    private final Map<Long, Input> underWay = new HashMap<>();
    private final Map<String, Input> lastInputs = new HashMap<>();
    /** For each node or service that may know of the write, the event that has told it. */
    private final Map<String, Event> informedBy = new HashMap<>();
    private final Set<String> misusingNodes = new HashSet<>();
    private boolean hasStoppedWork;

    /** @param mayCarryWrite whether its sender may have known of the write */
    private record Input(Event.Send send, boolean mayCarryWrite) {

        boolean hasData() {
            return !Header.NAMES.containsAll(Json.tree(send.body()).propertyNames());
        }
    }

    ValueFlow(Run run, List<Op> proof, Incident incident) {
        this.run = run;
        this.reader = run.nodeOf(proof.getLast());
        this.endNanos = proof.stream().mapToLong(Op::time).max().orElseThrow();
        this.write = lastWrite(proof.stream()).or(() -> lastWrite(run.history.clientOps().filter(Op::isOk)));
        this.occurrences = new ArrayDeque<>(incident.occurrences());
        run.replay(this::record);
    }

    /** The helper goes on after most misuses, so one counts only if the write has never left its node. */
    boolean isBroken() {
        boolean isStuck = informedBy.size() == 1 && misusingNodes.containsAll(informedBy.keySet());
        return isStuck || hasStoppedWork && !informedBy.containsKey(reader);
    }

    /** The last request that has brought a value to another node than the reader. */
    private Optional<Op> lastWrite(Stream<Op> operations) {
        return operations.map(run.history::invocationOf)
                .filter(op -> op.value() != null && !op.isFinal() && op.time() <= endNanos)
                .filter(op -> !Objects.equals(run.nodeOf(op), reader)).max(Comparator.comparingInt(Op::index));
    }

    private void record(long nanos, Event event) {
        if (nanos > endNanos) {
            return;
        }
        switch (event) {
            case Event.Operation(Op op, String node, _) when write.isPresent() && op.index() == write.get().index() ->
                    informedBy.put(node, event);
            case Event.Send send -> underWay.put(send.id(), new Input(send,
                    informedBy.containsKey(send.src()) && Message.isBetweenServers(send.src(), send.dest())));
            case Event.Lost lost when underWay.containsKey(lost.id()) -> inform(underWay.remove(lost.id()));
            case Event.Recv(long id, _, String dest) when underWay.containsKey(id) -> {
                lastInputs.put(dest, underWay.remove(id));
                inform(lastInputs.get(dest));
            }
            case Event.Log log when !occurrences.isEmpty() && occurrences.peek().nanos() == nanos
                    && occurrences.peek().node().equals(log.node()) -> note(occurrences.remove(), causeOf(log));
            default -> { }
        }
    }

    private void inform(Input input) {
        if (input.mayCarryWrite && !informedBy.containsKey(input.send.dest()) && input.hasData()) {
            informedBy.put(input.send.dest(), input.send);
        }
    }

    /** Empty unless the journal says that the node has logged this for the message that it got last. */
    private Optional<Input> causeOf(Event.Log log) {
        return Optional.ofNullable(lastInputs.get(log.node()))
                .filter(input -> log.attribution().cause().equals(new Cause.Arrival(input.send.id())));
    }

    private void note(Occurrence mistake, Optional<Input> cause) {
        String node = mistake.node();
        switch (mistake.effect()) {
            case ENDED_TASK -> hasStoppedWork |= informedBy.containsKey(node);
            case ENDED_HANDLER -> cause.ifPresent(input -> {
                informedBy.remove(node, input.send);
                hasStoppedWork |= input.mayCarryWrite && !informedBy.containsKey(node);
            });
            case OBJECTED -> misusingNodes.add(node);
            case PRINTED -> { }
        }
    }
}
