package bench.report.graph;

import module java.base;
import bench.history.Event;
import bench.history.FaultType.Property;
import bench.history.Journal;

/**
 * Decides what became of each message of a run. No single event tells: one copy of a message may be lost while another
 * arrives, and a kill is recorded after the messages that it drops. Events are known by their positions in the journal.
 */
public final class MessageFates {
    /** A scenario also fixes the time of a message that comes early. */
    private static final long MIN_DELAY_NANOS = 1_000_000;

    private final BitSet copies = new BitSet();
    private final BitSet faultless = new BitSet();
    private final BitSet delays = new BitSet();

    /** @param events replays all events of the run to a journal; it is called once */
    MessageFates(Consumer<Journal> events) {
        Reader reader = new Reader();
        events.accept(reader);
        reader.finish();
    }

    /** Whether an arrival or a loss is that of a copy. The message itself has the first arrival, or else first loss. */
    public boolean isOfCopy(long position) {
        return copies.get(Math.toIntExact(position));
    }

    /** Whether a loss only means that the receiver had left, as all do at the end of a run. */
    public boolean isFaultless(long position) {
        return faultless.get(Math.toIntExact(position));
    }

    /** Whether an {@link Event.Late} holds its message up, or an arrival follows a later message on its link. */
    public boolean isDelay(long position) {
        return delays.get(Math.toIntExact(position));
    }

    /** Filters one replay, so that each message arrives once, is lost once to a fault, or stays in flight. */
    public Journal filter(Journal listener) {
        AtomicLong next = new AtomicLong();
        return (nanos, event) -> {
            long position = next.getAndIncrement();
            if (!isOfCopy(position) && !isFaultless(position)) {
                listener.record(nanos, event);
            }
        };
    }

    private record Loss(int position, Event.Lost event) {}

    private final class Reader implements Journal {
        /** For each message that has not arrived, where it was sent, and its first loss. */
        private final Map<Long, Integer> sends = new HashMap<>();

        private final Map<Long, Loss> losses = new HashMap<>();
        private final Map<List<String>, Long> newestArrivals = new HashMap<>();

        /** By node, where it restarted after its last kill. */
        private final Map<String, Integer> downUntil = new HashMap<>();

        private int position;

        @Override
        public void record(long nanos, Event event) {
            switch (event) {
                case Event.Send send -> sends.put(send.id(), position);
                case Event.Recv recv -> arrive(recv);
                case Event.Lost lost when sends.containsKey(lost.id()) && !losses.containsKey(lost.id()) ->
                        losses.put(lost.id(), new Loss(position, lost));
                case Event.Lost _ -> copies.set(position);
                case Event.Late late -> delays.set(position, late.untilNanos() - nanos >= MIN_DELAY_NANOS);
                case Event.Fault fault when fault.begins() && fault.type().has(Property.LOSES_MEMORY) ->
                        fault.target().nodes().forEach(node -> downUntil.put(node, Integer.MAX_VALUE));
                case Event.NodeChange change when change.state() == Event.State.STARTED ->
                        downUntil.replace(change.node(), Integer.MAX_VALUE, position);
                default -> {}
            }
            position++;
        }

        private void arrive(Event.Recv recv) {
            if (sends.remove(recv.id()) == null) {
                copies.set(position);
            } else if (losses.remove(recv.id()) instanceof Loss ofCopy) {
                copies.set(ofCopy.position);
            }
            long newest = newestArrivals.merge(List.of(recv.src(), recv.dest()), recv.id(), Math::max);
            delays.set(position, newest > recv.id());
        }

        private void finish() {
            losses.forEach((id, loss) ->
                    faultless.set(
                            loss.position,
                            loss.event.why() == Event.Loss.DEAD
                                    && downUntil.getOrDefault(loss.event.dest(), -1) < sends.get(id)));
        }
    }
}
