package bench.report.cost;

import module java.base;
import bench.report.cost.Profile.SourceLine;

/**
 * What a replay of a part of a run has recorded, by the numbers of messages.
 *
 * @param isUseless  whether a message changed no field of its receiver, and asked it for nothing
 * @param isTimedOut whether nothing waited for a reply any more
 */
public record Sample(Map<Long, SourceLine> sentAt, Map<Long, Boolean> isUseless, Map<Long, Boolean> isTimedOut) {
    public static final Sample NONE = new Sample(Map.of(), Map.of(), Map.of());
}
