package bench.report.explain;

import module java.base;

import bench.check.Violation;
import bench.history.Event;
import bench.history.Journal;
import bench.net.Header;
import bench.net.Message;
import bench.report.explain.MissedValue.Progress;

/**
 * Finds out how far a {@link MissedValue} got, from the messages between the write and the read. The value's
 * <i>origin</i> is the node that got it from a client.
 */
public final class MissedValueTracker implements Journal {

    private final Run run;
    private final ClientWrite write;
    private final String reader;
    private final long readNanos;
    private final List<String> nodes;

    private final SortedSet<Progress> reachedFurthestFirst = new TreeSet<>(Set.of(Progress.NOT_SENT));

    /** The ids of the messages that are carrying the value to the reader. */
    private final Set<Long> inFlightIds = new HashSet<>();

    private boolean wasSentToService;

    private MissedValueTracker(MissedValue missed, Run run) {
        this.run = run;
        this.write = missed.write();
        this.reader = missed.reader();
        this.readNanos = missed.readNanos();
        this.nodes = run.nodes();
    }

    /** Returns how far a value got, if the violation is that a read has missed it. */
    static Optional<Progress> progressOf(Violation violation, Run run) {
        return MissedValue.find(violation, run)
                .flatMap(missed -> run.replay(new MissedValueTracker(missed, run)).progress());
    }

    /** Returns the furthest point that the value has reached. Empty if that does not explain why it was missed. */
    public Optional<Progress> progress() {
        if (reader.equals(write.origin())) {
            return Optional.of(Progress.NOT_KEPT);
        }
        Progress furthest = reachedFurthestFirst.first();

        // The origin rightly leaves out a write that a later one has replaced before it could be sent.
        boolean mayBeOverwritten = furthest == Progress.LEFT_OUT && hasOtherWriteOfKey();
        return mayStillArrive() || mayBeOverwritten ? Optional.empty() : Optional.of(furthest);
    }

    private boolean hasOtherWriteOfKey() {
        if (write.key().isEmpty()) {
            return false;
        }
        return ClientWrite.allIn(run).stream().filter(other -> other.hasKey(write.key().get())).count() > 1;
    }

    /** Whether the reader could fetch the value from a service, or its first copy is still in flight. */
    private boolean mayStillArrive() {
        boolean hasArrived = reachedFurthestFirst.contains(Progress.ARRIVED);
        return wasSentToService || (!hasArrived && !inFlightIds.isEmpty());
    }

    @Override
    public void record(long nanos, Event event) {
        if (nanos < write.nanos() || nanos > readNanos) {
            return;
        }
        switch (event) {
            case Event.Send send when nodes.contains(send.src()) -> noteSendByNode(send);
            case Event.Recv arrival -> noteEndOfFlight(arrival.id(), Progress.ARRIVED);
            case Event.Lost loss -> noteEndOfFlight(loss.id(), Progress.NOT_REPEATED);
            default -> {}
        }
    }

    /** Parses the body only if the message can matter. Most messages of a large cluster cannot. */
    private void noteSendByNode(Event.Send send) {
        if (Message.isClient(send.dest())) {
            noteReplyToClient(send);
            return;
        }
        boolean isFromOrigin = send.src().equals(write.origin());
        boolean isToReader = send.dest().equals(reader);
        boolean isToService = !nodes.contains(send.dest());
        if (!isFromOrigin && !isToReader && !isToService) {
            return;
        }

        if (!write.isIn(send.body())) {
            if (isFromOrigin && !Header.of(send.body()).isReply()) {
                reachedFurthestFirst.add(Progress.LEFT_OUT);
            }
        } else if (isToReader) {
            inFlightIds.add(send.id());
        } else if (isToService) {
            wasSentToService = true;
        } else {
            boolean isToOrigin = send.dest().equals(write.origin());
            reachedFurthestFirst.add(isToOrigin ? Progress.SENT_TO_ITSELF : Progress.SENT_ELSEWHERE);
        }
    }

    /** Only a broadcast counts. In the reply to a transaction, the key and the value may belong to different steps. */
    private void noteReplyToClient(Event.Send reply) {
        boolean isBroadcast = write.key().isEmpty();
        if (isBroadcast && reply.src().equals(reader) && write.isIn(reply.body())) {
            reachedFurthestFirst.add(Progress.FORGOTTEN);
        }
    }

    private void noteEndOfFlight(long messageId, Progress outcome) {
        boolean carriedValue = inFlightIds.remove(messageId);
        if (carriedValue) {
            reachedFurthestFirst.add(outcome);
        }
    }
}
