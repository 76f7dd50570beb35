package bench.search.shrink;

import module java.base;
import bench.run.Plan;
import bench.run.TestOptions;
import bench.search.shrink.RoleRecorder.Role;

/**
 * Removes idle nodes, which get no requests from clients, from a failing scenario that is otherwise minimal.
 *
 * <p>A program has to be correct only at the cluster size of its test. With fewer nodes, its fan-out or its quorum may
 * be 0. It then loses the same value, but for a reason that no fix of the real bug removes. So it is not enough that a
 * smaller cluster fails: its nodes must still do what they did, and the failure must still need every step.
 */
final class NodeRemover {
    /** With this pause of 2 s between steps, requests do not overlap, and messages arrive before the next step. */
    private static final long LONG_PAUSE_NANOS = 2_000_000_000;

    private final TestOptions withAllNodes;
    private final CounterexampleSearch search;
    private TestOptions smallest;

    /** @param withAllNodes a scenario with all nodes of the original run, which needs each of its steps to fail */
    NodeRemover(TestOptions withAllNodes, CounterexampleSearch search) {
        this.withAllNodes = withAllNodes;
        this.search = search;
        this.smallest = withAllNodes;
    }

    void removeIdleNodes() {
        // Whether a candidate runs at all, and which runs follow it, is known only when its turn has come.
        new DeltaDebugging<>(this::idleNodes, this::without, this::attempt, search::isBudgetUsedUp)
                .reduce(Lookahead.NONE);
    }

    /** Returns the nodes without requests. The last node comes first, because the first node is often a leader. */
    private List<String> idleNodes() {
        List<String> idle = new ArrayList<>(smallest.settings().nodes().reversed());
        idle.removeAll(Reductions.askedNodes(smallest));
        return idle;
    }

    /** Returns the smallest scenario without these nodes, or unchanged if no node would be left. */
    private TestOptions without(List<String> nodes) {
        if (nodes.size() == smallest.settings().nodes().size()) {
            return smallest;
        }
        TestOptions candidate = smallest;
        for (String node : nodes) {
            candidate = Reductions.withoutNode(candidate, node);
        }
        return candidate;
    }

    /** Adopts a candidate with fewer nodes if the bug survives that, and returns whether it did so. */
    private boolean attempt(TestOptions candidate) {
        boolean keepsBug = !candidate.equals(smallest) && testForSameBug(candidate);
        if (keepsBug) {
            smallest = candidate;
            search.adoptAsSmallest(candidate);
        }
        return keepsBug;
    }

    /** Runs a candidate and variants of it, and returns whether it fails for the original bug and not for its size. */
    private boolean testForSameBug(TestOptions candidate) {
        // Removing a node also removes its faults. The candidate must keep at least one fault of each kind.
        if (!kindsOfFaults(candidate.plan()).equals(kindsOfFaults(withAllNodes.plan()))) {
            return false;
        }
        Optional<Failure> failure = search.attempt(candidate);
        if (failure.isEmpty() || !keepsRoles(candidate.settings().nodes(), failure.get())) {
            return false;
        }
        boolean needsEveryStep =
                search.lookahead().over(withoutEachStep(candidate, failure.get())).allMatch(this::runsAndPasses);
        if (!needsEveryStep) {
            return false;
        }
        // If the failure needs tight timing with all nodes, it must need that with fewer nodes, too.
        return runsAndPasses(withLongPauses(candidate)) || runsAndFails(withLongPauses(withAllNodes));
    }

    /** Returns the types of a plan's faults, together with the kinds of its message faults. */
    private static Set<Object> kindsOfFaults(Plan plan) {
        Set<Object> kinds = new HashSet<>();
        for (Plan.FaultChange change : plan.faults()) {
            if (change.begins()) {
                kinds.add(change.fault());
            }
        }
        plan.causalFaults().forEach(messageFault -> kinds.add(messageFault.kind()));
        return kinds;
    }

    /** Whether each of the remaining nodes does in this failing run what it did in the run with all nodes. */
    private boolean keepsRoles(List<String> remainingNodes, Failure failure) {
        Optional<Failure> failureWithAllNodes = search.attempt(withAllNodes);
        if (failureWithAllNodes.isEmpty()) {
            return false;
        }
        List<String> allNodes = withAllNodes.settings().nodes();
        int peerCount = remainingNodes.size() - 1;
        for (String node : remainingNodes) {
            Role before = failureWithAllNodes.get().roles().get(allNodes.indexOf(node));
            Role after = failure.roles().get(remainingNodes.indexOf(node));
            if (!keepsRole(before, after, peerCount)) {
                return false;
            }
        }
        return true;
    }

    /**
     * Whether a node still sends each type of message, and still waits before the same replies.
     *
     * <p>If the failure needs a fault, the smaller cluster must pass without that fault, which shows that the program
     * works at that size. Otherwise there is no such check, and a lower fan-out alone may cause the failure. So each
     * type of message must then go to as many peers as before, or to all that are left.
     */
    private boolean keepsRole(Role before, Role after, int peerCount) {
        boolean needsFault = !kindsOfFaults(withAllNodes.plan()).isEmpty();
        for (String type : before.receiversByType().keySet()) {
            int fanOut = after.fanOut(type);
            boolean hasLowerFanOut = fanOut < Math.min(before.fanOut(type), peerCount);
            if (fanOut == 0 || (hasLowerFanOut && !needsFault)) {
                return false;
            }
        }
        return after.delayedReplyTypes().containsAll(before.delayedReplyTypes());
    }

    /**
     * Returns the scenario without each of its faults, message faults and calls in turn. The tries of a quiet run's
     * last request always stay, and a scenario that ends with a final read keeps one.
     */
    private static Stream<TestOptions> withoutEachStep(TestOptions scenario, Failure failure) {
        Plan plan = scenario.plan();
        Stream<TestOptions> withoutFault =
                Reductions.faults(plan).stream().map(fault -> Reductions.withoutFaults(scenario, List.of(fault)));
        Stream<TestOptions> withoutMessageFault =
                plan.causalFaults().stream().map(fault -> Reductions.withoutCausalFaults(scenario, List.of(fault)));
        Stream<TestOptions> withoutCall =
                IntStream.range(0, plan.calls().size())
                        .filter(call -> !failure.evidence().tries().contains(call))
                        .mapToObj(call -> withoutCall(scenario, call))
                        .filter(variant -> variant.plan().endsWithFinalRead() || !plan.endsWithFinalRead());
        return Stream.concat(Stream.concat(withoutFault, withoutMessageFault), withoutCall);
    }

    private static TestOptions withoutCall(TestOptions scenario, int removedCall) {
        return Reductions.withCalls(scenario, call -> call != removedCall);
    }

    private static TestOptions withLongPauses(TestOptions scenario) {
        return Reductions.retimed(scenario, pause -> Math.max(pause, LONG_PAUSE_NANOS));
    }

    /** Runs a scenario, and returns whether it lacks the bug. Returns false if there is no budget left to find out. */
    private boolean runsAndPasses(TestOptions scenario) {
        return !search.isBudgetUsedUp() && search.attempt(scenario).isEmpty();
    }

    /** Runs a scenario, and returns whether it shows the bug. Returns false if there is no budget left to find out. */
    private boolean runsAndFails(TestOptions scenario) {
        return !search.isBudgetUsedUp() && search.attempt(scenario).isPresent();
    }
}
