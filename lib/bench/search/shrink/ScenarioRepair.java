package bench.search.shrink;

import module java.base;
import bench.history.FaultTarget;
import bench.history.Partition;
import bench.net.nemesis.Faults;
import bench.net.nemesis.MessageFault;
import bench.rules.Rule;
import bench.run.Plan;
import bench.run.TestOptions;
import bench.workload.generator.Invocation;

/**
 * Keeps a part of a run a fair test, which a correct node passes. Nodes and checkers rely on what every whole run has:
 * nodes are numbered without gaps, faults end, and after a time to recover, clients look at what the nodes have kept.
 * Whoever shortens the scenario of a quiet run by hand must likewise keep the retries of a stale read or a refusal.
 */
public final class ScenarioRepair {

    /** Shrinking also shortens the wait for the last late messages, so a little of the recovery time may be missing. */
    private static final long MIN_QUIET_NANOS = Faults.RECOVERY_NANOS * 9 / 10;

    /** Between the final operations of one client, as between the final polls of a whole run. */
    private static final long FINAL_PAUSE_NANOS = 200_000_000;

    private ScenarioRepair() {}

    /**
     * Whether a scenario is fair as it stands.
     *
     * @param cluster the nodes of the run from which it was made
     */
    public static boolean isFair(TestOptions scenario, List<String> cluster) {
        return cluster.containsAll(scenario.settings().nodes())
                && hasTimeToRecover(scenario.plan())
                && complete(shrinkablePart(scenario), cluster).equals(scenario);
    }

    /**
     * A shrunk scenario at the size of its run. The nodes that come back hear nothing during a partition, so they
     * cannot hide a bug by carrying a message around it.
     */
    public static TestOptions withAllNodes(TestOptions scenario, List<String> cluster) {
        List<Plan.FaultChange> faults = new ArrayList<>();
        for (Plan.FaultChange change : scenario.plan().faults()) {
            faults.add(
                    !(change.target() instanceof Partition partition)
                            ? change
                            : new Plan.FaultChange(
                                    change.nanos(),
                                    change.fault(),
                                    change.begins(),
                                    deafening(partition, scenario.settings().nodes(), cluster)));
        }
        return scenario.withNodes(cluster).withPlan(scenario.plan().withFaults(faults));
    }

    private static Partition deafening(Partition partition, List<String> kept, List<String> cluster) {
        Map<String, Set<String>> drops = new LinkedHashMap<>(partition.drops());
        cluster.stream().filter(node -> !kept.contains(node)).forEach(node -> drops.put(node, Set.copyOf(kept)));
        return new Partition(partition.shape(), drops);
    }

    /**
     * The steps that a shrinker may choose from. A final read stands for itself, so it stays, with its flag. Other
     * final operations depend on each other and on the work before them, so {@link #complete} makes them again.
     */
    static TestOptions shrinkablePart(TestOptions scenario) {
        if (scenario.follows(Rule.OPTIONAL_FINAL_READS)) {
            return scenario;
        }
        List<Plan.Call> calls = scenario.plan().calls();
        int start =
                IntStream.range(1, calls.size())
                        .filter(i -> calls.get(i).nanos() - calls.get(i - 1).nanos() >= MIN_QUIET_NANOS)
                        .max()
                        .orElse(calls.size());
        List<Plan.Call> tail = calls.subList(start, calls.size());
        List<Invocation> finals = finalOperations(scenario);
        Set<String> kinds = finals.stream().map(Invocation::f).collect(Collectors.toSet());
        if (!tail.stream().allMatch(call -> kinds.contains(call.invocation().f()))) {
            return scenario;
        }
        Stream<Plan.Call> reads =
                !finals.contains(Invocation.FINAL_READ)
                        ? Stream.empty()
                        : tail.stream()
                                .map(call ->
                                        new Plan.Call(call.nanos(), call.node(), call.worker(), Invocation.FINAL_READ));
        return scenario.withPlan(scenario.plan().withCalls(Stream.concat(calls.stream().limit(start), reads).toList()));
    }

    /** Gives some steps of a run what they lack: the first names of the cluster, and a final phase. */
    static TestOptions complete(TestOptions part, List<String> cluster) {
        List<String> nodes = part.settings().nodes();
        Plan plan = part.plan().endsWithFinalRead() ? part.plan() : withFinalPhase(part);
        return part.withNodes(cluster.subList(0, nodes.size()))
                .withPlan(
                        plan.withCausalMishaps(beforeRecovery(part.plan()))
                                .renamed(name -> nodes.contains(name) ? cluster.get(nodes.indexOf(name)) : name));
    }

    /** The mishaps that do not fall into the quiet time before a final read, or after the end. */
    static List<MessageFault> beforeRecovery(Plan plan) {
        NavigableSet<Long> ends =
                plan.calls().stream()
                        .filter(Plan.Call::isFinal)
                        .map(Plan.Call::nanos)
                        .collect(Collectors.toCollection(TreeSet::new));
        if (ends.isEmpty()) {
            ends.add(plan.workAndFaultNanos().max().orElse(0) + Faults.RECOVERY_NANOS);
        }
        return plan.causalMishaps().stream()
                .filter(messageFault ->
                        ends.ceiling(messageFault.nanos()) instanceof Long end
                                && end - messageFault.nanos() >= MIN_QUIET_NANOS)
                .toList();
    }

    /** Whether it is quiet before each final read: no fault is active, and none has just ended, nor has any work. */
    static boolean hasTimeToRecover(Plan plan) {
        NavigableSet<Long> steps = plan.workAndFaultNanos().boxed().collect(Collectors.toCollection(TreeSet::new));
        return plan.calls().stream()
                .filter(Plan.Call::isFinal)
                .map(Plan.Call::nanos)
                .allMatch(nanos ->
                        steps.subSet(nanos - MIN_QUIET_NANOS, nanos).isEmpty() && plan.faultsAt(nanos).isEmpty());
    }

    private static Plan withFinalPhase(TestOptions part) {
        Plan plan = healed(part.plan());
        long nanos = plan.workAndFaultNanos().max().orElse(0) + Faults.RECOVERY_NANOS;
        List<String> withClients = part.settings().nodes().stream().limit(part.settings().concurrency()).toList();
        List<Plan.Call> calls = new ArrayList<>(plan.calls());
        for (Invocation operation : finalOperations(part)) {
            for (String node : withClients) {
                calls.add(new Plan.Call(nanos, node, 0, operation));
            }
            nanos += FINAL_PAUSE_NANOS;
        }
        return plan.withCalls(calls);
    }

    /** A run that a node broke may have ended during a fault. The node gets the time to break it again. */
    static Plan healed(Plan plan) {
        long nanos = plan.workAndFaultNanos().max().orElse(0) + Faults.RECOVERY_NANOS;
        Stream<Plan.FaultChange> ends =
                plan.faultsAt(nanos).stream().map(fault -> new Plan.FaultChange(nanos, fault, false, FaultTarget.ALL));
        return plan.withFaults(Stream.concat(plan.faults().stream(), ends).toList());
    }

    static List<Invocation> finalOperations(TestOptions scenario) {
        List<Invocation> work = scenario.plan().calls().stream().map(Plan.Call::invocation).toList();
        return work.isEmpty() || scenario.follows(Rule.OPTIONAL_FINAL_READS)
                ? List.of()
                : scenario.newWorkload()
                        .requests()
                        .finalPhase()
                        .map(phase -> phase.ofScenario().apply(work))
                        .orElse(List.of());
    }
}
