package bench.search.shrink;

import module java.base;
import bench.check.KeyAccess;
import bench.check.SessionStep;
import bench.check.Stats;
import bench.check.Violation;
import bench.check.liveness.Coordination;
import bench.check.liveness.LivenessChecker;
import bench.check.liveness.MajorityChecker;
import bench.history.FaultType.Property;
import bench.net.nemesis.MessageFault;
import bench.run.Plan;
import bench.run.TestOptions;
import bench.run.result.RequirementChecker;
import bench.run.result.RunResult;
import bench.workload.Workload;

/**
 * Keeps a failure of liveness meaningful while it is shrunk, by adding requests that a correct cluster must serve.
 *
 * <p>Otherwise, "no write ever succeeds" would shrink to a single write that a correct node fails, too: during a fault
 * or an election, in a conflict, or on a follower. A <i>post-recovery request</i> has none of these excuses. It comes
 * after all faults and elections, and conflicts with no other request.
 *
 * <p>Each candidate gets such a request for each kind of request that it has. If there may be a leader, every node gets
 * that request. So a cluster that was only hindered by faults passes, and a cluster that has the bug still fails.
 */
final class PostRecoveryRequests {

    /** The anomalies that mean that requests were not served. */
    private static final Set<String> LIVENESS_ANOMALIES =
            Set.of(
                    Stats.NEVER_SUCCEEDED,
                    Stats.UNAVAILABLE,
                    LivenessChecker.NO_ANSWERS,
                    LivenessChecker.FAILED_REQUESTS,
                    MajorityChecker.STALLED_MAJORITY,
                    RequirementChecker.DEAF_NODE,
                    // The checkers of logs and transactions report this if none of their requests succeeds.
                    Violation.NOTHING_TO_JUDGE);

    /** Requests that are this far apart do not conflict: five round trips at the highest latency of a level. */
    private static final long PAUSE_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final Workload workload;
    private final Coordination coordination;

    /** Whether {@link ScenarioRepair} adds a final phase to the candidates afterwards. */
    private final boolean getsFinalPhase;

    /** The calls of the original run that can be added to any candidate. */
    private final Map<RequestKind, List<Plan.Call>> originalCalls;

    /** How often the original run writes each value to each key. */
    private final Map<KeyAccess, Integer> originalWriteCounts;

    /**
     * A kind of request. As for the liveness checker, transactions that write and those that only read are two kinds.
     *
     * @param operation the name of the operation, such as {@code txn}
     */
    private record RequestKind(String operation, boolean writes) {}

    private PostRecoveryRequests(TestOptions original, boolean getsFinalPhase) {
        this.workload = original.newWorkload();
        this.coordination = workload.coordination();
        this.getsFinalPhase = getsFinalPhase;
        this.originalCalls = groupByKind(original.plan().calls().stream().filter(this::needsNoReply).toList());
        this.originalWriteCounts =
                original.plan().calls().stream()
                        .flatMap(this::writes)
                        .collect(Collectors.toMap(write -> write, _ -> 1, Integer::sum));
    }

    /**
     * Whether a call depends on no earlier one. A later call of a session cannot be added, because no replies may lead
     * to it. If such a request fails, the recovery phase repeats it instead.
     */
    private boolean needsNoReply(Plan.Call call) {
        return SessionStep.in(call.invocation().value()).map(SessionStep::isFirst).orElse(true);
    }

    /**
     * Returns the post-recovery requests for shrinking a failure, or empty if the failure needs none.
     *
     * @param original the failing run as a scenario
     * @param getsFinalPhase whether {@link ScenarioRepair} adds a final phase to the candidates afterwards
     */
    static Optional<PostRecoveryRequests> forFailure(TestOptions original, RunResult run, boolean getsFinalPhase) {
        if (run.hasFailedProbe()) {
            return Optional.empty(); // a correct cluster serves any probe
        }
        List<String> anomalies = run.cause().anomalies();
        boolean isLivenessFailure = !anomalies.isEmpty() && LIVENESS_ANOMALIES.contains(anomalies.getFirst());
        if (!isLivenessFailure || mustServeEveryRequest(original) || repeatsFailedRequests(original)) {
            return Optional.empty();
        }
        return Optional.of(new PostRecoveryRequests(original, getsFinalPhase));
    }

    /** Whether any failed request is a bug: the test asks for total availability, and all nodes keep running. */
    private static boolean mustServeEveryRequest(TestOptions scenario) {
        boolean needsTotalAvailability = Objects.equals(scenario.availability(), 1.0);
        boolean stopsNodes =
                scenario.plan().faults().stream().anyMatch(change -> change.fault().has(Property.STOPS_NODE));
        return needsTotalAvailability && !stopsNodes;
    }

    /** Whether the test repeats failed requests by itself, as a quiet run does, or a test that tolerates them. */
    private static boolean repeatsFailedRequests(TestOptions scenario) {
        return scenario.rules().toleratesFailedRequests()
                || scenario.rules().toleratesStarvation()
                || scenario.hasOwnRequests();
    }

    /**
     * Returns the candidate with the post-recovery requests that it lacks. Returns empty if the original run has no
     * values left for them, or if they are too few to reach the fraction that {@code --availability} asks for.
     */
    Optional<TestOptions> addTo(TestOptions candidate) {
        List<MessageFault> messageFaults = ScenarioRepair.messageFaultsBeforeRecovery(candidate.plan());
        Plan plan = ScenarioRepair.withFaultsEnded(candidate.plan()).withCausalFaults(messageFaults);

        // The new requests go between the candidate's work and its final reads.
        int finalReadsStart = startOfFinalReads(plan.calls());
        List<Plan.Call> calls = new ArrayList<>(plan.calls().subList(0, finalReadsStart));
        List<Plan.Call> finalReads = plan.calls().subList(finalReadsStart, plan.calls().size());

        long recoveredNanos = recoveredNanos(plan);
        Set<Plan.Call> postRecoveryCalls = postRecoveryCallsAmong(calls, recoveredNanos);

        long lastCallNanos = plan.calls().stream().mapToLong(Plan.Call::nanos).max().orElse(0);
        long nextNanos = Math.max(recoveredNanos, lastCallNanos + PAUSE_NANOS);
        for (List<Plan.Call> callsOfKind : kindsToServe(candidate, calls)) {
            for (String node : nodesToAsk(candidate, callsOfKind, postRecoveryCalls)) {
                Plan.Call model = callsOfKind.getLast();
                Optional<Plan.Call> request =
                        workload.hasOpaqueRequests() ? findUnused(model, node, calls) : findSimilar(model, node, calls);
                if (request.isEmpty()) {
                    return Optional.empty();
                }
                Plan.Call added = request.get().at(nextNanos);
                calls.add(added);
                postRecoveryCalls.add(added);
                nextNanos += PAUSE_NANOS;
            }
        }

        if (missesAvailability(candidate, postRecoveryCalls.size(), calls.size())) {
            return Optional.empty();
        }
        boolean hasAddedCalls = calls.size() > finalReadsStart;
        if (!hasAddedCalls) {
            return Optional.of(candidate);
        }
        return Optional.of(candidate.withPlan(plan.withCalls(followedByFinalReads(calls, finalReads))));
    }

    /** Returns the index at which the trailing final reads begin, or the number of calls if there are none. */
    private static int startOfFinalReads(List<Plan.Call> calls) {
        int start = calls.size();
        while (start > 0 && calls.get(start - 1).isFinal()) {
            start--;
        }
        return start;
    }

    /** Returns the calls and then the final reads, which move so that nodes have time to recover before them. */
    private static List<Plan.Call> followedByFinalReads(List<Plan.Call> calls, List<Plan.Call> finalReads) {
        long finalNanos = calls.getLast().nanos() + LivenessChecker.RECOVERY_NANOS;
        List<Plan.Call> result = new ArrayList<>(calls);
        for (Plan.Call read : finalReads) {
            result.add(read.at(finalNanos));
        }
        return result;
    }

    /**
     * Whether a correct cluster could miss {@code --availability}. It is only sure to serve the post-recovery requests,
     * and under consensus only those that go to the leader. For example, three nodes get one post-recovery request
     * each, in a scenario of four calls. Only one of the four is sure to succeed, which misses a fraction of 0.5.
     */
    private boolean missesAvailability(TestOptions candidate, int postRecoveryCount, int callCount) {
        Double requiredFraction = candidate.availability();
        if (requiredFraction == null) {
            return false;
        }
        int askedNodes = coordination == Coordination.CONSENSUS ? candidate.settings().countNodesWithClients() : 1;
        return postRecoveryCount < requiredFraction * callCount * askedNodes;
    }

    /**
     * Returns the calls of each kind that needs a post-recovery request. Operations that may always fail need none. Nor
     * do the operations of the final phase, because that phase comes after the recovery anyway.
     */
    private List<List<Plan.Call>> kindsToServe(TestOptions candidate, List<Plan.Call> calls) {
        Set<String> exemptOperations = new HashSet<>(workload.checkers().mayAlwaysFail().inAnyRun());
        if (getsFinalPhase) {
            ScenarioRepair.finalOperations(candidate).forEach(operation -> exemptOperations.add(operation.f()));
        }
        return groupByKind(calls.stream().filter(this::needsNoReply).toList()).values().stream()
                .filter(callsOfKind -> !exemptOperations.contains(callsOfKind.getLast().invocation().f()))
                .toList();
    }

    /** Returns when the nodes have recovered from all faults and message faults, and had time to elect a leader. */
    private long recoveredNanos(Plan plan) {
        long nanos = coordination == Coordination.NONE ? 0 : LivenessChecker.RECOVERY_NANOS;
        for (List<Plan.FaultChange> fault : Reductions.faults(plan)) {
            long endNanos = fault.getLast().nanos();
            long durationNanos = endNanos - fault.getFirst().nanos(); // a node's backoff may take as long again
            nanos = Math.max(nanos, endNanos + Math.max(LivenessChecker.RECOVERY_NANOS, durationNanos));
        }
        for (MessageFault messageFault : plan.causalFaults()) {
            nanos = Math.max(nanos, messageFault.nanos() + LivenessChecker.RECOVERY_NANOS);
        }
        return nanos;
    }

    /**
     * Returns the trailing calls that already qualify as post-recovery requests: each comes after the recovery, and
     * cannot conflict with the call before it.
     */
    private Set<Plan.Call> postRecoveryCallsAmong(List<Plan.Call> calls, long recoveredNanos) {
        Set<Plan.Call> postRecoveryCalls = new HashSet<>();
        for (int i = calls.size() - 1; i >= 0; i--) {
            Plan.Call call = calls.get(i);
            boolean followsClosely = i > 0 && call.nanos() - calls.get(i - 1).nanos() < PAUSE_NANOS;
            boolean mayConflict = followsClosely && coordination != Coordination.NONE;
            if (call.nanos() < recoveredNanos || mayConflict) {
                break;
            }
            postRecoveryCalls.add(call);
        }
        return postRecoveryCalls;
    }

    /**
     * Returns the nodes that must get another request of this kind, or none if the kind's last calls already do that.
     *
     * <p>Under consensus, any node may be the leader, so all nodes are asked. The leader must be among the last nodes
     * that are asked, or its followers seem to refuse for no reason.
     */
    private List<String> nodesToAsk(
            TestOptions candidate, List<Plan.Call> callsOfKind, Set<Plan.Call> postRecoveryCalls) {
        List<String> nodes =
                coordination == Coordination.CONSENSUS
                        ? candidate.settings().nodes().subList(0, candidate.settings().countNodesWithClients())
                        : List.of(callsOfKind.getLast().node());
        List<String> askedLast =
                callsOfKind.reversed().stream()
                        .limit(nodes.size())
                        .filter(postRecoveryCalls::contains)
                        .map(Plan.Call::node)
                        .toList();
        return askedLast.containsAll(nodes) ? List.of() : nodes;
    }

    /**
     * Returns a request of the model's kind that can be added to these calls, preferably the model itself. Returns
     * empty if all values are used up.
     *
     * <p>The request is a copy of one in the original run, and no value is written more often than there, so that the
     * checker accepts it. For example, if the original run appends 7 to a key once, and the scenario has kept that
     * call, then a further append must copy another call.
     */
    private Optional<Plan.Call> findSimilar(Plan.Call model, String node, List<Plan.Call> calls) {
        Map<KeyAccess, Integer> writesLeft = new HashMap<>(originalWriteCounts);
        calls.stream().flatMap(this::writes).forEach(write -> writesLeft.merge(write, -1, Integer::sum));

        List<Plan.Call> alternatives = originalCalls.getOrDefault(kindOf(model), List.of());
        return Stream.concat(Stream.of(model), alternatives.stream())
                .filter(call -> writes(call).allMatch(write -> writesLeft.get(write) > 0))
                .map(call -> new Plan.Call(call.nanos(), node, /* worker= */ 0, call.invocation()))
                .findFirst();
    }

    /** Returns a call of the model's kind that this node got in the original run, and that these calls lack. */
    private Optional<Plan.Call> findUnused(Plan.Call model, String node, List<Plan.Call> calls) {
        List<Plan.Call> unused = new ArrayList<>();
        originalCalls.getOrDefault(kindOf(model), List.of()).forEach(call -> unused.add(call.at(0)));
        calls.forEach(call -> unused.remove(call.at(0))); // calls are compared without their times
        return unused.stream().filter(call -> call.node().equals(node)).findFirst();
    }

    /** Groups the calls that are not final. The kinds are in the order of their first calls. */
    private Map<RequestKind, List<Plan.Call>> groupByKind(List<Plan.Call> calls) {
        return calls.stream()
                .filter(call -> !call.isFinal())
                .collect(Collectors.groupingBy(this::kindOf, LinkedHashMap::new, Collectors.toList()));
    }

    private RequestKind kindOf(Plan.Call call) {
        return new RequestKind(call.invocation().f(), writes(call).findAny().isPresent());
    }

    private Stream<KeyAccess> writes(Plan.Call call) {
        return Reductions.writes(workload, call);
    }
}
