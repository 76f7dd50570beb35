package bench.report.explain.trace.choose;

import module java.base;
import bench.check.Violation;
import bench.engine.replay.Turn;
import bench.history.Op;
import bench.node.stack.Wait;
import bench.report.explain.trace.Trace.Role;
import bench.report.explain.trace.timeline.Entry;
import bench.report.explain.trace.timeline.MessageEntry;
import bench.report.explain.trace.timeline.Owner;
import bench.report.explain.trace.timeline.Timeline;
import bench.report.explain.trace.timeline.TurnEntries;
import bench.report.explain.trace.timeline.WaitGraph;

/**
 * The entries of a trace with their roles: a {@link Slice} of the journal, the route of a missed write, and the turns
 * of a replay that belong to these.
 */
public final class Choice {

    public final Timeline timeline;
    public final ProofEvents proof;
    public final Slice slice;
    public final TurnEntries recorded;
    public final Optional<WriteRoute> route;
    public final Optional<WriteTrail> trail;

    /** The operations in which the failure shows. */
    public final Set<Op> failing = new HashSet<>();

    /** The entries that tell what became of a missed write. */
    public final Set<Entry> decisive = new HashSet<>();

    private final List<Entry> entries;
    private final Map<Entry, Role> roles;

    public Choice(Timeline timeline, ProofEvents proof, Slice slice, Optional<WriteRoute> route, TurnEntries recorded) {
        this.timeline = timeline;
        this.proof = proof;
        this.slice = slice;
        this.recorded = recorded;
        this.route = route;
        this.trail = route.map(this::follow);
        this.entries = new ArrayList<>(slice.entries);
        this.roles = new HashMap<>(slice.roles);
        slice.entriesWith(Role.FAILURE).forEach(entry -> entry.owner.operation().ifPresent(failing::add));
        route.ifPresent(this::addRoute);
        recorded.active.forEach(this::addTurn);
        entries.removeIf(this::comesTooLate);
        entries.sort(Entry.IN_ORDER);
        proof.turn.ifPresent(this::endWith);
    }

    /** In order. Those without a role only count as repetitions of others. */
    public List<Entry> entries() {
        return Collections.unmodifiableList(entries);
    }

    public Map<Entry, Role> roles() {
        return Collections.unmodifiableMap(roles);
    }

    private WriteTrail follow(WriteRoute write) {
        List<Entry> span =
                Stream.concat(slice.entries.stream(), recorded.active.stream())
                        .filter(write::spans)
                        .sorted(Entry.IN_ORDER)
                        .toList();
        return new WriteTrail(write.write, span, recorded);
    }

    private void addRoute(WriteRoute write) {
        decisive.addAll(write.decisive);
        decisive.addAll(trail.orElseThrow().entries());
        write.meanwhile.forEach(entry -> roles.putIfAbsent(entry, Role.CONTEXT));
        decisive.forEach(entry -> roles.merge(entry, Role.CAUSE, BinaryOperator.minBy(Role::compareTo)));
    }

    private void addTurn(Entry.Replayed entry) {
        Role role = decisive.contains(entry) ? Role.CAUSE : roleOf(entry);
        boolean matters = role != Role.CONTEXT || slice.isComplete;
        if (matters && entry.position() <= slice.end && !proof.isLeftOut(entry)) {
            roles.put(entry, role);
            entries.add(entry);
        }
    }

    /** A turn counts if it has sent one of the chosen messages, and a wait or a stall if its operation counts. */
    private Role roleOf(Entry.Replayed entry) {
        boolean isLinked = entry.owner.isOneOf(proof.invocations) || entry.owner.isOneOf(failing);
        return switch (entry.activity) {
            case Entry.Runs(Turn turn) when hasSentAChosenMessage(turn) -> Role.CAUSE;
            case Entry.Waits(var chain) when chain.isCycle() && stopsAFailedRequest(chain) -> Role.PROOF;
            case Entry.Waits(var chain)
                    when chain.first().waitsFor().target() instanceof Wait.BlockingSleep
                            && slice.nodes.contains(entry.src) ->
                    Role.CAUSE;
            default -> isLinked ? Role.CAUSE : Role.CONTEXT;
        };
    }

    private boolean hasSentAChosenMessage(Turn turn) {
        return turn.sent().stream().flatMap(id -> timeline.message(id).stream()).anyMatch(slice.roles::containsKey);
    }

    /** Whether the task of a failed request is a part of this deadlock, or waits for one of its locks. */
    private boolean stopsAFailedRequest(WaitGraph.Chain cycle) {
        if (cycle.links().stream().anyMatch(link -> hasFailed(timeline.ownerOf(link.task().origin())))) {
            return true;
        }
        return cycle.hasOnlyLocks()
                && recorded.active.stream()
                        .anyMatch(other ->
                                other.activity instanceof Entry.Waits(var chain)
                                        && hasFailed(other.owner)
                                        && chain.links().contains(cycle.first()));
    }

    /** Whether this is a request that the finding is about, and that got an error or no reply. */
    private boolean hasFailed(Owner owner) {
        return (owner.isOneOf(failing) || owner.isOneOf(proof.invocations))
                && timeline.message(owner.request()).flatMap(Entry::reply).map(Entry::isError).orElse(true);
    }

    /** Context ends with the slice, but for a message that was held back. The route of a write may end even earlier. */
    private boolean comesTooLate(Entry entry) {
        boolean isHeldBack = entry instanceof MessageEntry message && message.isLate();
        if (entry.position() > slice.end && roles.get(entry) == Role.CONTEXT && !isHeldBack) {
            return true;
        }
        boolean isNeeded = slice.essential.contains(entry) || roles.getOrDefault(entry, Role.CAUSE).isProof();
        return !isNeeded && route.isPresent() && route.get().isIrrelevant(entry);
    }

    /** Nothing that follows a broken invariant matters. */
    private void endWith(Violation.NodeTurn turn) {
        entries.removeIf(entry -> entry.nanos() > turn.nanos() && !entry.isOf(turn));
        entries.stream()
                .filter(entry -> entry.isOf(turn))
                .findFirst()
                .ifPresent(failure -> {
                    roles.put(failure, Role.FAILURE);
                    entries.subList(entries.indexOf(failure) + 1, entries.size()).clear();
                });
    }
}
