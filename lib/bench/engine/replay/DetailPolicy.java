package bench.engine.replay;

import module java.base;
import bench.engine.replay.NodeTimeline.Step;
import bench.engine.replay.Turn.Trigger;
import bench.history.Cause;
import bench.history.Event;

/**
 * Decides how often a replayed node's state is read during a turn. Reading is costly, so that depends on how much the
 * turn matters, and on the budget that is left.
 *
 * <p>A turn matters if it sends or receives a message of the <em>trace</em>, the explanation that the user sees. It
 * also matters if it lies on the <em>trail</em>, the span of time in which the trace follows one write.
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

    /** Returns the detail for a turn that begins now. This may count the turn against the {@link StateBudget}. */
    Detail chooseDetail(Trigger trigger, long nowNanos) {
        boolean isOnTrail = plan.isOnTrail(nowNanos);
        boolean mattersToTrace = mattersToTrace(trigger, nowNanos);
        if (!mattersToTrace && !isOnTrail) {
            return Detail.NONE;
        }
        if (handlesMainMessage(trigger, nowNanos)) {
            return Detail.EACH_LINE; // even if the budget admits no more turns
        }

        // A turn that is only on the trail has no step, so a user misses nothing if it is refused.
        StateBudget budget = plan.stateBudget();
        boolean isAdmitted = mattersToTrace ? budget.admitTurn() : !budget.isSpent();
        if (isAdmitted) {
            return Detail.EACH_LINE;
        }
        return isOnTrail && budget.allowsTrail() ? Detail.WHOLE_TURN : Detail.NONE;
    }

    private boolean mattersToTrace(Trigger trigger, long nowNanos) {
        if (plan.isAfterTrace(nowNanos)) {
            return false;
        }
        Event.Send input = receivedMessages.get(trigger.cause());
        if (input != null) {
            return plan.watches(input);
        }
        // The turn is that of a timer. In a large run, it matters only if it sends a message of the trace.
        return switch (plan.scope()) {
            case WHOLE -> true;
            case SAMPLE -> false;
            case SELECTION, TRAIL, FIRST_TRY -> isAboutToSend(plan::watches, nowNanos);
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
