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
 * Makes the variants of a scenario that {@code --seeds} runs. In each variant, one message between nodes or services is
 * lost or late. An {@link Exhaustive} search tries all of these runs and more, but a range of seeds is done sooner.
 *
 * <p>An instance records the messages in one run of the unchanged scenario. The variants then take the first message of
 * each content, the second of each content, and so on. So a message that a node sends only once is tried as early as a
 * heartbeat that it repeats all the time. As in the exhaustive search, no message is lost or late in the ten seconds
 * before the final operations.
 */
public final class SingleFaultMutations implements Journal {

    /** Matches the fields that differ between messages with the same content, such as {@code "msg_id":7}. */
    private static final Pattern MESSAGE_ID_FIELD = Pattern.compile("\"(?:msg_id|in_reply_to)\":\\d+");

    /** A late message arrives this soon after some other event, and so most likely before the next event. */
    private static final long AFTER_EVENT_NANOS = 1_000;

    /** How often the unchanged scenario is run at most, if a node keeps ending the run early. */
    private static final int MAX_RECORDING_TRIES = 3;

    /** For each link, as "src dest", how many messages were sent on it. A scenario names a message by this number. */
    private final Map<String, Long> countsByLink = new HashMap<>();

    /** The messages, grouped by their bodies without ids. The groups are in the order of their first messages. */
    private final Map<String, List<SentMessage>> messagesByContent = new LinkedHashMap<>();

    /** The times of all events of the run. */
    private final TreeSet<Long> eventTimes = new TreeSet<>();

    /** When the last operation ended. */
    private long endNanos;

    /** @param number the message's number on its link, from 1 */
    private record SentMessage(String src, String dest, long number, long sentNanos) {}

    private SingleFaultMutations() {}

    /**
     * Runs a scenario to see its messages, and returns its variants. Run 1 is the unchanged scenario, run 2 the first
     * variant, and so on. After the last variant, they repeat with other seeds.
     */
    public static Variants recordAndMutate(TestOptions scenario, Player player) {
        List<TestOptions> variants = variantsOf(scenario, player);
        boolean hasMessageFaults = variants.size() > 1;
        // finalNanos() is Long.MAX_VALUE if the plan has no final operations.
        boolean hasFinalPhase = scenario.plan().finalNanos() != Long.MAX_VALUE;
        if (hasMessageFaults || !hasFinalPhase) {
            return new Variants(variants);
        }
        // All messages may be too close to the final operations, so those move to a later time.
        Plan withLaterEnd = scenario.plan().withLaterEnd(Faults.RECOVERY_NANOS);
        return new Variants(variantsOf(scenario.withPlan(withLaterEnd), player));
    }

    /** Returns the scenario itself, followed by a variant for each message fault. */
    private static List<TestOptions> variantsOf(TestOptions scenario, Player player) {
        SingleFaultMutations recording = recordMessages(scenario.withSeed(1), player);
        Plan plan = scenario.plan();
        long beginNanos = StartTimes.lastNanos(scenario);
        long limitNanos = Math.min(plan.finalNanos() - Faults.RECOVERY_NANOS, recording.endNanos);

        List<TestOptions> variants = new ArrayList<>();
        variants.add(scenario);
        for (Mishap added : recording.messageFaults(beginNanos, limitNanos)) {
            List<Mishap> messageFaults = Stream.concat(plan.numberedFaults().stream(), Stream.of(added)).toList();
            variants.add(scenario.withPlan(plan.withNumberedFaults(messageFaults)));
        }
        return List.copyOf(variants);
    }

    /**
     * Runs the scenario and records its messages. Tries again if the run breaks, which means that a node ends it early.
     *
     * <p>A broken run lacks the later messages, so no variant would test their loss. That does no harm if the node is
     * to blame, because the variants then break, too. But a busy machine may break only this run, and the few variants
     * that result from it would all pass.
     */
    private static SingleFaultMutations recordMessages(TestOptions scenario, Player player) {
        for (int tries = 1; ; tries++) {
            SingleFaultMutations recording = new SingleFaultMutations();
            boolean isBroken = player.play(scenario, recording).failure().isPresent();
            if (!isBroken || tries == MAX_RECORDING_TRIES) {
                return recording;
            }
        }
    }

    @Override
    public void record(long nanos, Event event) {
        eventTimes.add(nanos);
        if (event instanceof Event.Send send && Message.isBetweenServers(send.src(), send.dest())) {
            long number = countsByLink.merge(send.src() + " " + send.dest(), 1L, Long::sum);
            SentMessage message = new SentMessage(send.src(), send.dest(), number, nanos);
            String content = MESSAGE_ID_FIELD.matcher(send.body().text()).replaceAll("");
            messagesByContent.computeIfAbsent(content, _ -> new ArrayList<>()).add(message);
        } else if (event instanceof Event.Operation operation && !operation.op().isInvoke()) {
            endNanos = nanos;
        }
    }

    /** Returns a loss and a delay for each message sent from {@code beginNanos} until {@code limitNanos}. */
    private List<Mishap> messageFaults(long beginNanos, long limitNanos) {
        RandomGenerator random = new SplittableRandom(messagesByContent.size());
        List<Long> timesBeforeLimit = List.copyOf(eventTimes.headSet(limitNanos));

        List<Mishap> faults = new ArrayList<>();
        for (SentMessage message : messagesInRoundRobin()) {
            if (message.sentNanos >= beginNanos && message.sentNanos < limitNanos) {
                faults.add(new Mishap.Loss(message.src, message.dest, message.number));
                faults.add(drawDelay(message, timesBeforeLimit, random));
            }
        }
        return faults;
    }

    /** Returns the first message of each content, then the second of each, and so on. */
    private List<SentMessage> messagesInRoundRobin() {
        int rounds = messagesByContent.values().stream().mapToInt(List::size).max().orElse(0);
        List<SentMessage> messages = new ArrayList<>();
        for (int round = 0; round < rounds; round++) {
            for (List<SentMessage> sameContent : messagesByContent.values()) {
                if (round < sameContent.size()) {
                    messages.add(sameContent.get(round));
                }
            }
        }
        return messages;
    }

    /** Returns a delay until just after a random one of these sorted times, but not before the message was sent. */
    private static Mishap drawDelay(SentMessage message, List<Long> times, RandomGenerator random) {
        int sentIndex = Collections.binarySearch(times, message.sentNanos);
        long eventNanos = times.get(random.nextInt(sentIndex, times.size()));
        return new Mishap.Delay(message.src, message.dest, message.number, eventNanos + AFTER_EVENT_NANOS);
    }
}
