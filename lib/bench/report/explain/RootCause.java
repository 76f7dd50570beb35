package bench.report.explain;

import module java.base;

/**
 * What the journal proves to be the reason for a violation.
 *
 * @param lines      say which node did it, and when
 * @param messages   the numbers of those that did it
 * @param operations the positions of those that first show it
 * @param hint       the name of what to do about it, in {@code hints.txt}; null if the usual hint fits
 */
public record RootCause(List<String> lines, List<Long> messages, List<Integer> operations, String hint) {

    public RootCause(List<String> lines, List<Long> messages, String hint) {
        this(lines, messages, List.of(), hint);
    }
}
