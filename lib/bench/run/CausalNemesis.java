package bench.run;

import module java.base;
import bench.history.Event;
import bench.history.Journal;
import bench.net.DeliveryCost;
import bench.net.nemesis.Fates;
import bench.net.nemesis.Fates.Mishap;
import bench.net.nemesis.Fingerprint;
import bench.net.nemesis.MessageFault;
import bench.run.simulation.StartTimes;

/**
 * Injects the {@link MessageFault}s of a plan into a run: it loses, duplicates or delays single messages.
 *
 * <p>The shrinker records these faults in a failing run (the original run), and replays them with fewer operations.
 * Removing an operation changes the number of each later message on its link. So a message fault names its message by a
 * {@link Fingerprint}, such as "the first gossip from n0 to n1 that operation 7 has caused". This class recognizes that
 * message when it is sent, and tells {@link Fates} what to do with it. That is early enough, because the network
 * records a message in the journal before it asks for the message's fate.
 */
final class CausalNemesis implements Journal {

    private final Fates fates;
    private final Fingerprinter fingerprinter;
    private final TimerMatcher timers = new TimerMatcher();
    private final Map<Fingerprint, MessageFault> messageFaults = new HashMap<>();
    private final Map<List<String>, Link> linksBySrcAndDest = new HashMap<>();

    private final boolean hasFixedLatency;

    /** When the last node starts. */
    private final long startNanos;

    /** The least time that a message spends in flight. */
    private final long minTransitNanos;

    /** The longest time for which a message is kept in flight so that it arrives when it did in the original run. */
    private final long maxTransitNanos;

    /** The state of the connection from one sender to one receiver. */
    private static final class Link {
        private long sentMessages;

        /** The arrival time of the last delayed message, which later messages must not overtake; 0 if there is none. */
        private long blockedUntilNanos;
    }

    CausalNemesis(TestOptions options, Fates fates) {
        this.fates = fates;
        this.fingerprinter = new Fingerprinter(options);
        this.hasFixedLatency = options.hasFixedLatency();
        this.startNanos = StartTimes.lastNanos(options);
        this.minTransitNanos = DeliveryCost.NORMAL_NANOS + minLatencyNanos(options.latency());

        long longestNanos = minTransitNanos + TimerMatcher.MAX_LATENESS_NANOS;
        for (MessageFault fault : options.plan().causalFaults()) {
            longestNanos = Math.max(longestNanos, fault.transitNanos());
            messageFaults.put(fault.message(), fault);
            timers.awaitTimerOf(fault.message());
        }
        this.maxTransitNanos = longestNanos;
    }

    private static long minLatencyNanos(Fates.Latency latency) {
        boolean isConstant = latency.distribution() == Fates.Latency.Distribution.CONSTANT;
        return isConstant ? TimeUnit.MILLISECONDS.toNanos(latency.meanMillis()) : 0;
    }

    @Override
    public void record(long nanos, Event event) {
        fingerprinter.noteEvent(nanos, event).ifPresent(message -> decideFate(nanos, message));
    }

    /** Applies the fault that is planned for a message, if any, and keeps the message behind delayed earlier ones. */
    private void decideFate(long sentNanos, Fingerprint message) {
        Link link = linksBySrcAndDest.computeIfAbsent(List.of(message.src(), message.dest()), _ -> new Link());
        long number = ++link.sentMessages; // Fates identifies a message by its link and this number
        if (sentNanos < startNanos) {
            return; // a scenario, which names messages by their numbers, could not repeat such an early fault
        }

        long earliestNanos = sentNanos + minTransitNanos;
        long unblockedNanos = link.blockedUntilNanos + 1;
        Optional<MessageFault> planned = timers.matchWithOriginal(message).map(messageFaults::get);
        if (planned.isEmpty()) {
            if (unblockedNanos > earliestNanos) { // the message must wait behind a delayed one
                link.blockedUntilNanos = unblockedNanos;
                delay(message, number, unblockedNanos);
            }
            return;
        }

        MessageFault fault = planned.get();
        switch (fault.kind()) {
            case LOSS -> fates.force(new Mishap.Loss(message.src(), message.dest(), number));
            case DUPLICATION -> fates.force(new Mishap.Duplication(message.src(), message.dest(), number));
            case REORDERING -> delay(message, number, arrivalNanos(sentNanos, fault));
            case DELAY -> {
                long untilNanos = Math.max(unblockedNanos, arrivalNanos(sentNanos, fault));
                boolean arrivesThenAnyway = hasFixedLatency && untilNanos <= earliestNanos;
                if (!arrivesThenAnyway) {
                    link.blockedUntilNanos = untilNanos;
                    delay(message, number, untilNanos);
                }
            }
        }
    }

    /**
     * Returns when a delayed message should arrive: at the same time as in the original run. If the message would have
     * to be too slow or too fast for that, it spends as long in flight as it did in the original run.
     */
    private long arrivalNanos(long sentNanos, MessageFault delay) {
        long transitNanos = delay.nanos() - sentNanos;
        boolean canKeepArrivalTime = transitNanos >= minTransitNanos && transitNanos <= maxTransitNanos;
        return canKeepArrivalTime ? delay.nanos() : sentNanos + delay.transitNanos();
    }

    private void delay(Fingerprint message, long number, long untilNanos) {
        fates.force(new Mishap.Delay(message.src(), message.dest(), number, untilNanos));
    }
}
