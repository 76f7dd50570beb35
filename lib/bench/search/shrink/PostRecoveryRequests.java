package bench.search.shrink;

import module java.base;
import bench.check.KeyAccess;
import bench.check.Stats;
import bench.check.Violation;
import bench.check.liveness.Coordination;
import bench.check.liveness.LivenessChecker;
import bench.check.liveness.MajorityChecker;
import bench.history.FaultType.Property;
import bench.net.nemesis.MessageFault;
import bench.rules.Rule;
import bench.run.Plan;
import bench.run.TestOptions;
import bench.run.result.Reason;
import bench.run.result.RequirementChecker;
import bench.workload.Workload;
import bench.workload.generator.Invocation;

/**
 * Keeps a failure of liveness from shrinking to requests that a correct node fails, too: during a fault or an election,
 * in a conflict, or on a follower. A request is <i>calm</i> if it comes after all faults and elections, and has no
 * conflict. A candidate gets one of each kind that it has, on every node if there may be a leader. A correct cluster
 * serves these, and so does one that had only been hindered.
 */
final class PostRecoveryRequests {

    /** The last one is what the checkers of logs and transactions say if none of their requests succeeds. */
    private static final Set<String> ANOMALIES =
            Set.of(
                    Stats.NEVER_SUCCEEDED,
                    Stats.UNAVAILABLE,
                    LivenessChecker.NO_ANSWERS,
                    LivenessChecker.FAILED_REQUESTS,
                    MajorityChecker.STALLED_MAJORITY,
                    RequirementChecker.DEAF_NODE,
                    Violation.NOTHING_TO_JUDGE);

    /** Requests that are this far apart do not conflict: five round trips at the highest latency of a level. */
    private static final long PAUSE_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final Workload workload;
    private final Coordination coordination;
    private final boolean getsFinalPhase;

    /** Added requests come from the whole run, so that they have values which its checker accepts. */
    private final Map<Kind, List<Plan.Call>> ofWholeRun;

    private final Map<KeyAccess, Integer> writeCounts;

    /** As for the liveness checker, transactions that write and those that only read are two kinds. */
    private record Kind(String f, boolean writes) {}

    private PostRecoveryRequests(TestOptions whole, boolean getsFinalPhase) {
        this.workload = whole.newWorkload();
        this.coordination = workload.coordination();
        this.getsFinalPhase = getsFinalPhase;
        this.ofWholeRun = byKind(whole.plan().calls());
        this.writeCounts =
                whole.plan().calls().stream()
                        .flatMap(this::writes)
                        .collect(Collectors.toMap(write -> write, _ -> 1, Integer::sum));
    }

    /**
     * Empty if the failure needs none. The quiet run and the options that allow failed requests repeat those by
     * themselves, and total availability excuses no failure of a node that runs.
     *
     * @param getsFinalPhase whether {@link ScenarioRepair} completes the candidates
     */
    static Optional<PostRecoveryRequests> forFailure(TestOptions whole, Reason cause, boolean getsFinalPhase) {
        boolean hasNoExcuse =
                Objects.equals(whole.availability(), 1.0)
                        && whole.plan().faults().stream().noneMatch(change -> change.fault().has(Property.STOPS_NODE));
        boolean isLiveness = cause.anomalies().stream().limit(1).anyMatch(ANOMALIES::contains);
        boolean getsRepeated =
                whole.follows(Rule.TOLERATE_FAILED_REQUESTS)
                        || whole.follows(Rule.TOLERATE_STARVATION)
                        || whole.hasOwnRequests();
        return !isLiveness || hasNoExcuse || getsRepeated
                ? Optional.empty()
                : Optional.of(new PostRecoveryRequests(whole, getsFinalPhase));
    }

    /**
     * Adds the calm requests that a candidate lacks. Empty if the whole run has no values left for them, or if they
     * are too few for the share of {@code --availability}.
     */
    Optional<TestOptions> addTo(TestOptions candidate) {
        Plan plan =
                ScenarioRepair.healed(candidate.plan())
                        .withCausalMishaps(ScenarioRepair.beforeRecovery(candidate.plan()));
        List<Plan.Call> calls = new ArrayList<>(plan.calls());
        List<Plan.Call> finalReads = new ArrayList<>();
        while (!calls.isEmpty() && calls.getLast().isFinal()) {
            finalReads.addFirst(calls.removeLast());
        }
        Set<Plan.Call> calm = calmAmong(calls, calmNanos(plan));
        long nanos =
                Math.max(
                        calmNanos(plan),
                        plan.calls().stream().mapToLong(Plan.Call::nanos).max().orElse(0) + PAUSE_NANOS);
        Set<String> exempt = exemptOperations(candidate);
        for (List<Plan.Call> same : byKind(calls).values()) {
            if (exempt.contains(same.getLast().invocation().f())) {
                continue;
            }
            for (String node : nodesToAsk(candidate, same, calm)) {
                Optional<Invocation> another = anotherLike(same.getLast(), calls);
                if (another.isEmpty()) {
                    return Optional.empty();
                }
                calls.add(new Plan.Call(nanos, node, 0, another.get()));
                calm.add(calls.getLast());
                nanos += PAUSE_NANOS;
            }
        }
        int askedNodes = coordination == Coordination.CONSENSUS ? candidate.settings().nodesWithClients() : 1;
        if (candidate.availability() instanceof Double share && calm.size() < share * calls.size() * askedNodes) {
            return Optional.empty();
        } else if (calls.size() + finalReads.size() == plan.calls().size()) {
            return Optional.of(candidate);
        }
        long finalNanos = calls.getLast().nanos() + LivenessChecker.RECOVERY_NANOS;
        finalReads.forEach(read -> calls.add(new Plan.Call(finalNanos, read.node(), read.worker(), read.invocation())));
        return Optional.of(candidate.withPlan(plan.withCalls(calls)));
    }

    /** Those that need not succeed, and those of the final phase, which is calm. */
    private Set<String> exemptOperations(TestOptions candidate) {
        Set<String> exempt = new HashSet<>(workload.checkers().mayAlwaysFail().inAnyRun());
        if (getsFinalPhase) {
            ScenarioRepair.finalOperations(candidate).forEach(operation -> exempt.add(operation.f()));
        }
        return exempt;
    }

    /** When nodes have recovered from all faults and mishaps, and have had the time to elect a leader. */
    private long calmNanos(Plan plan) {
        long nanos = coordination == Coordination.NONE ? 0 : LivenessChecker.RECOVERY_NANOS;
        for (List<Plan.FaultChange> fault : Reductions.faults(plan)) {
            long duration = fault.getLast().nanos() - fault.getFirst().nanos(); // a backoff may take as long again
            nanos = Math.max(nanos, fault.getLast().nanos() + Math.max(LivenessChecker.RECOVERY_NANOS, duration));
        }
        for (MessageFault messageFault : plan.causalMishaps()) {
            nanos = Math.max(nanos, messageFault.nanos() + LivenessChecker.RECOVERY_NANOS);
        }
        return nanos;
    }

    /** The last calls, as far back as they are calm. */
    private Set<Plan.Call> calmAmong(List<Plan.Call> calls, long calmNanos) {
        Set<Plan.Call> calm = new HashSet<>();
        for (int i = calls.size() - 1; i >= 0 && calls.get(i).nanos() >= calmNanos; i--) {
            boolean isClose = i > 0 && calls.get(i).nanos() - calls.get(i - 1).nanos() < PAUSE_NANOS;
            if (isClose && coordination != Coordination.NONE) {
                break;
            }
            calm.add(calls.get(i));
        }
        return calm;
    }

    /** Any node may be the leader. It must be asked last, or its followers seem to refuse for no reason. */
    private List<String> nodesToAsk(TestOptions candidate, List<Plan.Call> ofKind, Set<Plan.Call> calm) {
        List<String> nodes =
                coordination != Coordination.CONSENSUS
                        ? List.of(ofKind.getLast().node())
                        : candidate.settings().nodes().subList(0, candidate.settings().nodesWithClients());
        boolean areAsked =
                ofKind.reversed().stream()
                        .limit(nodes.size())
                        .filter(calm::contains)
                        .map(Plan.Call::node)
                        .toList()
                        .containsAll(nodes);
        return areAsked ? List.of() : nodes;
    }

    /** A request of the same kind that writes no value more often than the whole run does; the same one, if it may. */
    private Optional<Invocation> anotherLike(Plan.Call model, List<Plan.Call> calls) {
        List<Plan.Call> ofKind = ofWholeRun.getOrDefault(kindOf(model), List.of());
        Map<KeyAccess, Integer> unused = new HashMap<>(writeCounts);
        calls.stream().flatMap(this::writes).forEach(write -> unused.merge(write, -1, Integer::sum));
        return Stream.concat(Stream.of(model), ofKind.stream())
                .filter(call -> writes(call).allMatch(write -> unused.get(write) > 0))
                .map(Plan.Call::invocation)
                .findFirst();
    }

    private Map<Kind, List<Plan.Call>> byKind(List<Plan.Call> calls) {
        return calls.stream()
                .filter(call -> !call.isFinal())
                .collect(Collectors.groupingBy(this::kindOf, LinkedHashMap::new, Collectors.toList()));
    }

    private Kind kindOf(Plan.Call call) {
        return new Kind(call.invocation().f(), writes(call).findAny().isPresent());
    }

    private Stream<KeyAccess> writes(Plan.Call call) {
        return Reductions.writes(workload, call);
    }
}
