package bench.run.monitor;

import module java.base;
import bench.base.text.Times;
import bench.check.Phrases;
import bench.check.Violation;
import bench.history.Event;
import bench.history.Journal;
import bench.history.Op;
import bench.net.Message;
import bench.node.SimulatedNode;

/** Checks the user's own invariants after each turn of a simulated node, until one is broken. It serves one run. */
public final class InvariantChecker implements Journal {

    private final List<Condition> conditions;
    private final List<Event.Send> sent = new ArrayList<>();

    /** Those that run, and have answered {@code init}. Before that, a node may not have loaded its state. */
    private final Map<String, SimulatedNode> ready = new TreeMap<>();

    private final Set<String> answering = new HashSet<>();
    private List<Op> lastOperation = List.of();
    private Optional<Violation> violation = Optional.empty();

    /** An invariant within one run. Its check may throw an {@link AssertionError} with details in place of false. */
    public record Condition(String name, Predicate<Turn> check) {}

    /** @param sent the messages between nodes and services since the last turn */
    public record Turn(long nanos, String node, List<Event.Send> sent, Map<String, SimulatedNode> nodes) {}

    public InvariantChecker(List<Supplier<Condition>> invariants) {
        this.conditions = invariants.stream().map(Supplier::get).toList();
    }

    private boolean isActive() {
        return !conditions.isEmpty() && violation.isEmpty();
    }

    @Override
    public void record(long nanos, Event event) {
        if (!isActive()) {
            return;
        }
        switch (event) {
            case Event.Send send when Message.isClient(send.dest()) -> answering.add(send.src());
            case Event.Send send when !Message.isClient(send.src()) -> sent.add(send);
            case Event.NodeChange change when change.state() == Event.State.KILLED -> {
                answering.remove(change.node());
                ready.remove(change.node());
            }
            case Event.Operation operation when operation.op().isInvoke() -> lastOperation = List.of(operation.op());
            default -> {}
        }
    }

    public void afterTurn(long nanos, String id, SimulatedNode node) {
        if (isActive() && answering.contains(id)) {
            ready.put(id, node);
            Turn turn = new Turn(nanos, id, List.copyOf(sent), ready);
            sent.clear();
            for (Condition condition : conditions) {
                violation = violation.or(() -> check(condition, turn));
            }
        }
    }

    private Optional<Violation> check(Condition condition, Turn turn) {
        try {
            return condition.check.test(turn) ? Optional.empty() : Optional.of(violation(condition, turn, ""));
        } catch (AssertionError e) {
            return Optional.of(violation(condition, turn, Objects.toString(e.getMessage(), "")));
        }
    }

    public Optional<Violation> violation() {
        return violation;
    }

    private Violation violation(Condition condition, Turn turn, String details) {
        String claim =
                "Node %s at %s violated the invariant: %s"
                        .formatted(turn.node, Times.seconds(turn.nanos), condition.name());
        Stream<String> firstSent =
                turn.sent.stream()
                        .filter(send -> send.src().equals(turn.node))
                        .limit(1)
                        .map(send -> "It had just sent to %s: %s".formatted(send.dest(), Phrases.plain(send.body())));
        List<String> lines = Stream.of(Stream.of(claim), details.lines(), firstSent).flatMap(part -> part).toList();
        return new Violation(Violation.BROKEN_INVARIANT, List.copyOf(turn.sent), lastOperation, _ -> lines)
                .at(new Violation.NodeTurn(turn.node, turn.nanos));
    }
}
