package bench.report.cost;

import module java.base;
import bench.report.cost.Profile.SourceLine;

/**
 * What a replay of a part of a run has recorded about its messages, beyond what the journal has. Each map is keyed by
 * message id, and lacks the messages for which nothing was recorded.
 *
 * @param sentAt     the source line that sent a message
 * @param wakers     the timer, or the call such as a sleep, whose end let a message be sent
 * @param isUseless  whether a message changed no field of its receiver, and asked it for nothing
 * @param isTimedOut whether nothing waited for a reply any more when it arrived
 * @param listing    the source lines that the maps name, with their indentation, and the lines next to them
 */
public record Sample(
        Map<Long, SourceLine> sentAt,
        Map<Long, Route.Waker> wakers,
        Map<Long, Boolean> isUseless,
        Map<Long, Boolean> isTimedOut,
        Set<SourceLine> listing) {

    /** The sample of a run that was not replayed. */
    public static final Sample NONE = new Sample(Map.of(), Map.of(), Map.of(), Map.of(), Set.of());
}
