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

/** Records what happens to the messages of a replay, and knows each by its fingerprint. */
final class MessageFaultRecorder implements Journal {
    private final Fingerprinter fingerprinter;

    /** A scenario cannot delay what is sent before the last node starts. */
    private final long startNanos;

    private final boolean hasFixedLatency;
    private final SequencedMap<Long, Sent> messages = new LinkedHashMap<>();

    /** The clients' requests that are under way, each with the index of its call. */
    private final Map<Long, Integer> requests = new HashMap<>();

    private final Map<Integer, Long> callNanos = new HashMap<>();

    /** By link, the highest number of a message that has arrived. */
    private final Map<List<String>, Long> newestArrivals = new HashMap<>();

    /** By link, since when a partition blocks it. */
    private final Map<List<String>, Long> blockedNanos = new HashMap<>();

    private static final class Sent {
        private final Fingerprint fingerprint;
        private final long nanos;
        private long arrivalNanos = -1;
        private int arrivals;
        private boolean isLost;
        private boolean isLate;
        private boolean isOvertaken;

        Sent(Fingerprint fingerprint, long nanos) {
            this.fingerprint = fingerprint;
            this.nanos = nanos;
        }
    }

    MessageFaultRecorder(TestOptions test) {
        this.fingerprinter = new Fingerprinter(test);
        this.startNanos = StartTimes.lastNanos(test);
        this.hasFixedLatency = test.hasFixedLatency();
    }

    @Override
    public void record(long nanos, Event event) {
        Optional<Fingerprint> fingerprint = fingerprinter.next(nanos, event);
        switch (event) {
            case Event.Send send when fingerprint.isPresent() ->
                    messages.put(send.id(), new Sent(fingerprint.get(), nanos));
            case Event.Send send when Message.isClient(send.src()) ->
                    fingerprinter.callOf(send.src()).ifPresent(call -> requests.put(send.id(), call));
            case Event.Recv recv when requests.remove(recv.id()) instanceof Integer call ->
                    callNanos.putIfAbsent(call, nanos - DeliveryCost.NORMAL_NANOS);
            case Event.Lost lost when lost.why() == Event.Loss.LOSS -> messages.get(lost.id()).isLost = true;
            case Event.Late late -> {
                messages.get(late.id()).isLate = true;
                messages.get(late.id()).arrivalNanos = late.untilNanos();
            }
            case Event.Recv(long id, String src, String dest) when messages.get(id) instanceof Sent sent -> {
                sent.arrivals++;
                sent.arrivalNanos = nanos;
                sent.isOvertaken = newestArrivals.merge(List.of(src, dest), id, Math::max) > id;
            }
            default -> {}
        }
        if (!hasFixedLatency) {
            keepSideOfPartition(nanos, event);
        }
    }

    /**
     * A delayed message is dropped if it arrives during a partition. So one that was dropped must not be quicker in a
     * timetable, and one that its receiver had already taken when the partition began must arrive before that.
     */
    private void keepSideOfPartition(long nanos, Event event) {
        switch (event) {
            case Event.Fault(_, _, _, Partition partition) ->
                    partition
                            .drops()
                            .forEach((dest, sources) ->
                                    sources.forEach(src -> blockedNanos.putIfAbsent(List.of(src, dest), nanos)));
            case Event.Fault fault when fault.type() == FaultType.PARTITION -> blockedNanos.clear();
            case Event.Lost lost
                    when lost.why() == Event.Loss.CUT
                            && messages.get(lost.id()) instanceof Sent sent
                            && nanos > sent.nanos -> {
                sent.arrivalNanos = nanos;
                sent.isOvertaken = true;
            }
            case Event.Recv(long id, String src, String dest)
                    when messages.get(id) instanceof Sent sent
                            && blockedNanos.get(List.of(src, dest)) instanceof Long since ->
                    sent.arrivalNanos = Math.max(sent.nanos, since - 1);
            default -> {}
        }
    }

    /** The messages that were lost, duplicated or held back. */
    List<MessageFault> messageFaults() {
        return messages.values().stream().flatMap(sent -> messageFault(sent, sent.isLate).stream()).toList();
    }

    DeliveryTimes deliveryTimes() {
        return new DeliveryTimes(
                messages.values().stream()
                        .filter(sent -> sent.nanos >= startNanos)
                        .flatMap(sent -> messageFault(sent, sent.arrivalNanos >= 0).stream())
                        .toList(),
                callNanos);
    }

    private static Optional<MessageFault> messageFault(Sent sent, boolean isDelayed) {
        if (sent.isLost || sent.arrivals > 1) {
            return Optional.of(
                    new MessageFault(sent.fingerprint, sent.isLost ? Kind.LOSS : Kind.DUPLICATION, sent.nanos, 0));
        }
        return !isDelayed
                ? Optional.empty()
                : Optional.of(
                        new MessageFault(
                                sent.fingerprint,
                                sent.isOvertaken ? Kind.REORDERING : Kind.DELAY,
                                sent.arrivalNanos,
                                sent.arrivalNanos - sent.nanos));
    }
}
