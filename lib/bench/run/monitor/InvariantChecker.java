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

/**
 * Checks the user's own invariants during one simulated run, until one of them is broken. They are checked after each
 * turn of a node, which is the time from when the node is woken until it waits again.
 */
public final class InvariantChecker implements Journal {

    private final List<Condition> conditions;

    /** The messages between nodes and services since the last check. */
    private final List<Event.Send> sentSinceLastCheck = new ArrayList<>();

    /** The nodes that have answered {@code init} since their last start. Before that, their state may not be loaded. */
    private final Set<String> initializedNodes = new HashSet<>();

    /** The initialized nodes that have finished a turn, by name. The invariants see only these. */
    private final Map<String, SimulatedNode> visibleNodes = new TreeMap<>();

    /** The operation that began last, which a violation cites as its evidence. Empty before the first one. */
    private List<Op> lastOperation = List.of();

    private Optional<Violation> violation = Optional.empty();

    /**
     * An invariant within one run.
     *
     * @param check returns whether the invariant holds. Instead of returning false, it may throw an {@link
     *     AssertionError} with details
     */
    public record Condition(String name, Predicate<Turn> check) {}

    /**
     * What an invariant sees after a turn.
     *
     * @param node the node whose turn has ended
     * @param sent the messages between nodes and services since the last check
     * @param nodes the nodes that run and have answered {@code init}, by name
     */
    public record Turn(long nanos, String node, List<Event.Send> sent, Map<String, SimulatedNode> nodes) {}

    /** Gets a new condition from each supplier, because a condition may keep state during its run. */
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
            // A node's first message to a client is its answer to init.
            case Event.Send send when Message.isClient(send.dest()) -> initializedNodes.add(send.src());
            case Event.Send send when !Message.isClient(send.src()) -> sentSinceLastCheck.add(send);
            case Event.NodeChange change when change.state() == Event.State.KILLED -> {
                initializedNodes.remove(change.node());
                visibleNodes.remove(change.node());
            }
            case Event.Operation operation when operation.op().isInvoke() -> lastOperation = List.of(operation.op());
            default -> {}
        }
    }

    /** Checks the invariants after a turn of this node, unless the node has yet to answer {@code init}. */
    public void checkAfterTurn(long nanos, String id, SimulatedNode node) {
        if (!isActive() || !initializedNodes.contains(id)) {
            return;
        }
        visibleNodes.put(id, node);
        Turn turn = new Turn(nanos, id, List.copyOf(sentSinceLastCheck), visibleNodes);
        sentSinceLastCheck.clear();

        for (Condition condition : conditions) {
            violation = check(condition, turn);
            if (violation.isPresent()) {
                return;
            }
        }
    }

    /** Returns the violation of the first invariant that was broken, if any. */
    public Optional<Violation> violation() {
        return violation;
    }

    private Optional<Violation> check(Condition condition, Turn turn) {
        try {
            boolean holds = condition.check().test(turn);
            return holds ? Optional.empty() : Optional.of(newViolation(condition, turn, ""));
        } catch (AssertionError e) {
            String details = Objects.requireNonNullElse(e.getMessage(), "");
            return Optional.of(newViolation(condition, turn, details));
        }
    }

    private Violation newViolation(Condition condition, Turn turn, String details) {
        List<String> explanation = explain(condition, turn, details);
        return new Violation(Violation.BROKEN_INVARIANT, List.copyOf(turn.sent()), lastOperation, _ -> explanation)
                .at(new Violation.NodeTurn(turn.node(), turn.nanos()));
    }

    /** Returns the claim, the details of the failed assertion, and the first message that the node has just sent. */
    private static List<String> explain(Condition condition, Turn turn, String details) {
        List<String> lines = new ArrayList<>();
        String time = Times.seconds(turn.nanos());
        lines.add("Node %s at %s violated the invariant: %s".formatted(turn.node(), time, condition.name()));
        lines.addAll(details.lines().toList());
        for (Event.Send send : turn.sent()) {
            if (send.src().equals(turn.node())) {
                lines.add("It had just sent to %s: %s".formatted(send.dest(), Phrases.plain(send.body().text())));
                break;
            }
        }
        return List.copyOf(lines);
    }
}
