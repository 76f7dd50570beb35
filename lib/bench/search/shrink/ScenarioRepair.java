package bench.search.shrink;

import module java.base;
import bench.history.FaultType;
import bench.history.Partition;
import bench.net.nemesis.Faults;
import bench.net.nemesis.MessageFault;
import bench.run.Plan;
import bench.run.TestOptions;
import bench.workload.generator.FinalPhase;
import bench.workload.generator.Invocation;

/**
 * Turns a part of a run into a fair test.
 *
 * <p>Nodes and checkers rely on what every whole run has: nodes are numbered without gaps, and faults end. After a
 * quiet time in which the nodes recover, a <i>final phase</i> reads what they have kept. Shrinking can remove any of
 * that, so this class restores it.
 *
 * <p>A quiet run, which has no faults, repeats a request after a stale read or a refusal. Its scenario is fair only
 * with these retries, so a user who shortens it by hand must keep them.
 */
public final class ScenarioRepair {

    /**
     * The shortest quiet time before a final read that counts as fair. It is a little less than the usual time to
     * recover, because shrinking also shortens the wait for the last late messages.
     */
    private static final long MIN_QUIET_NANOS = Faults.RECOVERY_NANOS * 9 / 10;

    /** The pause of 200 ms between the final operations of one client, as between the final polls of a whole run. */
    private static final long FINAL_PAUSE_NANOS = 200_000_000;

    private ScenarioRepair() {}

    /**
     * Whether a scenario is fair as it stands, so that a repair would change nothing.
     *
     * @param cluster the nodes of the run from which the scenario was made
     */
    public static boolean isFair(TestOptions scenario, List<String> cluster) {
        return cluster.containsAll(scenario.settings().nodes())
                && hasTimeToRecover(scenario.plan())
                && complete(shrinkablePart(scenario), cluster).equals(scenario);
    }

    /**
     * Returns a shrunk scenario with all nodes of its original run. The restored nodes hear nothing from the others
     * during a partition, so they cannot hide a bug by carrying a message around it.
     */
    public static TestOptions withAllNodes(TestOptions scenario, List<String> cluster) {
        List<Plan.FaultChange> faults = new ArrayList<>();
        for (Plan.FaultChange change : scenario.plan().faults()) {
            if (change.target() instanceof Partition partition) {
                Partition extended = isolatingRestoredNodes(partition, scenario.settings().nodes(), cluster);
                faults.add(change.on(extended));
            } else {
                faults.add(change);
            }
        }
        return scenario.withNodes(cluster).withPlan(scenario.plan().withFaults(faults));
    }

    /** Extends a partition, so that the cluster's other nodes drop all messages from the nodes that shrinking kept. */
    private static Partition isolatingRestoredNodes(Partition partition, List<String> keptNodes, List<String> cluster) {
        Map<String, Set<String>> drops = new LinkedHashMap<>(partition.drops());
        for (String node : cluster) {
            if (!keptNodes.contains(node)) {
                drops.put(node, Set.copyOf(keptNodes));
            }
        }
        return new Partition(partition.shape(), drops);
    }

    /**
     * Returns the scenario with only those steps that a shrinker may choose from.
     *
     * <p>A plain final read depends on nothing else, so it stays, and is flagged as final. Other final operations, such
     * as Kafka's assign and poll, depend on each other and on the work before them. They are removed here, and
     * {@link #complete} makes them again.
     */
    static TestOptions shrinkablePart(TestOptions scenario) {
        if (!scenario.rules().needsFinalReads()) {
            return scenario;
        }
        List<Plan.Call> calls = scenario.plan().calls();
        int tailStart = indexAfterLastQuietTime(calls);
        List<Plan.Call> tail = calls.subList(tailStart, calls.size());

        List<Invocation> finalOperations = finalOperations(scenario);
        Set<String> finalTypes = finalOperations.stream().map(Invocation::f).collect(Collectors.toSet());
        boolean isTailFinalPhase = tail.stream().allMatch(call -> finalTypes.contains(call.invocation().f()));
        if (!isTailFinalPhase) {
            return scenario;
        }

        List<Plan.Call> kept = new ArrayList<>(calls.subList(0, tailStart));
        if (finalOperations.contains(Invocation.FINAL_READ)) {
            for (Plan.Call read : tail) {
                kept.add(new Plan.Call(read.nanos(), read.node(), read.worker(), Invocation.FINAL_READ));
            }
        }
        return scenario.withPlan(scenario.plan().withCalls(kept));
    }

    /** Returns the index of the last call that follows a quiet time, or the number of calls if none does. */
    private static int indexAfterLastQuietTime(List<Plan.Call> calls) {
        for (int i = calls.size() - 1; i >= 1; i--) {
            if (calls.get(i).nanos() - calls.get(i - 1).nanos() >= MIN_QUIET_NANOS) {
                return i;
            }
        }
        return calls.size();
    }

    /**
     * Completes a part of a run: adds a final phase if there is none, removes the message faults that would disturb the
     * recovery, and renames the nodes to the first names of the cluster. For example, n0 and n3 become n0 and n1.
     */
    static TestOptions complete(TestOptions part, List<String> cluster) {
        Plan withFinalPhase = part.plan().endsWithFinalRead() ? part.plan() : withFinalPhase(part);
        Plan plan = withFinalPhase.withCausalFaults(messageFaultsBeforeRecovery(part.plan()));

        List<String> oldNames = part.settings().nodes();
        List<String> newNames = cluster.subList(0, oldNames.size());
        UnaryOperator<String> newName = name -> oldNames.contains(name) ? newNames.get(oldNames.indexOf(name)) : name;
        return part.withNodes(newNames).withPlan(plan.renamed(newName));
    }

    /** Returns a plan's message faults, except for those in the quiet time before a final read, or after the last. */
    static List<MessageFault> messageFaultsBeforeRecovery(Plan plan) {
        NavigableSet<Long> finalReadTimes = finalReadTimes(plan);
        if (finalReadTimes.isEmpty()) {
            finalReadTimes.add(recoveredNanos(plan));
        }

        List<MessageFault> kept = new ArrayList<>();
        for (MessageFault fault : plan.causalFaults()) {
            Long nextReadNanos = finalReadTimes.ceiling(fault.nanos());
            if (nextReadNanos != null && nextReadNanos - fault.nanos() >= MIN_QUIET_NANOS) {
                kept.add(fault);
            }
        }
        return kept;
    }

    /** Whether it is quiet before each final read: no fault is active or has just ended, and no work has just begun. */
    static boolean hasTimeToRecover(Plan plan) {
        NavigableSet<Long> stepTimes = workAndFaultTimes(plan);
        for (long readNanos : finalReadTimes(plan)) {
            boolean hasRecentStep = !stepTimes.subSet(readNanos - MIN_QUIET_NANOS, readNanos).isEmpty();
            if (hasRecentStep || !plan.faultsAt(readNanos).isEmpty()) {
                return false;
            }
        }
        return true;
    }

    private static NavigableSet<Long> finalReadTimes(Plan plan) {
        return plan.calls().stream()
                .filter(Plan.Call::isFinal)
                .map(Plan.Call::nanos)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** Returns the plan with all faults ended, followed by the workload's final operations on each node. */
    private static Plan withFinalPhase(TestOptions part) {
        Plan plan = withFaultsEnded(part.plan());
        List<String> nodesWithClients = part.settings().nodes().stream().limit(part.settings().concurrency()).toList();

        List<Plan.Call> calls = new ArrayList<>(plan.calls());
        long nanos = recoveredNanos(plan);
        for (Invocation operation : finalOperations(part)) {
            for (String node : nodesWithClients) {
                calls.add(new Plan.Call(nanos, node, /* worker= */ 0, operation));
            }
            nanos += FINAL_PAUSE_NANOS;
        }
        return plan.withCalls(calls);
    }

    /**
     * Adds an end to each fault that lacks one. A fault has no end if a node, for example by crashing, ended the run
     * during it. The fault goes on for a while after the last step, so that the node has time to do that again.
     */
    static Plan withFaultsEnded(Plan plan) {
        long endNanos = recoveredNanos(plan);
        List<Plan.FaultChange> changes = new ArrayList<>(plan.faults());
        for (FaultType active : plan.faultsAt(endNanos)) {
            changes.add(Plan.FaultChange.end(endNanos, active));
        }
        return plan.withFaults(changes);
    }

    /** Returns when the usual time to recover has passed since the last work and the last change of a fault. */
    private static long recoveredNanos(Plan plan) {
        NavigableSet<Long> stepTimes = workAndFaultTimes(plan);
        return (stepTimes.isEmpty() ? 0 : stepTimes.last()) + Faults.RECOVERY_NANOS;
    }

    /** Returns when faults begin or end, and when the operations begin that are not final. */
    private static NavigableSet<Long> workAndFaultTimes(Plan plan) {
        NavigableSet<Long> times = new TreeSet<>();
        plan.calls().stream().filter(call -> !call.isFinal()).forEach(call -> times.add(call.nanos()));
        plan.faults().forEach(change -> times.add(change.nanos()));
        return times;
    }

    /** Returns the operations that each node gets in a scenario's final phase. Empty if it needs no final phase. */
    static List<Invocation> finalOperations(TestOptions scenario) {
        List<Invocation> work = scenario.plan().calls().stream().map(Plan.Call::invocation).toList();
        if (work.isEmpty() || !scenario.rules().needsFinalReads()) {
            return List.of();
        }
        Optional<FinalPhase> finalPhase = scenario.newWorkload().requests().finalPhase();
        return finalPhase.map(phase -> phase.finalOperationsForScenario().apply(work)).orElse(List.of());
    }
}
