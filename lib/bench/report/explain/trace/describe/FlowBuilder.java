package bench.report.explain.trace.describe;

import module java.base;
import bench.base.text.Printable;
import bench.base.text.Times;
import bench.engine.replay.Turn;
import bench.history.Event;
import bench.report.explain.FaultSummary;
import bench.report.explain.trace.Flow;
import bench.report.explain.trace.Flow.Fate;
import bench.report.explain.trace.Flow.Mishap;
import bench.report.explain.trace.Flow.Remark;
import bench.report.explain.trace.Trace;
import bench.report.explain.trace.choose.Selection;
import bench.report.explain.trace.fold.Fold;
import bench.report.explain.trace.timeline.Entry;
import bench.report.explain.trace.timeline.MessageEntry;
import bench.run.log.LogReader;

/**
 * Works out the {@link Flow} of each step of a trace: who takes part, what became of the step's message, in which step
 * the message's arrow begins, and the remarks, such as {@code dropped by the partition} or {@code 3× until 1.500}.
 *
 * @param steps all steps of the trace, in order
 */
record FlowBuilder(Selection selection, List<Fold> steps, List<String> nodes, ClientNames names, StepLines lines) {

    /** The value of {@link Flow#sentBefore} for an arrow that begins and ends in its own step. */
    private static final int NO_STEP = 0;

    /** A request that arrives within 100 ms of the end of a run may just not have its reply yet. */
    private static final long REPLY_TIME_NANOS = 100_000_000;

    /** Stands for a remark that does not apply. Like any remark with an empty text, it is left out. */
    private static final Remark NO_REMARK = new Remark("", false);

    Flow flowOf(Fold step) {
        if (step.form == Fold.Form.SERIES) {
            return messageFlow("…", step, Fate.DELIVERED, NO_STEP, remarks(endTimeRemark(step)));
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

        List<Remark> remarks = remarks(countLosses(step), noteIfNothingChanges(step), endTimeRemark(step));
        return flowWithoutMessage(busyNodes, /* isFault= */ false, remarks);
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
        Remark deadlock = event.kind() == Trace.Kind.DEADLOCK ? fault("a deadlock") : NO_REMARK;
        return flowWithoutMessage(places, isFault, remarks(deadlock, countRepetitions(step)));
    }

    private Flow ofMessage(Fold step, MessageEntry message) {
        Fate fate = fateOf(message);

        // A message is shown where it arrived, so these steps above it happened while it was in flight.
        List<Fold> stepsInFlight =
                steps.subList(0, steps.indexOf(step)).stream()
                        .filter(above -> above.first().position() > message.begin.position())
                        .toList();
        int crossedStep = firstMisleadingStep(stepsInFlight, message);
        List<Remark> messageRemarks = remarksOnMessage(step, message, crossedStep);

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
        if (message.type().equals("write") && message.storeOutcome().hasRemark()) {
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
        return MessageEntry.messagesIn(selection.timeline.entries)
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
    private static Fate fateOf(MessageEntry message) {
        if (!message.hasArrived()) {
            return message.loss().isPresent() ? Fate.LOST : Fate.IN_FLIGHT;
        }
        if (message.isDuplicate) {
            return Fate.DUPLICATED;
        }
        return message.isDelayed() ? Fate.LATE : Fate.DELIVERED;
    }

    // ---- remarks ----

    /** @param crossedStep the result of {@link #firstMisleadingStep} */
    private List<Remark> remarksOnMessage(Fold step, MessageEntry message, int crossedStep) {
        Remark heldBack = message.isLate && !message.hasArrived() ? fault("held back") : NO_REMARK;
        Remark fate = describeFate(message);
        Remark crossing = noteCrossing(step, message, crossedStep);
        Remark ofStore = fault(message.storeOutcome().remark());
        Remark ignored = lines.lineThatIgnored(step).isPresent() ? plain("changes nothing") : NO_REMARK;
        Remark whichTry = plain(selection.proof.tryLabels.getOrDefault(message, ""));
        return remarks(heldBack, fate, crossing, ofStore, ignored, whichTry, countRepetitions(step));
    }

    /** Says before which step a message was sent, unless the remark on a late message gives the time already. */
    private static Remark noteCrossing(Fold step, MessageEntry message, int crossedStep) {
        boolean isSendTimeShown = fateOf(message) == Fate.LATE && tookVisibleTime(message);
        if (crossedStep == NO_STEP || isSendTimeShown) {
            return NO_REMARK;
        }
        String subject = step.reply().isPresent() ? "the request was " : "";
        return plain(subject + "sent before step " + crossedStep);
    }

    /** Whether the times of sending and arrival still differ once they are rounded for printing. */
    private static boolean tookVisibleTime(MessageEntry message) {
        return !Times.exact(message.begin.nanos()).equals(Times.exact(message.nanos()));
    }

    private Remark describeFate(MessageEntry message) {
        String sendTime = Times.exact(message.begin.nanos());
        return switch (fateOf(message)) {
            case LOST -> fault(describeLoss(message.loss().orElseThrow()));
            case DUPLICATED -> fault("a duplicate");
            case LATE -> fault(tookVisibleTime(message) ? "late: sent at " + sendTime : "overtaken");
            case IN_FLIGHT -> selection.timeline.endsWith(message) ? NO_REMARK : plain("still in flight at the end");
            case DELIVERED, NO_MESSAGE -> isNeverAnswered(message) ? fault("never answered") : NO_REMARK;
        };
    }

    private static String describeLoss(Event.Loss loss) {
        return switch (loss) {
            case CUT -> "dropped by the partition";
            case LOSS -> "dropped";
            case DEAD -> "lost: the receiver is down";
        };
    }

    /** Whether a message should have got a reply, and has not. */
    private boolean isNeverAnswered(MessageEntry message) {
        boolean hadTimeForReply = selection.timeline.endNanos() - message.nanos() > REPLY_TIME_NANOS;
        if (!message.wantsReply || message.reply().isPresent() || !hadTimeForReply) {
            return false;
        }

        // A msg_id alone proves little: nodes may number messages that they confirm in another way, or not at all.
        // But the helper numbers only calls. A script on the helper is known by the fields that its replay records.
        boolean isSentByScript = selection.turnEntries.turnThatProduced(message).flatMap(Turn::fields).isPresent();
        boolean areOthersAnswered = selection.timeline.answeredTypes.contains(message.type());
        return message.isClientRequest() || areOthersAnswered || isSentByScript;
    }

    /**
     * Says how often the step's event happened to each receiver, or in all if that differs between them. For the init
     * of nodes that started at different times, names the last start instead.
     */
    private static Remark countRepetitions(Fold step) {
        Map<String, Long> countsByReceiver =
                step.entries().stream().collect(Collectors.groupingBy(entry -> entry.dest, Collectors.counting()));
        Set<Long> distinctCounts = Set.copyOf(countsByReceiver.values());
        String lastTime = lastTimeOf(step);

        boolean happensOnceEach = distinctCounts.equals(Set.of(1L));
        if (happensOnceEach) {
            boolean isStaggeredStart = step.first().isInit() && !lastTime.equals(Times.exact(step.first().nanos()));
            return isStaggeredStart ? plain("the last at " + lastTime) : NO_REMARK;
        }
        boolean isEqualForAll = distinctCounts.size() == 1;
        String count = isEqualForAll ? distinctCounts.iterator().next() + "×" : step.entries().size() + " in all";
        return plain(count + " until " + lastTime);
    }

    private static Remark endTimeRemark(Fold step) {
        return plain("until " + lastTimeOf(step));
    }

    private static String lastTimeOf(Fold step) {
        return Times.exact(step.entries().getLast().nanos());
    }

    private static Remark countLosses(Fold periodic) {
        long lost = MessageEntry.messagesIn(periodic.entries()).filter(message -> message.loss().isPresent()).count();
        return lost > 0 ? fault(lost + " lost") : NO_REMARK;
    }

    /** Says that periodic events change nothing, if the replay has confirmed that for each message that arrived. */
    private Remark noteIfNothingChanges(Fold periodic) {
        Stream<MessageEntry> arrivals = MessageEntry.messagesIn(periodic.entries()).filter(MessageEntry::hasArrived);
        boolean isConfirmed =
                arrivals.allMatch(selection.turnEntries::changesNothing)
                        && periodic.entries().stream().anyMatch(selection.turnEntries::changesNothing);
        return isConfirmed && periodic.effects().isEmpty() ? plain("changes nothing") : NO_REMARK;
    }

    private static List<Remark> remarks(Remark... candidates) {
        return Stream.of(candidates).filter(remark -> !remark.text().isEmpty()).toList();
    }

    private static Remark plain(String text) {
        return new Remark(Printable.text(text), false);
    }

    /** Returns a remark on something that would not happen in an undisturbed run. */
    private static Remark fault(String text) {
        return new Remark(Printable.text(text), true);
    }
}
