package bench.engine.replay;

import module java.base;
import bench.engine.replay.NodeTimeline.Step;
import bench.engine.replay.ReplayPlan.Moment;
import bench.engine.replay.Turn.Trigger;
import bench.history.Cause;
import bench.history.Event;

/**
 * Decides how often a replayed node's state is read during a turn. Reading is costly, so that depends on how much the
 * turn matters, and on the budget that is left.
 *
 * <p>The state is read after each line of a turn that the <em>trace</em> shows, the explanation that the user sees. On
 * the <em>trail</em>, the span of time in which the trace follows one write, it is read around every other turn, too.
 * That tells which of them the trace should show.
 */
final class DetailPolicy {

    /** When the node's state is read. */
    enum Detail {
        /** After each line of source code that the turn executes. */
        EACH_LINE,
        /** Only before and after the turn. */
        WHOLE_TURN,
        NONE
    }

    private final ReplayPlan plan;
    private final Collection<Step> remainingSteps;
    private final Map<Cause, Event.Send> receivedMessages;

    /**
     * @param remainingSteps   a view of the node's steps that are yet to be replayed, in their original order
     * @param receivedMessages a view of the messages that the node has been given, by their arrivals
     */
    DetailPolicy(ReplayPlan plan, Collection<Step> remainingSteps, Map<Cause, Event.Send> receivedMessages) {
        this.plan = plan;
        this.remainingSteps = remainingSteps;
        this.receivedMessages = receivedMessages;
    }

    /** Returns the detail for a turn that begins now. */
    Detail chooseDetail(Trigger trigger, Moment now) {
        if (isShown(trigger, now)) {
            boolean isAdmitted = handlesMainMessage(trigger, now.nanos()) || plan.budget().admitCopy();
            return isAdmitted ? Detail.EACH_LINE : Detail.NONE;
        }
        return plan.isOnTrail(now.nanos()) && plan.budget().admitCopy() ? Detail.WHOLE_TURN : Detail.NONE;
    }

    private boolean isShown(Trigger trigger, Moment now) {
        if (plan.isAfterTrace(now.nanos())) {
            return false;
        }
        Event.Send input = receivedMessages.get(trigger.cause());
        if (input != null) {
            return plan.watches(input);
        }
        // The turn is that of a timer.
        return switch (plan.scope()) {
            case WHOLE -> true;
            case SAMPLE -> false;
            case SELECTION -> plan.showsTimerAt(now) || isAboutToSend(plan::watches, now.nanos());
        };
    }

    /** Whether a turn sends, receives, or continues to handle one of the trace's main messages. */
    private boolean handlesMainMessage(Trigger trigger, long nowNanos) {
        return isAboutToSend(plan::isMain, nowNanos)
                || isArrivalOfMainMessage(trigger.cause())
                || isArrivalOfMainMessage(trigger.task().origin());
    }

    private boolean isArrivalOfMainMessage(Cause cause) {
        Event.Send message = receivedMessages.get(cause);
        return message != null && plan.isMain(message);
    }

    /** Whether one of the messages that the node is expected to send now meets a condition. */
    private boolean isAboutToSend(Predicate<Event.Send> condition, long nowNanos) {
        return remainingSteps.stream()
                .takeWhile(step -> step.isOutput() && step.nanos() <= nowNanos)
                .anyMatch(step -> step.event() instanceof Event.Send send && condition.test(send));
    }
}
