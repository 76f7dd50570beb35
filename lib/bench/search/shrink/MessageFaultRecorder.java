package bench.search.shrink;

import module java.base;
import bench.history.Event;
import bench.history.FaultType;
import bench.history.Journal;
import bench.history.Partition;
import bench.net.DeliveryCost;
import bench.net.Message;
import bench.net.nemesis.Fingerprint;
import bench.net.nemesis.MessageFault;
import bench.run.Fingerprinter;
import bench.run.TestOptions;
import bench.run.simulation.StartTimes;

/**
 * Records which messages of a scenario's run are lost, duplicated or delayed, and when each message arrives, so that a
 * smaller scenario can repeat that.
 *
 * <p>A message is identified by its {@link Fingerprint}, which says what caused it. Unlike the message's number, the
 * fingerprint stays the same when other operations are left out.
 */
final class MessageFaultRecorder implements Journal {
    private final Fingerprinter fingerprinter;

    /** When the last node starts. A scenario cannot delay messages that are sent earlier. */
    private final long startNanos;

    /** The messages between nodes and services, by their ids, in the order of sending. */
    private final SequencedMap<Long, RecordedMessage> messages = new LinkedHashMap<>();

    /** For the id of each client request that is in flight, the index of its call in the plan. */
    private final Map<Long, Integer> callsOfRequests = new HashMap<>();

    /** For the index of each call, when the call must begin for its first request to arrive as it did. */
    private final Map<Integer, Long> callNanos = new HashMap<>();

    /** For each link, the highest id of a message that has arrived. Ids grow in the order of sending. */
    private final Map<Link, Long> highestArrivedIds = new HashMap<>();

    /** For each link, the highest id of a message that a partition has dropped, or whose receiver was dead. */
    private final Map<Link, Long> highestDroppedIds = new HashMap<>();

    /** For each link that a partition blocks at the moment, when that began. */
    private final Map<Link, Long> blockedSinceNanos = new HashMap<>();

    private record Link(String src, String dest) {}

    MessageFaultRecorder(TestOptions scenario) {
        this.fingerprinter = new Fingerprinter(scenario);
        this.startNanos = StartTimes.lastNanos(scenario);
    }

    /** Returns a fault for each message that was lost, duplicated or held back. */
    List<MessageFault> messageFaults() {
        return messages.values().stream().filter(RecordedMessage::hasFault).map(RecordedMessage::asFault).toList();
    }

    /** Returns when everything arrived. Even a message with its usual latency counts as delayed until its arrival. */
    DeliveryTimes deliveryTimes() {
        List<MessageFault> faults =
                messages.values().stream()
                        .filter(message -> message.sentNanos() >= startNanos)
                        .filter(RecordedMessage::hasKnownOutcome)
                        .map(RecordedMessage::asFault)
                        .toList();
        return new DeliveryTimes(faults, callNanos);
    }

    @Override
    public void record(long nanos, Event event) {
        Optional<Fingerprint> fingerprint = fingerprinter.noteEvent(nanos, event); // only for a message between servers
        switch (event) {
            case Event.Send send when fingerprint.isPresent() ->
                    messages.put(send.id(), new RecordedMessage(fingerprint.get(), nanos));
            case Event.Send send when Message.isClient(send.src()) ->
                    fingerprinter.latestCallIndexOf(send.src()).ifPresent(call -> callsOfRequests.put(send.id(), call));
            case Event.Recv recv -> recordArrival(nanos, recv);
            case Event.Late late -> messages.get(late.id()).recordDelayUntil(late.untilNanos());
            case Event.Lost lost when lost.why() == Event.Loss.LOSS -> messages.get(lost.id()).recordLoss();
            case Event.Lost lost -> highestDroppedIds.merge(new Link(lost.src(), lost.dest()), lost.id(), Math::max);
            default -> {}
        }
        recordPartitions(nanos, event);
    }

    private void recordArrival(long nanos, Event.Recv recv) {
        Integer call = callsOfRequests.remove(recv.id());
        if (call != null) {
            callNanos.putIfAbsent(call, nanos - DeliveryCost.NORMAL_NANOS);
            return;
        }
        RecordedMessage message = messages.get(recv.id());
        if (message != null) {
            Link link = new Link(recv.src(), recv.dest());
            long highestArrivedId = highestArrivedIds.merge(link, recv.id(), Math::max);
            boolean wasOvertaken = highestArrivedId > recv.id();
            boolean wasLaterMessageDropped = highestDroppedIds.getOrDefault(link, recv.id()) > recv.id();
            message.recordArrival(nanos, wasOvertaken, wasLaterMessageDropped);
        }
    }

    /** Follows the partitions, and tells each message that meets one, so that a replay drops the same messages. */
    private void recordPartitions(long nanos, Event event) {
        switch (event) {
            case Event.Fault(_, _, _, Partition partition) -> recordBlockedLinks(nanos, partition);
            case Event.Fault heal when heal.type() == FaultType.PARTITION -> blockedSinceNanos.clear();
            case Event.Lost lost when lost.why() == Event.Loss.CUT -> recordDrop(nanos, lost);
            case Event.Recv recv -> recordIfLinkIsBlocked(recv);
            default -> {}
        }
    }

    private void recordBlockedLinks(long nanos, Partition partition) {
        for (Map.Entry<String, Set<String>> drops : partition.drops().entrySet()) {
            String dest = drops.getKey();
            for (String src : drops.getValue()) {
                blockedSinceNanos.putIfAbsent(new Link(src, dest), nanos);
            }
        }
    }

    private void recordDrop(long nanos, Event.Lost lost) {
        RecordedMessage message = messages.get(lost.id());
        if (message != null) {
            message.recordPartitionDrop(nanos, blockedSinceNanos.get(new Link(lost.src(), lost.dest())));
        }
    }

    private void recordIfLinkIsBlocked(Event.Recv recv) {
        RecordedMessage message = messages.get(recv.id());
        if (message == null) {
            return;
        }
        Long blockedSince = blockedSinceNanos.get(new Link(recv.src(), recv.dest()));
        if (blockedSince != null) {
            message.recordPartitionEscape(blockedSince);
        }
    }
}
