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
import bench.net.nemesis.MessageFault.Kind;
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
    /** The arrival time of a message that has not arrived. */
    private static final long NEVER = -1;

    private final Fingerprinter fingerprinter;

    /** When the last node starts. A scenario cannot delay messages that are sent earlier. */
    private final long startNanos;

    private final boolean hasFixedLatency;

    /** The messages between nodes and services, by their ids, in the order of sending. */
    private final SequencedMap<Long, SentMessage> messages = new LinkedHashMap<>();

    /** For the id of each client request that is in flight, the index of its call in the plan. */
    private final Map<Long, Integer> callsOfRequests = new HashMap<>();

    /** For the index of each call, when the call must begin for its first request to arrive as it did. */
    private final Map<Integer, Long> callNanos = new HashMap<>();

    /** For each link, the highest id of a message that has arrived. Ids grow in the order of sending. */
    private final Map<Link, Long> highestArrivedIds = new HashMap<>();

    /** For each link that a partition blocks at the moment, when that began. */
    private final Map<Link, Long> blockedSinceNanos = new HashMap<>();

    private record Link(String src, String dest) {}

    /** What has happened to one message so far. */
    private static final class SentMessage {
        private final Fingerprint fingerprint;
        private final long sentNanos;
        private long arrivalNanos = NEVER;
        private int arrivals;
        private boolean isLost;

        /** Whether a fault held it back, beyond the usual latency. */
        private boolean isLate;

        /** Whether a message that was sent later on the same link arrived first. */
        private boolean isOvertaken;

        SentMessage(Fingerprint fingerprint, long sentNanos) {
            this.fingerprint = fingerprint;
            this.sentNanos = sentNanos;
        }

        boolean isLostOrDuplicated() {
            return isLost || arrivals > 1;
        }

        /** Returns the message fault that repeats what happened to this message. */
        MessageFault asFault() {
            if (isLostOrDuplicated()) {
                Kind kind = isLost ? Kind.LOSS : Kind.DUPLICATION;
                return new MessageFault(fingerprint, kind, sentNanos, /* transitNanos= */ 0);
            }
            Kind kind = isOvertaken ? Kind.REORDERING : Kind.DELAY;
            return new MessageFault(fingerprint, kind, arrivalNanos, arrivalNanos - sentNanos);
        }
    }

    MessageFaultRecorder(TestOptions scenario) {
        this.fingerprinter = new Fingerprinter(scenario);
        this.startNanos = StartTimes.lastNanos(scenario);
        this.hasFixedLatency = scenario.hasFixedLatency();
    }

    /** Returns a fault for each message that was lost, duplicated or held back. */
    List<MessageFault> messageFaults() {
        return messages.values().stream()
                .filter(message -> message.isLostOrDuplicated() || message.isLate)
                .map(SentMessage::asFault)
                .toList();
    }

    /** Returns when everything arrived. Even a message with its usual latency counts as delayed until its arrival. */
    DeliveryTimes deliveryTimes() {
        List<MessageFault> faults =
                messages.values().stream()
                        .filter(message -> message.sentNanos >= startNanos)
                        .filter(message -> message.isLostOrDuplicated() || message.arrivalNanos != NEVER)
                        .map(SentMessage::asFault)
                        .toList();
        return new DeliveryTimes(faults, callNanos);
    }

    @Override
    public void record(long nanos, Event event) {
        Optional<Fingerprint> fingerprint = fingerprinter.next(nanos, event); // only for a message between servers
        switch (event) {
            case Event.Send send when fingerprint.isPresent() ->
                    messages.put(send.id(), new SentMessage(fingerprint.get(), nanos));
            case Event.Send send when Message.isClient(send.src()) ->
                    fingerprinter.callOf(send.src()).ifPresent(call -> callsOfRequests.put(send.id(), call));
            case Event.Recv recv -> recordArrival(nanos, recv);
            case Event.Lost lost when lost.why() == Event.Loss.LOSS -> messages.get(lost.id()).isLost = true;
            case Event.Late late -> {
                SentMessage message = messages.get(late.id());
                message.isLate = true;
                message.arrivalNanos = late.untilNanos();
            }
            default -> {}
        }
        if (!hasFixedLatency) {
            adjustForPartitions(nanos, event);
        }
    }

    private void recordArrival(long nanos, Event.Recv recv) {
        Integer call = callsOfRequests.remove(recv.id());
        if (call != null) {
            callNanos.putIfAbsent(call, nanos - DeliveryCost.NORMAL_NANOS);
            return;
        }
        SentMessage message = messages.get(recv.id());
        if (message != null) {
            long highestId = highestArrivedIds.merge(new Link(recv.src(), recv.dest()), recv.id(), Math::max);
            message.arrivals++;
            message.arrivalNanos = nanos;
            message.isOvertaken = highestId > recv.id();
        }
    }

    /**
     * Adjusts arrival times so that partitions drop the same messages when these times are replayed. A delayed message
     * is dropped if it arrives during a partition.
     */
    private void adjustForPartitions(long nanos, Event event) {
        switch (event) {
            case Event.Fault(_, _, _, Partition partition) -> recordBlockedLinks(nanos, partition);
            case Event.Fault heal when heal.type() == FaultType.PARTITION -> blockedSinceNanos.clear();
            case Event.Lost lost when lost.why() == Event.Loss.CUT -> arriveDuringPartition(nanos, lost);
            case Event.Recv recv -> arriveBeforePartition(recv);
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

    /** Keeps a message that a partition dropped in flight from being quicker in a replay, and so getting through. */
    private void arriveDuringPartition(long nanos, Event.Lost lost) {
        SentMessage message = messages.get(lost.id());
        if (message != null && nanos > message.sentNanos) {
            message.arrivalNanos = nanos;
            message.isOvertaken = true;
        }
    }

    /** Moves an arrival on a blocked link to just before the partition: the receiver had already taken the message. */
    private void arriveBeforePartition(Event.Recv recv) {
        SentMessage message = messages.get(recv.id());
        if (message == null) {
            return;
        }
        Long blockedSince = blockedSinceNanos.get(new Link(recv.src(), recv.dest()));
        if (blockedSince != null) {
            message.arrivalNanos = Math.max(message.sentNanos, blockedSince - 1);
        }
    }
}
