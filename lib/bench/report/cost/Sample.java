package bench.report.cost;

import module java.base;
import bench.report.cost.Profile.SourceLine;

/**
 * What a replay of a part of a run has recorded, by the numbers of messages.
 *
 * @param wakers     the timer or the call whose end let a message be sent
 * @param isUseless  whether a message changed no field of its receiver, and asked it for nothing
 * @param isTimedOut whether nothing waited for a reply any more
 * @param listing    the lines that are named here, with their indentation, and those next to them
 */
public record Sample(
        Map<Long, SourceLine> sentAt,
        Map<Long, Route.Waker> wakers,
        Map<Long, Boolean> isUseless,
        Map<Long, Boolean> isTimedOut,
        Set<SourceLine> listing) {
    public static final Sample NONE = new Sample(Map.of(), Map.of(), Map.of(), Map.of(), Set.of());
}
