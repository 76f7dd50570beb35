package bench.report.cost;

import module java.base;
import bench.history.Cause;
import bench.net.Message;
import bench.report.cost.Flows.Flow;
import bench.report.cost.Profile.Share;
import bench.report.cost.Profile.SourceLine;
import bench.report.cost.Route.Hop;
import bench.report.cost.Route.Waker;
import bench.report.cost.Sample.Delay;
import bench.report.index.LinkedMessage;
import bench.report.index.RunIndex;

/**
 * Extends what a replay has recorded about a few messages, such as their source lines, to all messages of a run.
 *
 * <p>The messages of one <em>flow</em> are sent for the same reason, and so mostly from the same line. If the sample
 * shows that a timer sent one gossip message at line 40, this line is given for all gossip that timers send.
 */
final class SampleExtrapolator {

    private static final Comparator<SourceLine> SOURCE_ORDER =
            Comparator.comparing(SourceLine::file).thenComparingInt(SourceLine::line);

    /** Nodes are similar if their numbers of received messages differ by at most this factor, as those in a grid do. */
    private static final int MAX_LOAD_RATIO = 2;

    /** The nodes that a sample stands for must get this part of the messages. The others can shift a share by 0.2. */
    private static final double MIN_SIMILAR_FRACTION = 0.8;

    private final Sample sample;
    private final Flows allFlows;
    private final RunIndex index;
    private final Predicate<Flow> mayExtrapolate;

    /** The lines that have sent the sampled messages of each flow, and of each {@link Flow#withAnyCause}. */
    private final Map<Flow, SortedSet<SourceLine>> linesByFlow = new HashMap<>();

    /** @param getsLines whether the lines of a flow's sampled messages may stand for the whole flow */
    SampleExtrapolator(Sample sample, Flows allFlows, RunIndex index, Predicate<Flow> getsLines) {
        this.sample = sample;
        this.allFlows = allFlows;
        this.index = index;
        this.mayExtrapolate = getsLines;
        sample.sentAt().forEach(this::noteLine);
    }

    private Optional<Flow> flowOf(long messageId) {
        return index.findMessage(messageId).flatMap(allFlows::flowOf);
    }

    private void noteLine(long messageId, SourceLine line) {
        Optional<Flow> flow = flowOf(messageId);
        if (flow.isPresent()) {
            linesByFlow.computeIfAbsent(flow.get(), _ -> new TreeSet<>(SOURCE_ORDER)).add(line);
            linesByFlow.computeIfAbsent(flow.get().withAnyCause(), _ -> new TreeSet<>(SOURCE_ORDER)).add(line);
        }
    }

    /**
     * Returns the source lines that send the messages of a flow. If the sample has no message of this flow, this
     * returns the lines of the flows that differ from it only in their cause.
     */
    List<SourceLine> linesOf(Flow flow) {
        if (!mayExtrapolate.test(flow)) {
            return List.of();
        }
        Flow sampledFlow = linesByFlow.containsKey(flow) ? flow : flow.withAnyCause();
        return List.copyOf(linesByFlow.getOrDefault(sampledFlow, Collections.emptySortedSet()));
    }

    /** Returns the source code around the sampled lines, by file and line. */
    List<SourceLine> listing() {
        return sample.listing().stream().sorted(SOURCE_ORDER).toList();
    }

    /** Returns a route whose hops say at which line they were sent, and what ended the wait before that. */
    Route withSourceLines(Route route) {
        return route.withHops(route.hops().stream().map(hop -> hop.with(linesOf(hop), wakerOf(hop))).toList());
    }

    private List<SourceLine> linesOf(Hop hop) {
        SourceLine recorded = sample.sentAt().get(hop.message());
        if (recorded != null) {
            return List.of(recorded);
        }
        Optional<Flow> flow = flowOf(hop.message());
        return flow.isPresent() ? linesOf(flow.get()) : List.of();
    }

    /**
     * Returns what a value has waited for longest before a hop; empty if its wait rounds to 0 ms. If the replay has not
     * reached the hop, the sampled messages of its flow stand for it, provided that the same waker has let all go.
     */
    private Optional<Waker> wakerOf(Hop hop) {
        if (Route.millis(hop.waitedNanos()) == 0) {
            return Optional.empty();
        }
        List<Delay> delays = delaysBefore(hop.message());
        if (delays.stream().map(Delay::waker).distinct().count() == 1) {
            return delays.stream()
                    .map(delay -> delay.longestWithin(hop.waitedNanos()))
                    .max(Comparator.comparingLong(Delay::nanos))
                    .map(Delay::waker);
        }
        return wakerInJournal(index.message(hop.message()));
    }

    /** Returns the delay of a message if that was sampled, and otherwise those of the sampled messages of its flow. */
    private List<Delay> delaysBefore(long messageId) {
        if (sample.delays().containsKey(messageId)) {
            return List.of(sample.delays().get(messageId));
        }
        Optional<Flow> flow = flowOf(messageId);
        return sample.delays().keySet().stream()
                .filter(id -> flowOf(id).equals(flow))
                .map(sample.delays()::get)
                .toList();
    }

    /** Returns the timer or the message that woke a sender. The journal has no source line for it. */
    private Optional<Waker> wakerInJournal(LinkedMessage message) {
        if (message.attribution().cause() == Cause.TIMER) {
            return Optional.of(new Waker(Waker.TIMER, Optional.empty()));
        }
        return message.cause().map(cause -> new Waker(describe(cause), Optional.empty()));
    }

    private static String describe(LinkedMessage message) {
        String sender = Message.isClient(message.src()) ? "a client" : message.src();
        return message.type() + " from " + sender;
    }

    /** Returns how many sampled messages of these flows changed nothing at their receiver, and asked for nothing. */
    Share uselessShare(List<Flow> flows) {
        return share(sample.isUseless(), flows);
    }

    /** Returns how many sampled replies of these flows arrived when nothing waited for them any more. */
    Share timedOutShare(List<Flow> flows) {
        return share(sample.isTimedOut(), flows);
    }

    private Share share(Map<Long, Boolean> propertyById, List<Flow> flows) {
        List<Long> sampledIds =
                propertyById.keySet().stream().filter(id -> flowOf(id).filter(flows::contains).isPresent()).toList();
        if (sampledIds.isEmpty()) {
            return new Share(0, 0); // saves a pass over all messages of these flows
        }

        Set<String> receivers = typicalReceivers(flows);
        List<Boolean> observations =
                sampledIds.stream()
                        .filter(id -> receivers.contains(index.message(id).dest()))
                        .map(propertyById::get)
                        .toList();
        return new Share(Collections.frequency(observations, true), observations.size());
    }

    /**
     * Returns the receivers whose messages may stand for all messages of these flows, because most of those go to nodes
     * with a similar load. A sample has only a few nodes, and a hub says nothing about its leaves.
     */
    private Set<String> typicalReceivers(List<Flow> flows) {
        Map<String, Long> loadByReceiver =
                flows.stream()
                        .flatMap(flow -> allFlows.messagesOf(flow).stream())
                        .collect(Collectors.groupingBy(LinkedMessage::dest, Collectors.counting()));
        return loadByReceiver.keySet().stream()
                .filter(receiver -> isTypical(loadByReceiver.get(receiver), loadByReceiver.values()))
                .collect(Collectors.toSet());
    }

    private static boolean isTypical(long load, Collection<Long> allLoads) {
        long total = 0;
        long atSimilarNodes = 0;
        for (long other : allLoads) {
            total += other;
            if (Math.max(load, other) <= MAX_LOAD_RATIO * Math.min(load, other)) {
                atSimilarNodes += other;
            }
        }
        return atSimilarNodes >= MIN_SIMILAR_FRACTION * total;
    }
}
