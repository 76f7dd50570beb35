package bench.search.shrink;

import module java.base;
import bench.net.nemesis.MessageFault;
import bench.run.Plan;
import bench.run.TestOptions;
import bench.search.shrink.RoleRecorder.Role;

/**
 * Removes the nodes that no client asks from a scenario that {@link Shrinker} has minimized.
 *
 * <p>A program has to be correct only at the size of its test. With fewer nodes, its fan-out or its quorum may be 0,
 * and it loses the same value for a reason that no fix of the real bug removes. So it is not enough that a smaller
 * cluster fails. Its nodes must still do what they did, and the failure must still need what it needed.
 */
final class NodeRemover {
    /** With such pauses between them, requests do not overlap, and messages arrive before the next step. */
    private static final long LONG_PAUSE_NANOS = 2_000_000_000;

    private final TestOptions full;
    private final Function<TestOptions, Optional<Failure>> trial;
    private final Consumer<TestOptions> onSmaller;
    private final BooleanSupplier isOver;
    private TestOptions smallest;

    /**
     * @param full      a scenario with all nodes of the original run, which needs each of its steps to fail
     * @param trial     runs a scenario, unless it has run before; empty unless it fails as the original run does
     * @param onSmaller gets each scenario with fewer nodes that keeps the bug
     */
    NodeRemover(
            TestOptions full,
            Function<TestOptions, Optional<Failure>> trial,
            Consumer<TestOptions> onSmaller,
            BooleanSupplier isOver) {
        this.full = full;
        this.trial = trial;
        this.onSmaller = onSmaller;
        this.isOver = isOver;
        this.smallest = full;
    }

    void removeIdleNodes() {
        DeltaDebugging.reduce(this::idleNodes, this::remove, isOver);
    }

    /** The last one first, because the first node is often a leader. */
    private List<String> idleNodes() {
        List<String> idle = new ArrayList<>(smallest.settings().nodes().reversed());
        idle.removeAll(Reductions.askedNodes(smallest));
        return idle;
    }

    private boolean remove(List<String> nodes) {
        if (nodes.size() == smallest.settings().nodes().size()) {
            return false;
        }
        TestOptions fewer = smallest;
        for (String node : nodes) {
            fewer = Reductions.withoutNode(fewer, node);
        }
        if (!keepsTheBug(fewer)) {
            return false;
        }
        smallest = fewer;
        onSmaller.accept(fewer);
        return true;
    }

    private boolean keepsTheBug(TestOptions fewer) {
        if (!kindsOfFaults(fewer.plan()).equals(kindsOfFaults(full.plan()))) {
            return false;
        }
        Optional<Failure> failure = trial.apply(fewer);
        return failure.isPresent()
                && keepsRoles(fewer.settings().nodes(), failure.get())
                && withoutOneStep(fewer, failure.get()).allMatch(this::isSeenToPass)
                && (isSeenToPass(withLongPauses(fewer)) || isSeenToFail(withLongPauses(full)));
    }

    /** A fault or a mishap goes with its node. One of each kind has to stay. */
    private static Set<Object> kindsOfFaults(Plan plan) {
        return Stream.<Object>concat(
                        plan.faults().stream().filter(Plan.FaultChange::begins).map(Plan.FaultChange::fault),
                        plan.causalMishaps().stream().map(MessageFault::kind))
                .collect(Collectors.toSet());
    }

    private boolean keepsRoles(List<String> nodes, Failure failure) {
        Optional<Failure> ofFull = trial.apply(full);
        return ofFull.isPresent()
                && nodes.stream()
                        .allMatch(node ->
                                keepsRole(
                                        ofFull.get().roles().get(full.settings().nodes().indexOf(node)),
                                        failure.roles().get(nodes.indexOf(node)),
                                        nodes.size() - 1));
    }

    /**
     * A smaller cluster shows that it works by passing without its faults. If the failure needs none, a lower fan-out
     * may be all that is wrong with it, so each type of message must go to as many peers as before, or to all.
     */
    private boolean keepsRole(Role before, Role after, int peerCount) {
        boolean needsFault = !kindsOfFaults(full.plan()).isEmpty();
        for (String type : before.sends().keySet()) {
            int fanOut = after.sends().getOrDefault(type, Set.of()).size();
            if (fanOut == 0 || !needsFault && fanOut < Math.min(before.sends().get(type).size(), peerCount)) {
                return false;
            }
        }
        return after.waitsFor().containsAll(before.waitsFor());
    }

    /** The scenario without each of its faults, mishaps and calls in turn, except for calls that always stay. */
    private static Stream<TestOptions> withoutOneStep(TestOptions scenario, Failure failure) {
        Plan plan = scenario.plan();
        Stream<TestOptions> faults =
                Reductions.faults(plan).stream().map(fault -> Reductions.withoutFaults(scenario, List.of(fault)));
        Stream<TestOptions> mishaps =
                plan.causalMishaps().stream()
                        .map(messageFault -> Reductions.withoutMishaps(scenario, List.of(messageFault)));
        Stream<TestOptions> calls =
                IntStream.range(0, plan.calls().size())
                        .filter(call -> !failure.evidence().tries().contains(call))
                        .mapToObj(call -> Reductions.withCalls(scenario, other -> other != call))
                        .filter(rest -> rest.plan().endsWithFinalRead() || !plan.endsWithFinalRead());
        return Stream.of(faults, mishaps, calls).flatMap(each -> each);
    }

    private static TestOptions withLongPauses(TestOptions scenario) {
        return Reductions.retimed(scenario, pause -> Math.max(pause, LONG_PAUSE_NANOS));
    }

    private boolean isSeenToPass(TestOptions scenario) {
        return !isOver.getAsBoolean() && trial.apply(scenario).isEmpty();
    }

    private boolean isSeenToFail(TestOptions scenario) {
        return !isOver.getAsBoolean() && trial.apply(scenario).isPresent();
    }
}
