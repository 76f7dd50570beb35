package bench.run;

import module java.base;
import bench.history.Event;
import bench.history.Journal;
import bench.net.DeliveryCost;
import bench.net.nemesis.Fates;
import bench.net.nemesis.Fates.Mishap;
import bench.net.nemesis.Fingerprint;
import bench.net.nemesis.MessageFault;
import bench.net.nemesis.MessageFault.Kind;
import bench.run.simulation.StartTimes;

/**
 * Makes the {@link MessageFault}s of a plan happen. The network records a message before it asks for its fate, so this
 * journal can still decide that.
 */
final class CausalNemesis implements Journal {
    /** A timer that is at most this much later than in the original run counts as the same. */
    private static final long TIMER_SHIFT_NANOS = 500_000_000;

    /** A message may be this much later than its latency, as under stress. So a timer may be as much earlier. */
    private static final long MAX_LATENESS_NANOS = 20_000_000;

    private final Fates fates;
    private final Fingerprinter fingerprinter;
    private final Map<Fingerprint, MessageFault> messageFaults = new HashMap<>();

    /** By link and type, the timers of the original run whose messages have mishaps, and that have not come yet. */
    private final Map<List<String>, NavigableSet<Long>> awaitedTimers = new HashMap<>();

    /** By link, type and time of a timer of this run, the timer of the original run that it stands for. */
    private final Map<List<Object>, Optional<Long>> matchedTimers = new HashMap<>();

    private final Map<List<String>, Link> links = new HashMap<>();
    private final boolean hasFixedLatency;
    private final long startNanos;
    private final long minTransitNanos;
    private final long maxTransitNanos;

    private static final class Link {
        private long messages;

        /** When the last message arrives that later ones must wait for. */
        private long blockedUntilNanos;
    }

    CausalNemesis(TestOptions test, Fates fates) {
        this.fates = fates;
        this.fingerprinter = new Fingerprinter(test);
        this.hasFixedLatency = test.hasFixedLatency();
        this.startNanos = StartTimes.lastNanos(test);
        boolean isConstant = test.latency().distribution() == Fates.Latency.Distribution.CONSTANT;
        this.minTransitNanos =
                DeliveryCost.NORMAL_NANOS
                        + (isConstant ? TimeUnit.MILLISECONDS.toNanos(test.latency().meanMillis()) : 0);
        List<MessageFault> all = test.plan().causalMishaps();
        this.maxTransitNanos =
                all.stream()
                        .mapToLong(MessageFault::transitNanos)
                        .reduce(minTransitNanos + MAX_LATENESS_NANOS, Math::max);
        for (MessageFault messageFault : all) {
            messageFaults.put(messageFault.message(), messageFault);
            if (messageFault.message().cause() instanceof Fingerprint.Timer(long nanos)) {
                awaitedTimers.computeIfAbsent(kindOf(messageFault.message()), _ -> new TreeSet<>()).add(nanos);
            }
        }
    }

    @Override
    public void record(long nanos, Event event) {
        fingerprinter.next(nanos, event).ifPresent(message -> decide(nanos, message));
    }

    private void decide(long nanos, Fingerprint message) {
        Link link = links.computeIfAbsent(List.of(message.src(), message.dest()), _ -> new Link());
        long number = ++link.messages;
        if (nanos < startNanos) {
            return; // the numbered mishaps of a scenario could not repeat this one
        }
        MessageFault messageFault = inOriginalRun(message).map(messageFaults::get).orElse(null);
        Kind kind = messageFault == null ? null : messageFault.kind();
        if (kind == Kind.LOSS) {
            fates.force(new Mishap.Loss(message.src(), message.dest(), number));
        } else if (kind == Kind.DUPLICATION) {
            fates.force(new Mishap.Duplication(message.src(), message.dest(), number));
        } else if (kind == Kind.REORDERING) {
            delay(message, number, arrival(nanos, messageFault));
        } else {
            long earliestNanos = nanos + minTransitNanos;
            long untilNanos =
                    Math.max(link.blockedUntilNanos + 1, kind == null ? earliestNanos : arrival(nanos, messageFault));
            if (untilNanos > earliestNanos || kind != null && !hasFixedLatency) {
                link.blockedUntilNanos = untilNanos;
                delay(message, number, untilNanos);
            }
        }
    }

    /** A message arrives when it did in the original run, unless it would have to be too slow or too quick. */
    private long arrival(long sentNanos, MessageFault delay) {
        long transitNanos = delay.nanos() - sentNanos;
        return transitNanos >= minTransitNanos && transitNanos <= maxTransitNanos
                ? delay.nanos()
                : sentNanos + delay.transitNanos();
    }

    private void delay(Fingerprint message, long number, long untilNanos) {
        fates.force(new Mishap.Delay(message.src(), message.dest(), number, untilNanos));
    }

    private Optional<Fingerprint> inOriginalRun(Fingerprint message) {
        if (!(message.cause() instanceof Fingerprint.Timer(long nanos))) {
            return Optional.of(message);
        }
        return matchedTimers
                .computeIfAbsent(
                        List.of(kindOf(message), nanos),
                        _ -> takeNearest(awaitedTimers.getOrDefault(kindOf(message), new TreeSet<>()), nanos))
                .map(original -> message.with(new Fingerprint.Timer(original)));
    }

    private static Optional<Long> takeNearest(NavigableSet<Long> timers, long nanos) {
        Optional<Long> nearest =
                timers.subSet(nanos - TIMER_SHIFT_NANOS, nanos + MAX_LATENESS_NANOS).stream()
                        .min(Comparator.comparingLong(original -> Math.abs(original - nanos)));
        nearest.ifPresent(taken -> timers.headSet(taken, true).clear());
        return nearest;
    }

    private static List<String> kindOf(Fingerprint message) {
        return List.of(message.src(), message.dest(), message.type());
    }
}
