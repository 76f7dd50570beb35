package bench.report.explain.trace.describe;

import module java.base;
import bench.base.text.Printable;
import bench.base.text.Times;
import bench.engine.replay.Turn;
import bench.history.Event;
import bench.report.explain.trace.Flow.Fate;
import bench.report.explain.trace.Flow.Remark;
import bench.report.explain.trace.Trace;
import bench.report.explain.trace.fold.Fold;
import bench.report.explain.trace.timeline.Entry;
import bench.report.explain.trace.timeline.MessageEntry;
import bench.report.explain.trace.timeline.Timeline;
import bench.report.explain.trace.timeline.TurnEntries;

/**
 * Writes the remarks beside the steps of a trace, such as {@code dropped by the partition} or {@code 3× until 1.500}.
 *
 * @param tryLabels labels such as {@code try 2 of 60}, for requests that stand for many repeated ones
 */
record StepRemarks(Timeline timeline, TurnEntries turnEntries, StepLines lines, Map<Entry, String> tryLabels) {

    /** A request that arrives within 100 ms of the end of a run may just not have its reply yet. */
    private static final long REPLY_TIME_NANOS = 100_000_000;

    /** Stands for a remark that does not apply. Like any remark with an empty text, it is left out. */
    private static final Remark NO_REMARK = new Remark("", false);

    List<Remark> forSeries(Fold step) {
        return remarks(endTimeRemark(step));
    }

    List<Remark> forPeriodicEvents(Fold step) {
        return remarks(countLosses(step), noteIfNothingChanges(step), endTimeRemark(step));
    }

    /** Returns the remarks on a step that is neither a message nor a summary. */
    List<Remark> forOtherEvent(Fold step) {
        Remark deadlock = step.first().kind() == Trace.Kind.DEADLOCK ? fault("a deadlock") : NO_REMARK;
        return remarks(deadlock, countRepetitions(step));
    }

    /**
     * Returns the remarks on a step that shows a message.
     *
     * @param crossedStep the number of a step above this one that happened after the message was sent, and that could
     *                    be mistaken for its cause; or {@link FlowBuilder#NO_STEP}
     */
    List<Remark> forMessage(Fold step, MessageEntry message, int crossedStep) {
        Remark heldBack = message.isLate() && !message.hasArrived() ? fault("held back") : NO_REMARK;
        Remark fate = describeFate(FlowBuilder.fateOf(message), message);
        Remark crossing = noteCrossing(step, message, crossedStep);
        Remark ofStore = fault(message.storeRemark());
        Remark ignored = lines.lineThatIgnored(step).isPresent() ? plain("changes nothing") : NO_REMARK;
        Remark whichTry = plain(tryLabels.getOrDefault(message, ""));
        return remarks(heldBack, fate, crossing, ofStore, ignored, whichTry, countRepetitions(step));
    }

    /** Says before which step a message was sent, unless the remark on a late message gives the time already. */
    private static Remark noteCrossing(Fold step, MessageEntry message, int crossedStep) {
        boolean isSendTimeShown = FlowBuilder.fateOf(message) == Fate.LATE && tookVisibleTime(message);
        if (crossedStep == FlowBuilder.NO_STEP || isSendTimeShown) {
            return NO_REMARK;
        }
        String subject = step.reply().isPresent() ? "the request was " : "";
        return plain(subject + "sent before step " + crossedStep);
    }

    /** Whether the times of sending and arrival still differ once they are rounded for printing. */
    private static boolean tookVisibleTime(MessageEntry message) {
        return !Times.exact(message.begin.nanos()).equals(Times.exact(message.nanos()));
    }

    private Remark describeFate(Fate fate, MessageEntry message) {
        String sendTime = Times.exact(message.begin.nanos());
        return switch (fate) {
            case LOST -> fault(describeLoss(message.loss().orElseThrow()));
            case DUPLICATED -> fault("a duplicate");
            case LATE -> fault(tookVisibleTime(message) ? "late: sent at " + sendTime : "overtaken");
            case IN_FLIGHT -> timeline.endsWith(message) ? NO_REMARK : plain("still in flight at the end");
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
        boolean hadTimeForReply = timeline.endNanos() - message.nanos() > REPLY_TIME_NANOS;
        if (!message.wantsReply || message.reply().isPresent() || !hadTimeForReply) {
            return false;
        }

        // A msg_id alone proves little: nodes may number messages that they confirm in another way, or not at all.
        // But the helper numbers only calls. A script on the helper is known by the fields that its replay records.
        boolean isSentByScript = turnEntries.turnThatProduced(message).flatMap(Turn::fields).isPresent();
        return message.isClientRequest() || timeline.answeredTypes.contains(message.type()) || isSentByScript;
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
                arrivals.allMatch(turnEntries::changesNothing)
                        && periodic.entries().stream().anyMatch(turnEntries::changesNothing);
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
