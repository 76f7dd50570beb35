package bench.search.races;

import module java.base;

/**
 * Two accesses of different goroutines to the same memory that nothing orders. At least one is a write.
 *
 * @param isFatal whether Go ends the process if they coincide, as it does for a map
 */
public record DataRace(Access earlier, Access later, boolean isFatal) {

    /** An access, at the innermost line of the user's own source. */
    public record Access(boolean isWrite, Path file, int line) {}

    /** The one or two lines. Races between the same lines are one mistake. */
    Set<String> lines() {
        return Stream.of(earlier, later).map(access -> access.file + ":" + access.line).collect(Collectors.toSet());
    }
}
