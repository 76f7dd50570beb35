package bench.report.graph;

import module java.base;
import bench.history.Event;
import bench.history.FaultType.Property;
import bench.history.Journal;

/**
 * Decides what became of each message of a run: whether it arrived, came late, or was lost to a fault.
 *
 * <p>No single event of the journal says that. The network may duplicate a message, and lose one copy while the other
 * arrives. And a kill is recorded only after the messages that it drops. So this class reads the whole journal first,
 * and then answers questions about an event by its <em>position</em>: its index in the journal, from 0.
 */
public final class MessageFates {

    /**
     * The shortest delay that counts, 1 ms. A scenario also uses an {@link Event.Late} to fix the arrival time of a
     * message that comes early, and that is no delay.
     */
    private static final long MIN_DELAY_NANOS = 1_000_000;

    // The positions of the events for which isDuplicate, isLossWithoutFault and isDelay hold.
    private final BitSet duplicates = new BitSet();
    private final BitSet faultlessLosses = new BitSet();
    private final BitSet delays = new BitSet();

    /** @param events replays all events of the run to a journal; it is called once */
    MessageFates(Consumer<Journal> events) {
        Classifier classifier = new Classifier();
        events.accept(classifier);
        classifier.markFaultlessLosses();
    }

    /**
     * Whether the arrival or loss at this position belongs to a duplicate of a message. The copy that arrives first
     * counts as the original. If no copy arrives, the copy that is lost first counts as the original.
     */
    public boolean isDuplicate(long position) {
        return duplicates.get(Math.toIntExact(position));
    }

    /**
     * Whether the loss at this position has happened without a fault. The receiver had simply left, as all nodes and
     * clients do at the end of a run.
     */
    public boolean isLossWithoutFault(long position) {
        return faultlessLosses.get(Math.toIntExact(position));
    }

    /** Whether an {@link Event.Late} really delays its message, or an arrival was overtaken on its link. */
    public boolean isDelay(long position) {
        return delays.get(Math.toIntExact(position));
    }

    /**
     * Returns a journal that passes events on to the listener, without duplicates and faultless losses. Each message
     * then arrives once, is lost once to a fault, or stays in flight. The result counts positions, so it is good for
     * only one replay.
     */
    public Journal filter(Journal listener) {
        AtomicLong nextPosition = new AtomicLong();
        return (nanos, event) -> {
            long position = nextPosition.getAndIncrement();
            if (!isDuplicate(position) && !isLossWithoutFault(position)) {
                listener.record(nanos, event);
            }
        };
    }

    private record Loss(int position, Event.Lost event) {}

    /** Reads the journal, and fills in the three sets of positions. */
    private final class Classifier implements Journal {

        /** For each message that has not arrived so far, by its id, the position at which it was sent. */
        private final Map<Long, Integer> sendPositions = new HashMap<>();

        /** For each message that has not arrived so far, by its id, its first loss. */
        private final Map<Long, Loss> firstLosses = new HashMap<>();

        /** By sender and receiver, the highest id that has arrived. Ids grow in the order of sending. */
        private final Map<List<String>, Long> newestArrivals = new HashMap<>();

        /** The nodes that a fault has killed, and that have not been restarted since. */
        private final Set<String> downNodes = new HashSet<>();

        /** For each node that was killed, the position of its latest restart. */
        private final Map<String, Integer> restartPositions = new HashMap<>();

        /** The position of the current event. */
        private int position;

        @Override
        public void record(long nanos, Event event) {
            switch (event) {
                case Event.Send send -> sendPositions.put(send.id(), position);
                case Event.Recv recv -> noteArrival(recv);
                case Event.Lost lost -> noteLoss(lost);
                case Event.Late late -> delays.set(position, late.untilNanos() - nanos >= MIN_DELAY_NANOS);
                case Event.Fault fault when fault.begins() && fault.type().has(Property.LOSES_MEMORY) ->
                        downNodes.addAll(fault.target().nodes());
                case Event.NodeChange change when change.state() == Event.State.STARTED -> noteStart(change.node());
                default -> {}
            }
            position++;
        }

        private void noteStart(String node) {
            boolean isRestart = downNodes.remove(node);
            if (isRestart) {
                restartPositions.put(node, position);
            }
        }

        private void noteArrival(Event.Recv recv) {
            boolean isFirstArrival = sendPositions.remove(recv.id()) != null;
            if (isFirstArrival) {
                Loss earlierLoss = firstLosses.remove(recv.id());
                if (earlierLoss != null) {
                    duplicates.set(earlierLoss.position); // the message has arrived after all, so only a copy was lost
                }
            } else {
                duplicates.set(position);
            }

            long newestId = newestArrivals.merge(List.of(recv.src(), recv.dest()), recv.id(), Math::max);
            boolean wasOvertaken = newestId > recv.id();
            delays.set(position, wasOvertaken);
        }

        private void noteLoss(Event.Lost lost) {
            boolean hasArrived = !sendPositions.containsKey(lost.id());
            if (hasArrived || firstLosses.containsKey(lost.id())) {
                duplicates.set(position);
            } else {
                firstLosses.put(lost.id(), new Loss(position, lost));
            }
        }

        /**
         * Marks the losses that no fault explains. For example, a node replies to a client that has already left. The
         * receiver was gone, but not because of a kill.
         */
        private void markFaultlessLosses() {
            firstLosses.forEach((id, loss) -> {
                boolean wasReceiverGone = loss.event.why() == Event.Loss.DEAD;
                boolean mayBeDueToKill = wasDownAtOrAfter(loss.event.dest(), sendPositions.get(id));
                faultlessLosses.set(loss.position, wasReceiverGone && !mayBeDueToKill);
            });
        }

        /** Whether a kill has kept a node down at this position, or at any later one. */
        private boolean wasDownAtOrAfter(String node, int sendPosition) {
            if (downNodes.contains(node)) {
                return true;
            }
            Integer restartPosition = restartPositions.get(node);
            return restartPosition != null && restartPosition >= sendPosition;
        }
    }
}
