package bench.search.races;

import module java.base;

/**
 * A data race that Go's race detector has reported: two goroutines access the same memory without synchronization, and
 * at least one of them writes.
 *
 * @param isFatal whether Go ends the process if the two accesses coincide, as it does for a map
 */
public record DataRace(Access earlier, Access later, boolean isFatal) {

    /** A read or a write, located at the innermost frame of its stack that is in the user's own source. */
    public record Access(boolean isWrite, Path file, int line) {}

    /** Returns the one or two source lines, as {@code file:line}. Races with the same lines count as one bug. */
    Set<String> lines() {
        return Stream.of(earlier, later).map(access -> access.file + ":" + access.line).collect(Collectors.toSet());
    }
}
