package bench.search.shrink;

import module java.base;
import bench.check.KeyAccess;
import bench.check.RequestExpectation;
import bench.history.FaultType;
import bench.history.Op;
import bench.history.Partition;
import bench.history.format.Edn;
import bench.net.nemesis.Faults;
import bench.net.nemesis.Fingerprint;
import bench.net.nemesis.MessageFault;
import bench.run.Plan;
import bench.run.TestOption;
import bench.run.TestOptions;
import bench.run.simulation.StartTimes;
import bench.scenario.ScenarioValidator;
import bench.workload.Workload;
import bench.workload.generator.Invocation;

/** The ways to make a scenario smaller. None of them runs it. */
final class Reductions {
    private static final long MILLI = 1_000_000;

    /** A quarter of it has several parts. */
    private static final int LONG_LIST = 8;

    private Reductions() {}

    /** Keeps the calls with these indices in the order of time, and the mishaps of their messages. */
    static TestOptions withCalls(TestOptions scenario, IntPredicate isKept) {
        Plan plan = scenario.plan();
        Comparator<Integer> byTime = Comparator.comparingLong(index -> plan.calls().get(index).nanos());
        List<Plan.Call> calls = new ArrayList<>();
        Map<Integer, Integer> newIndices = new HashMap<>();
        IntStream.range(0, plan.calls().size())
                .filter(isKept)
                .boxed()
                .sorted(byTime)
                .forEach(index -> {
                    newIndices.put(index, calls.size());
                    calls.add(plan.calls().get(index));
                });
        List<MessageFault> messageFaults = new ArrayList<>();
        for (MessageFault messageFault : plan.causalMishaps()) {
            if (!(messageFault.message().cause() instanceof Fingerprint.Operation(int call))) {
                messageFaults.add(messageFault);
            } else if (newIndices.containsKey(call)) {
                messageFaults.add(
                        messageFault.with(
                                messageFault.message().with(new Fingerprint.Operation(newIndices.get(call)))));
            }
        }
        return scenario.withPlan(plan.withCalls(calls).withCausalMishaps(messageFaults));
    }

    /** Each fault of a plan: its beginning, any further targets, and its end if it has one. */
    static List<List<Plan.FaultChange>> faults(Plan plan) {
        List<List<Plan.FaultChange>> faults = new ArrayList<>();
        Map<FaultType, List<Plan.FaultChange>> active = new HashMap<>();
        for (Plan.FaultChange change : plan.faults()) {
            if (change.begins() && active.putIfAbsent(change.fault(), new ArrayList<>()) == null) {
                faults.add(active.get(change.fault()));
            }
            if (active.containsKey(change.fault())) {
                (change.begins() ? active.get(change.fault()) : active.remove(change.fault())).add(change);
            }
        }
        return faults;
    }

    static TestOptions withFaults(TestOptions scenario, List<List<Plan.FaultChange>> faults) {
        Set<Plan.FaultChange> kept = faults.stream().flatMap(List::stream).collect(Collectors.toSet());
        Plan plan = scenario.plan();
        return scenario.withPlan(plan.withFaults(plan.faults().stream().filter(kept::contains).toList()));
    }

    static TestOptions withMishaps(TestOptions scenario, List<MessageFault> messageFaults) {
        return scenario.withPlan(scenario.plan().withCausalMishaps(messageFaults));
    }

    static TestOptions withoutFaults(TestOptions scenario, List<List<Plan.FaultChange>> dropped) {
        return withFaults(scenario, without(faults(scenario.plan()), dropped));
    }

    /** Leaves out beginnings of faults, and each end that then has none. */
    static TestOptions withoutChanges(TestOptions scenario, List<Plan.FaultChange> dropped) {
        return withFaults(scenario, faults(scenario.plan().withFaults(without(scenario.plan().faults(), dropped))));
    }

    static TestOptions withoutMishaps(TestOptions scenario, List<MessageFault> dropped) {
        return withMishaps(scenario, without(scenario.plan().causalMishaps(), dropped));
    }

    /** Keeps the faults that are active at some time in this span, and the mishaps of the messages sent in it. */
    static TestOptions during(TestOptions scenario, long beginNanos, long endNanos) {
        TestOptions fewer =
                withFaults(
                        scenario,
                        faults(scenario.plan()).stream()
                                .filter(fault ->
                                        fault.getFirst().nanos() <= endNanos
                                                && (fault.getLast().begins() || fault.getLast().nanos() > beginNanos))
                                .toList());
        return withMishaps(
                fewer,
                scenario.plan().causalMishaps().stream()
                        .filter(messageFault -> {
                            long sentNanos = messageFault.nanos() - messageFault.transitNanos();
                            return beginNanos <= sentNanos && sentNanos <= endNanos;
                        })
                        .toList());
    }

    private static <T> List<T> without(List<T> all, List<T> dropped) {
        return all.stream().filter(Predicate.not(new HashSet<>(dropped)::contains)).toList();
    }

    /** Lets each operation begin when it reached its node, and each message arrive when it did. Final reads stay. */
    static TestOptions keepingTo(DeliveryTimes deliveryTimes, TestOptions scenario) {
        return keepingTo(deliveryTimes, scenario, _ -> true);
    }

    /** @param isKept which calls stay, by the indices that they have before their order changes */
    static TestOptions keepingTo(DeliveryTimes deliveryTimes, TestOptions scenario, IntPredicate isKept) {
        List<Plan.Call> calls = new ArrayList<>(scenario.plan().calls());
        for (int i = 0; i < calls.size(); i++) {
            Plan.Call call = calls.get(i);
            long nanos = call.isFinal() ? call.nanos() : deliveryTimes.callNanos().getOrDefault(i, call.nanos());
            calls.set(i, new Plan.Call(nanos, call.node(), call.worker(), call.invocation()));
        }
        return withCalls(
                scenario.withPlan(scenario.plan().withCalls(calls).withCausalMishaps(deliveryTimes.messageFaults())),
                isKept);
    }

    /** The nodes that have operations, in the order of the nodes. */
    static List<String> askedNodes(TestOptions scenario) {
        Set<String> asked = scenario.plan().calls().stream().map(Plan.Call::node).collect(Collectors.toSet());
        return scenario.settings().nodes().stream().filter(asked::contains).toList();
    }

    /** Leaves out a node that has no operations, with its faults and the mishaps of its messages. */
    static TestOptions withoutNode(TestOptions scenario, String node) {
        Plan plan = scenario.plan();
        List<String> nodes = scenario.settings().nodes().stream().filter(each -> !each.equals(node)).toList();
        return scenario.withNodes(nodes)
                .withPlan(
                        plan.withFaults(plan.faults().stream().flatMap(change -> withoutNode(change, node)).toList())
                                .withCausalMishaps(
                                        plan.causalMishaps().stream()
                                                .filter(messageFault ->
                                                        !messageFault.message().src().equals(node)
                                                                && !messageFault.message().dest().equals(node))
                                                .toList()));
    }

    private static Stream<Plan.FaultChange> withoutNode(Plan.FaultChange change, String node) {
        if (change.target() instanceof Partition partition) {
            return Stream.of(
                    new Plan.FaultChange(change.nanos(), change.fault(), change.begins(), partition.without(node)));
        }
        return change.target().nodes().contains(node) ? Stream.empty() : Stream.of(change);
    }

    /** Gives the operations of a node, and the mishaps of its messages, to another one. */
    static TestOptions moved(TestOptions scenario, String node, String heir) {
        Plan plan = scenario.plan();
        List<Plan.Call> calls =
                plan.calls().stream()
                        .map(call ->
                                !call.node().equals(node)
                                        ? call
                                        : new Plan.Call(call.nanos(), heir, call.worker(), call.invocation()))
                        .toList();
        List<MessageFault> messageFaults =
                plan.causalMishaps().stream()
                        .map(messageFault ->
                                messageFault.with(
                                        messageFault.message().renamed(name -> name.equals(node) ? heir : name)))
                        .toList();
        return scenario.withPlan(plan.withCalls(calls).withCausalMishaps(messageFaults));
    }

    /** Gives the operations of each node to its first few clients, and leaves out the added ones that remain idle. */
    static TestOptions withClients(TestOptions scenario, int count) {
        Map<String, SortedSet<Integer>> workers = new HashMap<>();
        scenario.plan()
                .calls()
                .forEach(call -> workers.computeIfAbsent(call.node(), _ -> new TreeSet<>()).add(call.worker()));
        List<Plan.Call> calls =
                scenario.plan().calls().stream()
                        .map(call ->
                                new Plan.Call(
                                        call.nanos(),
                                        call.node(),
                                        workers.get(call.node()).headSet(call.worker()).size() % count,
                                        call.invocation()))
                        .toList();
        int own = scenario.settings().ownClients() / scenario.settings().nodes().size();
        return scenario.withPlan(scenario.plan().withCalls(calls))
                .with(TestOption.ADDED_CLIENTS, Math.clamp(count - own, 0, scenario.get(TestOption.ADDED_CLIENTS)));
    }

    static List<Object> writtenKeys(Workload workload, Plan.Call call) {
        return writes(workload, call).map(KeyAccess::key).toList();
    }

    static Stream<KeyAccess> writes(Workload workload, Plan.Call call) {
        Op op = new Op(0, 0, Op.Type.INVOKE, 0, call.invocation().f(), call.invocation().value(), null, List.of());
        return workload.accesses(op).stream().filter(KeyAccess::isWrite);
    }

    /** Lets a node take the last final read. The scenario stays as it is if it has no such read, or no such node. */
    static TestOptions withFinalReadAt(TestOptions scenario, String node) {
        List<Plan.Call> calls = new ArrayList<>(scenario.plan().calls());
        if (scenario.plan().endsWithFinalRead() && scenario.settings().nodes().contains(node)) {
            Plan.Call read = calls.removeLast();
            calls.add(new Plan.Call(read.nanos(), node, read.worker(), read.invocation()));
        }
        return scenario.withPlan(scenario.plan().withCalls(calls));
    }

    /** Each way to leave out one part of equal calls, such as a step of a transaction, or a key of a poll. */
    static List<TestOptions> withoutAPart(TestOptions scenario, Set<Integer> indices) {
        Invocation whole = scenario.plan().calls().get(Collections.min(indices)).invocation();
        return shorterValues(scenario, whole)
                .map(value -> {
                    List<Plan.Call> calls = new ArrayList<>(scenario.plan().calls());
                    indices.forEach(index ->
                            calls.set(
                                    index,
                                    new Plan.Call(
                                            calls.get(index).nanos(),
                                            calls.get(index).node(),
                                            calls.get(index).worker(),
                                            new Invocation(whole.f(), value, whole.flags()))));
                    return scenario.withPlan(scenario.plan().withCalls(calls));
                })
                .toList();
    }

    private static Stream<?> shorterValues(TestOptions scenario, Invocation invocation) {
        if (scenario.isQuietRun() && RequestExpectation.of(invocation.value()).body() instanceof Map<?, ?> body) {
            return body.keySet().stream()
                    .flatMap(field ->
                            withoutOne(body.get(field))
                                    .map(rest -> {
                                        Map<Object, Object> shorter = new LinkedHashMap<>(body);
                                        shorter.put(field, rest);
                                        return new RequestExpectation(shorter, List.of(), false).value();
                                    }));
        }
        boolean canBeShorter =
                Edn.read(scenario.newWorkload().operation(invocation.f()).example()) instanceof List<?> example
                        && ScenarioValidator.hasAnyLength(example);
        return canBeShorter
                ? Stream.concat(withoutAQuarter(invocation.value()), withoutOne(invocation.value()))
                : Stream.empty();
    }

    /** A long list without each quarter of its parts in turn. */
    private static Stream<?> withoutAQuarter(Object value) {
        if (!(value instanceof List<?> list) || list.size() < LONG_LIST) {
            return Stream.empty();
        }
        return IntStream.range(0, 4)
                .mapToObj(quarter -> {
                    List<?> rest = new ArrayList<>(list);
                    rest.subList(quarter * list.size() / 4, (quarter + 1) * list.size() / 4).clear();
                    return rest;
                });
    }

    /** A list or a map without each of its parts in turn, if it has several. */
    private static Stream<?> withoutOne(Object value) {
        return switch (value) {
            case List<?> list when list.size() > 1 ->
                    IntStream.range(0, list.size())
                            .mapToObj(index -> {
                                List<?> rest = new ArrayList<>(list);
                                rest.remove(index);
                                return rest;
                            });
            case Map<?, ?> map when map.size() > 1 ->
                    map.keySet().stream()
                            .map(key -> {
                                Map<?, ?> rest = new LinkedHashMap<>(map);
                                rest.remove(key);
                                return rest;
                            });
            case null, default -> Stream.empty();
        };
    }

    /** The same steps at whole milliseconds, with other pauses between them, except around final reads. */
    static TestOptions retimed(TestOptions scenario, LongUnaryOperator newPause) {
        Plan plan = scenario.plan();
        SortedSet<Long> times = new TreeSet<>();
        plan.retimed(nanos -> {
            times.add(nanos);
            return nanos;
        });
        Set<Long> reads =
                plan.calls().stream().filter(Plan.Call::isFinal).map(Plan.Call::nanos).collect(Collectors.toSet());
        Map<Long, Long> moved = new HashMap<>();
        long last = StartTimes.lastNanos(scenario);
        long lastMoved = last;
        for (long time : times.tailSet(last)) {
            boolean bordersOnReads = reads.contains(last) != reads.contains(time);
            lastMoved +=
                    bordersOnReads
                            ? Faults.RECOVERY_NANOS
                            : Math.ceilDiv(newPause.applyAsLong(time - last), MILLI) * MILLI;
            last = time;
            moved.put(time, lastMoved);
        }
        return scenario.withPlan(plan.retimed(time -> moved.getOrDefault(time, time)));
    }
}
