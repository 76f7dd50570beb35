package bench.search.shrink;

import module java.base;
import bench.history.Partition;
import bench.history.format.Edn;
import bench.net.nemesis.Fates.Mishap;
import bench.run.Plan;
import bench.run.TestOptions;
import bench.run.TestRun;
import bench.scenario.ScenarioValidator;
import bench.workload.Workload.Invocation;

/**
 * Makes a failing scenario smaller while it still fails: fewer steps, fewer nodes, less time. It leaves out groups of
 * steps, large groups first, down to single steps (Zeller's delta debugging). It stops when nothing more can be left
 * out, or when its time is up.
 *
 * <p>If a scenario says which answers to expect, these depend on its nodes, its requests, and their times. So all of
 * these stay, and only faults are left out.
 *
 * @param fails      runs a scenario (a test with a plan), and says whether it still fails for the same reason
 * @param isTimeOver says when to stop
 */
public record Shrinker(Predicate<TestOptions> fails, BooleanSupplier isTimeOver) {

    /** The pauses between two steps to try, shortest first. */
    private static final List<Duration> PAUSES = LongStream.of(1, 10, 100, 500, 1_000, 2_500, 5_000)
            .mapToObj(Duration::ofMillis).toList();

    /** A scenario with fewer operations is short enough, and these seeds find what happens once in twenty runs. */
    private static final int WORTH_OTHER_SEEDS = 10;
    private static final int OTHER_SEEDS = 50;

    private static final long MILLI = 1_000_000;

    /** A smaller scenario that fails, or the same one. */
    public TestOptions shrink(TestOptions failing) {
        if (failing.plan().hasOwnRequests()) {
            return fewerSteps(failing);
        }
        TestOptions smallest = failing;
        TestOptions before = null;
        while (!smallest.equals(before) && !isTimeOver.getAsBoolean()) {
            before = smallest;
            smallest = fewerSteps(smallest);
            smallest = fewerNodes(smallest);
            smallest = shorter(smallest);
            smallest = fewerParts(smallest);
            smallest = smallest.equals(before) ? luckier(smallest) : smallest;
        }
        return smallest;
    }

    private boolean stillFails(TestOptions smaller) {
        return !isTimeOver.getAsBoolean() && fails.test(smaller);
    }

    private TestOptions fewerSteps(TestOptions scenario) {
        List<Plan> units = units(scenario.plan());
        boolean hasFinal = scenario.plan().endsWithFinalRead(); // then one must stay
        for (int size = units.size(); size >= 1; size /= 2) {
            for (int from = 0; from < units.size() && !isTimeOver.getAsBoolean();) {
                List<Plan> rest = new ArrayList<>(units.subList(0, from));
                rest.addAll(units.subList(Math.min(units.size(), from + size), units.size()));
                Plan smaller = joined(rest);
                if ((!hasFinal || smaller.endsWithFinalRead()) && stillFails(scenario.withPlan(smaller))) {
                    units = rest;
                } else {
                    from += size;
                }
            }
        }
        return scenario.withPlan(joined(units));
    }

    /**
     * What can be left out of a plan by itself, each as a plan of its own: the fate of a message, a fault with its end,
     * or an operation. Messages come first, then faults, because runs without them are easier to understand.
     */
    static List<Plan> units(Plan plan) {
        List<Plan> units = new ArrayList<>();
        plan.mishaps().forEach(mishap -> units.add(new Plan(List.of(), List.of(), List.of(mishap), null)));
        Map<String, List<Plan.FaultChange>> begun = new LinkedHashMap<>();
        for (Plan.FaultChange change : plan.faults()) {
            if (change.begins()) {
                begun.computeIfAbsent(change.fault(), _ -> new ArrayList<>()).add(change);
            } else if (begun.containsKey(change.fault())) {
                begun.get(change.fault()).add(change);
                units.add(new Plan(List.of(), begun.remove(change.fault()), List.of(), null));
            }
        }
        begun.values().forEach(begins -> units.add(new Plan(List.of(), begins, List.of(), null)));
        (plan.hasOwnRequests() ? Stream.of(plan.calls()) : plan.calls().stream().map(List::of))
                .forEach(calls -> units.add(new Plan(calls, List.of(), List.of(), null)));
        return units;
    }

    static Plan joined(List<Plan> units) {
        return new Plan(units.stream().flatMap(unit -> unit.calls().stream()).toList(),
                units.stream().flatMap(unit -> unit.faults().stream())
                        .sorted(Comparator.comparingLong(Plan.FaultChange::nanos)).toList(),
                units.stream().flatMap(unit -> unit.mishaps().stream()).toList(), null);
    }

    private TestOptions fewerNodes(TestOptions scenario) {
        TestOptions smallest = scenario;
        for (String node : scenario.settings().nodes()) {
            smallest = smallest.settings().nodes().size() > 1 ? withoutNode(node, smallest) : smallest;
        }
        return smallest;
    }

    /** Leaves out a node with all its operations, or gives these to another node if nothing else helps. */
    private TestOptions withoutNode(String node, TestOptions scenario) {
        List<TestOptions> ways = new ArrayList<>(List.of(without(node, scenario)));
        scenario.settings().nodes().stream().filter(other -> !other.equals(node))
                .forEach(other -> ways.add(without(node, asking(other, node, scenario))));
        return ways.stream().filter(this::stillFails).findFirst().orElse(scenario);
    }

    /** The same, but one node gets the operations of another. */
    private static TestOptions asking(String node, String other, TestOptions scenario) {
        Plan plan = scenario.plan();
        return scenario.withPlan(plan.withCalls(plan.calls().stream().map(call -> call.node().equals(other)
                ? new Plan.Call(call.nanos(), node, call.worker(), call.invocation()) : call).toList()));
    }

    /** The same without a node, its operations and its faults. */
    static TestOptions without(String node, TestOptions scenario) {
        Plan plan = scenario.plan();
        List<String> nodes = scenario.settings().nodes().stream().filter(each -> !each.equals(node)).toList();
        return scenario.withNodes(nodes).withPlan(new Plan(
                plan.calls().stream().filter(call -> !call.node().equals(node)).toList(),
                plan.faults().stream().flatMap(change -> without(node, change)).toList(),
                plan.mishaps().stream()
                        .filter(mishap -> !mishap.src().equals(node) && !mishap.dest().equals(node)).toList(),
                null));
    }

    private static Stream<Plan.FaultChange> without(String node, Plan.FaultChange change) {
        return change.target() instanceof Partition cut ? Stream.of(new Plan.FaultChange(change.nanos(), change.fault(),
                change.begins(), cut.without(node)))
                : change.target().nodes().contains(node) ? Stream.empty() : Stream.of(change);
    }

    private TestOptions shorter(TestOptions scenario) {
        for (Duration pause : PAUSES) {
            TestOptions shorter = retimed(scenario, pause.toNanos());
            if (!shorter.equals(scenario) && stillFails(shorter)) {
                return shorter;
            }
        }
        return scenario;
    }

    /** The same steps at whole milliseconds, with no pause longer than this. */
    private static TestOptions retimed(TestOptions scenario, long longestPauseNanos) {
        Plan plan = scenario.plan();
        Set<Long> finals = finalRounds(plan);
        TreeSet<Long> times = new TreeSet<>();
        plan.calls().forEach(call -> times.add(call.nanos()));
        plan.faults().forEach(change -> times.add(change.nanos()));
        plan.mishaps().forEach(mishap -> {
            if (mishap instanceof Mishap.Delay delay) {
                times.add(delay.untilNanos());
            }
        });
        Set<Long> reads = plan.calls().stream().filter(Plan.Call::isFinal).map(Plan.Call::nanos)
                .collect(Collectors.toSet());
        Map<Long, Long> moved = new HashMap<>();
        long last = 0;
        long lastMoved = 0;
        for (long time : times) {
            long longest = Math.max(finals.contains(time) ? TestRun.RECOVERY_NANOS : 0, longestPauseNanos);
            boolean endsRound = reads.contains(last) && !reads.contains(time); // nothing may disturb a slow final read
            lastMoved += endsRound ? TestRun.RECOVERY_NANOS
                    : Math.ceilDiv(Math.min(time - last, longest), MILLI) * MILLI;
            last = time;
            moved.put(time, lastMoved);
        }
        return scenario.withPlan(new Plan(
                plan.calls().stream().map(call -> new Plan.Call(moved.get(call.nanos()), call.node(), call.worker(),
                        call.invocation())).toList(),
                plan.faults().stream().map(change -> new Plan.FaultChange(moved.get(change.nanos()), change.fault(),
                        change.begins(), change.target())).toList(),
                plan.mishaps().stream().map(mishap -> mishap instanceof Mishap.Delay delay ? new Mishap.Delay(
                        delay.src(), delay.dest(), delay.number(), moved.get(delay.untilNanos())) : mishap).toList(),
                null));
    }

    /** When final operations begin, before which the network must have been quiet for a while. */
    private static Set<Long> finalRounds(Plan plan) {
        Set<Long> begins = new HashSet<>();
        boolean isBefore = true;
        for (Plan.Call call : plan.calls()) {
            if (isBefore && call.isFinal()) {
                begins.add(call.nanos());
            }
            isBefore = !call.isFinal();
        }
        return begins;
    }

    /** Leaves out unneeded parts of operations that have several, such as the steps of a transaction. */
    private TestOptions fewerParts(TestOptions scenario) {
        TestOptions simplest = scenario;
        for (int i = 0; i < scenario.plan().calls().size() && !isTimeOver.getAsBoolean(); i++) {
            int part = 0;
            while (parts(simplest, i).size() > Math.max(1, part)) {
                TestOptions without = withoutPart(simplest, i, part);
                if (stillFails(without)) {
                    simplest = without;
                } else {
                    part++;
                }
            }
        }
        return simplest;
    }

    /** The parts of an operation's value, such as the steps of a transaction; none if it is one value. */
    private static List<?> parts(TestOptions scenario, int call) {
        Invocation invocation = scenario.plan().calls().get(call).invocation();
        boolean canBeLess = scenario.newWorkload().operations().stream()
                .filter(example -> example.startsWith(invocation.f() + " ["))
                .anyMatch(example -> ScenarioValidator.hasAnyLength((List<?>) Edn.read(example.split(" ", 2)[1])));
        return canBeLess && invocation.value() instanceof List<?> parts ? parts : List.of();
    }

    private static TestOptions withoutPart(TestOptions scenario, int index, int part) {
        List<Plan.Call> calls = new ArrayList<>(scenario.plan().calls());
        Plan.Call call = calls.get(index);
        List<?> rest = new ArrayList<>(parts(scenario, index));
        rest.remove(part);
        calls.set(index, new Plan.Call(call.nanos(), call.node(), call.worker(),
                new Invocation(call.invocation().f(), rest, call.invocation().flags())));
        return scenario.withPlan(scenario.plan().withCalls(calls));
    }

    /** Tries fewer operations on other seeds: a bug that needs a coincidence may find it there. */
    private TestOptions luckier(TestOptions scenario) {
        if (scenario.plan().calls().size() < WORTH_OTHER_SEEDS) {
            return scenario;
        }
        List<Plan.Call> calls = scenario.plan().calls();
        int most = calls.size() * 3 / 4;
        TestOptions smaller = scenario.withPlan(scenario.plan().withCalls(Stream.concat(calls.stream().limit(most),
                calls.stream().skip(most).filter(Plan.Call::isFinal)).toList()));
        for (long seed = 1; seed <= OTHER_SEEDS && !isTimeOver.getAsBoolean(); seed++) {
            if (fails.test(smaller.withSeed(seed))) {
                return smaller.withSeed(seed);
            }
        }
        return scenario;
    }
}
