package bench.search.shrink;

import module java.base;
import bench.net.nemesis.CausalMishap;

/**
 * When everything arrived in a run. A scenario that keeps to it stays the same when unrelated operations are left out,
 * although their messages no longer hold up others, or use up random latencies.
 *
 * @param mishaps   those of the run, and a delay for each other message between nodes
 * @param callNanos by the index of a call, when it must begin for its first request to arrive as it did
 */
public record Timetable(List<CausalMishap> mishaps, Map<Integer, Long> callNanos) {
    public static final Timetable NONE = new Timetable(List.of(), Map.of());
}
