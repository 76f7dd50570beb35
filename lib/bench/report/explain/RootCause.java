package bench.report.explain;

import module java.base;

/**
 * What the journal proves to be the reason for a violation.
 *
 * @param lines      say which node did it, and when
 * @param messages   the numbers of those that did it
 * @param operations the positions of those that first show it
 * @param hint       the name of what to do about it, in {@code hints.txt}; null if no advice is proven
 */
public record RootCause(List<String> lines, List<Long> messages, List<Integer> operations, String hint) {

    public RootCause(List<String> lines, List<Long> messages, String hint) {
        this(lines, messages, List.of(), hint);
    }

    /** This cause, followed by a deeper one if there is any. The advice is that of the deeper one. */
    public RootCause and(Optional<RootCause> deeper) {
        return deeper.map(more -> new RootCause(Stream.concat(lines.stream(), more.lines.stream()).toList(),
                Stream.concat(messages.stream(), more.messages.stream()).distinct().toList(), operations, more.hint))
                .orElse(this);
    }
}
