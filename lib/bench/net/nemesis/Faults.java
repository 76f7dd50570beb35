package bench.net.nemesis;

import module java.base;
import bench.history.ClockStep;
import bench.history.Event;
import bench.history.FaultTarget;
import bench.history.FaultType;
import bench.history.FaultType.Property;
import bench.history.KillPoint;
import bench.history.Partition;
import bench.history.Skew;
import bench.net.Cluster;
import bench.net.EventLoop;
import bench.net.Network;

/**
 * The nemesis of a run: it draws what each {@link FaultType} hits, and begins and ends the fault.
 *
 * <p>Here a kill hits one node, whose messages are lost, and all messages to a paused node wait. Upstream's main branch
 * differs, to judge by its source: it also kills a minority, a majority or all nodes, and keeps up to 10 messages for a
 * killed or paused node.
 */
public final class Faults {

    /** The quiet period between the last fault and the final operations. */
    public static final long RECOVERY_NANOS = TimeUnit.SECONDS.toNanos(10);

    private static final double LOSS = 0.3;
    private static final double DUPLICATES = 0.3;
    private static final int REORDER_MILLIS = 200;
    private static final int SLOWER = 10;

    /** More than any time-out of a script, so every timer is due at once. */
    private static final int MAX_LEAP_MILLIS = 60_000;

    /** A leap second. A node that waits until its clock has caught up still answers before its client gives up. */
    private static final int MAX_BACK_MILLIS = 1_000;

    /**
     * A thousand times the error of a quartz clock. Time-outs that must be shorter than those of clients (5 s) have to
     * leave a margin anyway, and a tenth is within it.
     */
    private static final int MAX_ERROR_PERCENT = 10;
    private static final int EXACT_PERCENT = 100;
    private static final long NANOS_PER_MILLI = 1_000_000;

    private final EventLoop loop;
    private final RandomGenerator random;
    private final Consumer<Event.Fault> log;
    private final Map<FaultType, Injector> injectors = new EnumMap<>(FaultType.class);
    /** The faults that have begun and not ended, each with all that it has hit since. */
    private final Map<FaultType, Set<FaultTarget>> active = new EnumMap<>(FaultType.class);
    private long restNanos;
    private boolean isChaotic;

    /** Draws what to hit; begins and ends that. */
    private record Injector(Supplier<FaultTarget> draw, Consumer<FaultTarget> begin, Consumer<FaultTarget> end) {

        static Injector ofNetwork(Runnable begin, Runnable end) {
            return new Injector(() -> FaultTarget.ALL, _ -> begin.run(), _ -> end.run());
        }
    }

    /**
     * @param cutsSomething false for partitions like Maelstrom's, of which some cut nothing
     * @param log           takes each beginning and each end
     */
    public Faults(EventLoop loop, List<String> nodes, Network network, Fates fates, Cluster cluster,
                  WallClocks wallClocks, Consumer<String> restart, RandomGenerator random, boolean cutsSomething,
                  Consumer<Event.Fault> log) {
        this.loop = loop;
        this.random = random;
        this.log = log;
        Supplier<FaultTarget> anyNode = () -> FaultTarget.of(nodes.get(random.nextInt(nodes.size())));
        FaultType.OF_NEMESIS.forEach(fault -> injectors.put(fault, switch (fault) {
            case PARTITION -> new Injector(() -> Shape.draw(nodes, random, cutsSomething),
                    cut -> network.cut((Partition) cut), _ -> network.heal());
            case KILL -> new Injector(anyNode, onNodes(cluster::kill), onNodes(restart));
            case PAUSE -> new Injector(anyNode, onNodes(cluster::pause), onNodes(cluster::resume));
            case LOSS -> Injector.ofNetwork(() -> fates.lose(LOSS), () -> fates.lose(0));
            case DUPLICATE -> Injector.ofNetwork(() -> fates.duplicate(DUPLICATES), () -> fates.duplicate(0));
            case REORDER -> Injector.ofNetwork(() -> fates.jitter(REORDER_MILLIS), () -> fates.jitter(0));
            case SLOW -> Injector.ofNetwork(() -> fates.slowDown(SLOWER), () -> fates.slowDown(1));
            case CLOCK -> new Injector(() -> drawSkew(nodes, random), target -> {
                Skew skew = (Skew) target;
                cluster.skew(skew.node(), skew.leapMillis() * NANOS_PER_MILLI, skew.percent());
            }, onNodes(node -> cluster.skew(node, 0, EXACT_PERCENT)));
            case CLOCK_BACK -> new Injector(() -> drawClockStep(nodes, random), target -> {
                ClockStep step = (ClockStep) target;
                wallClocks.setLag(step.node(), step.backMillis() * NANOS_PER_MILLI);
            }, onNodes(node -> wallClocks.setLag(node, 0)));
            case HOLD, DROP -> throw new AssertionError("the test kit injects " + fault + " by itself");
        }));
    }

    /** What a fault does, for {@code maelstrom help faults}. */
    public static String describe(FaultType fault) {
        return switch (fault) {
            case PARTITION -> "Drops the messages between two groups. One group is a single node, fewer than a third "
                    + "of the nodes (perhaps none), or half of them. Or each node hears a different majority.";
            case KILL -> "Kills one node, and starts it again when the fault ends. It loses its memory and the "
                    + "messages sent to it meanwhile, but keeps its disk.";
            case PAUSE -> "Stops one node. Its messages wait, and time passes.";
            case LOSS -> "Drops each message with a probability of %.0f %%.".formatted(100 * LOSS);
            case DUPLICATE -> "Delivers each message twice with a probability of %.0f %%.".formatted(100 * DUPLICATES);
            case REORDER -> "Delays each message by up to %d ms, so others may overtake it.".formatted(REORDER_MILLIS);
            case SLOW -> "Multiplies --latency by %d, so it does nothing without that option.".formatted(SLOWER);
            case CLOCK -> "Lets one node's clock leap up to %d s ahead, and then run up to %d %% fast or slow."
                    .formatted(MAX_LEAP_MILLIS / 1000, MAX_ERROR_PERCENT) + " It never goes back.";
            case CLOCK_BACK -> "Sets one node's wall clock back by up to %d ms.".formatted(MAX_BACK_MILLIS)
                    + " It is right again when the fault ends. Timers and the monotonic clock do not change.";
            case HOLD, DROP -> throw new IllegalArgumentException("only the test kit injects " + fault);
        };
    }

    private static Consumer<FaultTarget> onNodes(Consumer<String> action) {
        return target -> target.nodes().forEach(action);
    }

    /** From now on, each partition that is drawn separates this node from all others. */
    public void aimPartitionsAt(String node, List<String> nodes) {
        injectors.compute(FaultType.PARTITION,
                (_, drawn) -> new Injector(() -> Partition.isolating(node, nodes), drawn.begin, drawn.end));
    }

    private FaultTarget draw(FaultType fault) {
        return injectors.get(fault).draw().get();
    }

    boolean isActive(FaultType fault) {
        return active.containsKey(fault);
    }

    /** Returns the active partition, of which there must be at most one. */
    public Partition partition() {
        return active.getOrDefault(FaultType.PARTITION, Set.of()).stream().map(Partition.class::cast).findFirst()
                .orElse(Partition.NONE);
    }

    /** Whether a fault has killed this node, and has not ended. */
    boolean isDown(String node) {
        return active.keySet().stream().filter(fault -> fault.has(Property.LOSES_MEMORY))
                .anyMatch(fault -> active.get(fault).contains(FaultTarget.of(node)));
    }

    public void begin(FaultType fault, FaultTarget target) {
        active.computeIfAbsent(fault, _ -> new LinkedHashSet<>())
                .add(target instanceof KillPoint point ? FaultTarget.of(point.node()) : target);
        injectors.get(fault).begin().accept(target);
        log.accept(Event.Fault.beginOf(fault, target));
    }

    public void end(FaultType fault) {
        if (active.containsKey(fault)) {
            active.remove(fault).forEach(injectors.get(fault).end());
            log.accept(Event.Fault.endOf(fault));
        }
    }

    /**
     * Lets each of these faults alternate between on and off, like Maelstrom's partitions: it begins at once, and the
     * wait between two changes is uniform between 0 and twice the interval. Nothing changes after the limit.
     *
     * @param isChaotic whether a fault mostly moves or spreads when it changes, and only sometimes ends
     */
    public void alternate(Collection<FaultType> faults, long intervalNanos, long limitNanos, boolean isChaotic) {
        this.isChaotic = isChaotic;
        restNanos = loop.now() + limitNanos;
        faults.forEach(fault -> alternate(fault, intervalNanos));
    }

    private void alternate(FaultType fault, long intervalNanos) {
        if (loop.now() < restNanos) {
            if (!active.containsKey(fault)) {
                begin(fault, draw(fault));
            } else if (isChaotic) {
                change(fault);
            } else {
                end(fault);
            }
            loop.after(random.nextLong(2 * intervalNanos), () -> alternate(fault, intervalNanos));
        }
    }

    /** Of four changes, one ends a fault, one adds a target, and two move it to another target without a pause. */
    private void change(FaultType fault) {
        FaultTarget target = draw(fault);
        int choice = random.nextInt(4);
        boolean spreads = choice == 1 && target instanceof FaultTarget.Nodes && !active.get(fault).contains(target);
        if (!spreads) {
            end(fault);
        }
        if (choice != 0) {
            begin(fault, target);
        }
    }

    /** One of Maelstrom's partitions, which may separate no nodes. */
    public static Partition drawPartition(List<String> nodes, RandomGenerator random) {
        return Shape.draw(nodes, random, false);
    }

    /** Ends these faults, and from now on none begins by itself. */
    public void stop(Collection<FaultType> faults) {
        restNanos = loop.now();
        faults.forEach(this::end);
    }

    private static Skew drawSkew(List<String> nodes, RandomGenerator random) {
        return new Skew(nodes.get(random.nextInt(nodes.size())), random.nextInt(MAX_LEAP_MILLIS),
                EXACT_PERCENT + random.nextInt(-MAX_ERROR_PERCENT, MAX_ERROR_PERCENT + 1));
    }

    private static ClockStep drawClockStep(List<String> nodes, RandomGenerator random) {
        return new ClockStep(nodes.get(random.nextInt(nodes.size())), 1 + random.nextInt(MAX_BACK_MILLIS));
    }

    /** The shapes of Jepsen's partitions. Source: jepsen.nemesis and jepsen.nemesis.combined. */
    private enum Shape {

        ONE, MINORITY_THIRD, MAJORITY,
        /** Each node sees a majority, and no two nodes see the same one. */
        MAJORITIES_RING;

        static Partition draw(List<String> nodes, RandomGenerator random, boolean cutsSomething) {
            while (true) {
                Partition cut = values()[random.nextInt(values().length)].cut(nodes, random);
                if (!cutsSomething || nodes.size() == 1 || !cut.isEmpty()) { // a third of two nodes is nobody
                    return cut;
                }
            }
        }

        private Partition cut(List<String> nodes, RandomGenerator random) {
            List<String> shuffled = new ArrayList<>(nodes);
            Collections.shuffle(shuffled, Random.from(random));
            Map<String, Collection<String>> heard = switch (this) {
                case ONE -> split(shuffled, 1);
                case MINORITY_THIRD -> split(shuffled, (nodes.size() - 1) / 3);
                case MAJORITY -> split(shuffled, nodes.size() / 2);
                case MAJORITIES_RING -> nodes.size() <= 5 ? ring(shuffled) : web(shuffled, random);
            };
            Map<String, Set<String>> drops = new LinkedHashMap<>();
            heard.forEach((node, sources) -> {
                drops.put(node, new LinkedHashSet<>(shuffled));
                drops.get(node).removeAll(sources);
            });
            return new Partition(name().toLowerCase(Locale.ROOT).replace('_', '-'), drops);
        }

        /** For each node those on its side. */
        private static Map<String, Collection<String>> split(List<String> nodes, int size) {
            Map<String, Collection<String>> heard = new LinkedHashMap<>();
            Stream.of(nodes.subList(0, size), nodes.subList(size, nodes.size()))
                    .forEach(side -> side.forEach(node -> heard.put(node, side)));
            return heard;
        }

        /** Nodes in a ring; each one hears those next to it. */
        private static Map<String, Collection<String>> ring(List<String> nodes) {
            List<String> twice = Stream.of(nodes, nodes).flatMap(List::stream).toList();
            int majority = nodes.size() / 2 + 1;
            Map<String, Collection<String>> heard = new LinkedHashMap<>();
            for (int first = 0; first < nodes.size(); first++) {
                heard.put(twice.get(first + majority / 2), twice.subList(first, first + majority));
            }
            return heard;
        }

        /** Links the node that has the fewest links to another with few links, until each node hears a majority. */
        private static Map<String, Collection<String>> web(List<String> nodes, RandomGenerator random) {
            Map<String, Collection<String>> links = new LinkedHashMap<>();
            nodes.forEach(node -> links.put(node, new LinkedHashSet<>(Set.of(node))));
            List<String> order = new ArrayList<>(nodes);
            while (true) {
                Collections.shuffle(order, Random.from(random));
                order.sort(Comparator.comparingInt(node -> links.get(node).size()));
                String loneliest = order.getFirst();
                if (links.get(loneliest).size() > nodes.size() / 2) {
                    return links;
                }
                String other = order.stream().filter(node -> !links.get(loneliest).contains(node)).findFirst()
                        .orElseThrow();
                links.get(loneliest).add(other);
                links.get(other).add(loneliest);
            }
        }
    }
}
