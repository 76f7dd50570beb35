package bench.report.explain.trace.describe;

import module java.base;
import bench.history.Event;
import bench.report.explain.FaultSummary;
import bench.report.explain.trace.Flow;
import bench.report.explain.trace.Flow.Fate;
import bench.report.explain.trace.Flow.Mishap;
import bench.report.explain.trace.Flow.Remark;
import bench.report.explain.trace.fold.Fold;
import bench.report.explain.trace.timeline.Entry;
import bench.report.explain.trace.timeline.MessageEntry;
import bench.run.log.LogReader;

/**
 * Works out the {@link Flow} of each step of a trace: who takes part, what became of the step's message, and in which
 * step the message's arrow begins. {@link StepRemarks} adds the remarks.
 *
 * @param steps all steps of the trace, in order
 */
record FlowBuilder(List<Fold> steps, List<String> nodes, ClientNames names, StepRemarks remarks) {

    /** The value of {@link Flow#sentBefore} for an arrow that begins and ends in its own step. */
    static final int NO_STEP = 0;

    Flow flowOf(Fold step) {
        if (step.form == Fold.Form.SERIES) {
            return messageFlow("…", step, Fate.DELIVERED, NO_STEP, remarks.forSeries(step));
        }
        if (step.form == Fold.Form.PERIODIC) {
            return ofPeriodicEvents(step);
        }
        return step.first() instanceof MessageEntry message ? ofMessage(step, message) : ofOtherEvent(step);
    }

    private Flow ofPeriodicEvents(Fold step) {
        Set<String> parties = new HashSet<>(receiversOf(step));
        step.entries().forEach(entry -> parties.add(entry.src));
        List<String> busyNodes = nodes.stream().filter(parties::contains).sorted().toList();

        return flowWithoutMessage(busyNodes, /* isFault= */ false, remarks.forPeriodicEvents(step));
    }

    private Flow ofOtherEvent(Fold step) {
        Entry event = step.first();
        List<String> places =
                switch (event) {
                    case Entry.Fault fault -> FaultSummary.nodesHitBy(fault.event, nodes);
                    case Entry.Replayed _ -> receiversOf(step);
                    default -> List.of(names.nameOf(event.src, event));
                };

        boolean isException = event instanceof Entry.Log log && LogReader.exceptionIn(log.event).isPresent();
        boolean isFault = event.isFault() || isException;
        return flowWithoutMessage(places, isFault, remarks.forOtherEvent(step));
    }

    private Flow ofMessage(Fold step, MessageEntry message) {
        Fate fate = fateOf(message);

        // A message is shown where it arrived, so these steps above it happened while it was in flight.
        List<Fold> stepsInFlight =
                steps.subList(0, steps.indexOf(step)).stream()
                        .filter(above -> above.first().position() > message.begin.position())
                        .toList();
        int crossedStep = firstMisleadingStep(stepsInFlight, message);
        List<Remark> messageRemarks = remarks.forMessage(step, message, crossedStep);

        // The arrow of a slow message spans its whole flight. Other arrows slope only where a reader could be misled.
        boolean isSlow = fate == Fate.LATE || fate == Fate.DUPLICATED;
        int sentBefore = isSlow ? numberOf(step) - stepsInFlight.size() : crossedStep;
        return messageFlow(names.nameOf(message.src, message), step, fate, sentBefore, messageRemarks);
    }

    private Flow messageFlow(String sender, Fold step, Fate fate, int sentBefore, List<Remark> remarks) {
        Optional<Mishap> mishap = step.first() instanceof MessageEntry message ? mishapOf(message) : Optional.empty();
        return new Flow(List.of(sender), receiversOf(step), fate, sentBefore, /* isFault= */ false, remarks, mishap);
    }

    private Optional<Mishap> mishapOf(MessageEntry message) {
        if (message.isLostTo(Event.Loss.CUT)) {
            return Optional.of(Mishap.DROPPED);
        }
        // A write gets a remark only for an overwrite. That counts even if both values are equal, as two sums can be.
        if (message.type().equals("write") && !message.storeRemark().isEmpty()) {
            return Optional.of(Mishap.OVERWRITE);
        }
        return isAbandonedCas(message) ? Optional.of(Mishap.ABANDONED_CAS) : Optional.empty();
    }

    /** Whether a store has refused a compare-and-set, and its sender has sent no other for the same request. */
    private boolean isAbandonedCas(MessageEntry message) {
        boolean isRefusedCas = isCas(message) && message.reply().filter(MessageEntry::isError).isPresent();
        if (!isRefusedCas) {
            return false;
        }
        return MessageEntry.messagesIn(remarks.timeline().entries)
                .filter(other -> other.position() > message.position() && isCas(other))
                .noneMatch(later -> later.src.equals(message.src) && later.owner.equals(message.owner));
    }

    private static boolean isCas(MessageEntry message) {
        return message.isToService() && message.type().equals("cas");
    }

    private static Flow flowWithoutMessage(List<String> places, boolean isFault, List<Remark> remarks) {
        return new Flow(places, List.of(), Fate.NO_MESSAGE, NO_STEP, isFault, remarks, Optional.empty());
    }

    private List<String> receiversOf(Fold step) {
        return step.entries().stream().map(entry -> names.nameOf(entry.dest, entry)).distinct().sorted().toList();
    }

    private int numberOf(Fold step) {
        return steps.indexOf(step) + 1;
    }

    /**
     * Returns the number of the first step that a reader could mistake for a cause of this message, or {@link #NO_STEP}
     * if there is none. Such a step is shown above the message, although it happened after the message was sent. For
     * example, n1 sends its values, then receives 7, and then its message arrives. Without a hint, the message seems to
     * have left out 7.
     */
    private int firstMisleadingStep(List<Fold> stepsInFlight, MessageEntry message) {
        boolean isExchangeWithBench = message.involvesClient() && message.owner.operation().isEmpty();
        if (isExchangeWithBench) {
            return NO_STEP;
        }

        for (Fold step : stepsInFlight) {
            if (!step.isSummary() && step.eventsAndReply().anyMatch(event -> couldHaveInfluenced(event, message))) {
                return numberOf(step);
            }
        }
        return NO_STEP;
    }

    /** Whether an event could have changed a message, had it come before the message was sent. */
    private static boolean couldHaveInfluenced(Entry event, MessageEntry message) {
        boolean isUndelivered = event instanceof MessageEntry other && !other.hasArrived();
        boolean reachesSender = event.dest.equals(message.src) && !isUndelivered && !(event instanceof Entry.Log);
        boolean answersClient = event.involvesClient() && !event.isClientRequest();
        return event.isFault() || reachesSender || (message.isClientRequest() && answersClient);
    }

    /** Returns what became of a message. */
    static Fate fateOf(MessageEntry message) {
        if (!message.hasArrived()) {
            return message.loss().isPresent() ? Fate.LOST : Fate.IN_FLIGHT;
        }
        if (message.isDuplicate) {
            return Fate.DUPLICATED;
        }
        return message.isDelayed() ? Fate.LATE : Fate.DELIVERED;
    }
}
