package bench.search.seeds;

import module java.base;
import bench.engine.sim.Player;
import bench.history.Event;
import bench.history.Journal;
import bench.net.Message;
import bench.net.nemesis.Fates.Mishap;
import bench.net.nemesis.Faults;
import bench.run.Plan;
import bench.run.TestOptions;
import bench.run.simulation.StartTimes;
import bench.search.exhaustive.Exhaustive;

/**
 * Plays a scenario as it is, and then each time with another message between nodes or services lost or late. An
 * {@link Exhaustive} search tries all of these runs and more; some of them, one for each seed, are soon done.
 *
 * <p>Messages with the same content take turns with others: what a node sends only once is worth as much as what it
 * repeats all the time. As in the exhaustive search, nodes have ten quiet seconds before final operations.
 */
public final class SingleFaultMutations implements Journal {

    private static final Pattern NUMBERS = Pattern.compile("\"(?:msg_id|in_reply_to)\":\\d+");

    /** A late message comes this soon after something else. */
    private static final long AFTERWARDS_NANOS = 1_000;

    private static final int MAX_TRIES = 3;

    private final Map<String, Long> counts = new HashMap<>();

    /** By content, in the order of the first. */
    private final Map<String, List<Sent>> messages = new LinkedHashMap<>();

    private final TreeSet<Long> moments = new TreeSet<>();
    private long endNanos;

    private record Sent(Mishap.Loss loss, long nanos) {}

    private SingleFaultMutations() {}

    /** Run 1 is the scenario as it is, run 2 the first variant, and so on. Later runs have other random numbers. */
    public static Variants of(TestOptions scenario, Player player) {
        Plan plan = scenario.plan();
        Variants variants = new Variants(all(scenario, player));
        return variants.all().size() > 1 || plan.finalNanos() == Long.MAX_VALUE
                ? variants
                : new Variants(all(scenario.withPlan(plan.withLaterEnd(Faults.RECOVERY_NANOS)), player));
    }

    private static List<TestOptions> all(TestOptions scenario, Player player) {
        SingleFaultMutations calm = overhear(scenario.withSeed(1), player);
        Plan plan = scenario.plan();
        long limitNanos = Math.min(plan.finalNanos() - Faults.RECOVERY_NANOS, calm.endNanos);
        return Stream.concat(
                        Stream.of(scenario),
                        calm.mishaps(StartTimes.lastNanos(scenario), limitNanos)
                                .map(mishap ->
                                        scenario.withPlan(
                                                plan.withMishaps(
                                                        Stream.concat(plan.mishaps().stream(), Stream.of(mishap))
                                                                .toList()))))
                .toList();
    }

    /**
     * A run that breaks lacks messages, so no variant would lose them. If the node is to blame, the seeds break, too.
     * But a busy machine may break only this run, and then they would all be valid.
     */
    private static SingleFaultMutations overhear(TestOptions scenario, Player player) {
        for (int tries = 1; ; tries++) {
            SingleFaultMutations calm = new SingleFaultMutations();
            if (player.play(scenario, calm).failure().isEmpty() || tries == MAX_TRIES) {
                return calm;
            }
        }
    }

    @Override
    public void record(long nanos, Event event) {
        moments.add(nanos);
        if (event instanceof Event.Send(_, String src, String dest, String body, _, _, _)
                && Message.isBetweenServers(src, dest)) {
            messages.computeIfAbsent(NUMBERS.matcher(body).replaceAll(""), _ -> new ArrayList<>())
                    .add(new Sent(new Mishap.Loss(src, dest, counts.merge(src + " " + dest, 1L, Long::sum)), nanos));
        } else if (event instanceof Event.Operation(var op, _, _) && !op.isInvoke()) {
            endNanos = nanos;
        }
    }

    private Stream<Mishap> mishaps(long beginNanos, long limitNanos) {
        RandomGenerator random = new SplittableRandom(messages.size());
        List<Long> moments = List.copyOf(this.moments.headSet(limitNanos));
        int most = messages.values().stream().mapToInt(List::size).max().orElse(0);
        return IntStream.range(0, most)
                .boxed()
                .flatMap(i -> messages.values().stream().filter(same -> i < same.size()).map(same -> same.get(i)))
                .filter(sent -> sent.nanos >= beginNanos && sent.nanos < limitNanos)
                .flatMap(sent -> Stream.of(sent.loss, late(sent, moments, random)));
    }

    private static Mishap late(Sent sent, List<Long> moments, RandomGenerator random) {
        int earliest = Collections.binarySearch(moments, sent.nanos);
        return new Mishap.Delay(
                sent.loss.src(),
                sent.loss.dest(),
                sent.loss.number(),
                moments.get(random.nextInt(earliest, moments.size())) + AFTERWARDS_NANOS);
    }
}
