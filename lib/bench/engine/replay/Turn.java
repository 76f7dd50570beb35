package bench.engine.replay;

import module java.base;
import bench.finding.Frame;

/**
 * What a node did in a replay, from the moment at which something woke it until it waited again.
 *
 * @param message    the number of the message that woke it; empty unless that is its trigger
 * @param sent       the numbers of the messages that it sent; -1 for a line that the network refused
 * @param lines      those that it executed, each once; none if the language does not report them
 * @param lastBranch the last of them that decided between branches
 * @param timeout    the rpc whose time ran out
 * @param effects    changes of fields, files that shrank, and exceptions that it caught
 * @param fields     the text of each field afterwards; empty if they were not read
 * @param logged     the line that logged each text
 */
public record Turn(String node, long nanos, Trigger trigger, OptionalLong message, List<Long> sent, List<Frame> lines,
                   Optional<Frame> lastBranch, Optional<Effect> timeout, List<Effect> effects,
                   Change change, Optional<Map<String, String>> fields, Map<String, Frame> logged) {

    public enum Trigger {
        START, MESSAGE, TIMER, END_OF_PAUSE
    }

    /** Whether it has changed the node's fields or files. That is unknown unless all of them were read. */
    public enum Change {
        NONE, UNKNOWN, SOME
    }

    /**
     * @param subject what is affected, such as {@code n0.seen}
     * @param text    such as {@code n0.seen: +7}
     */
    public record Effect(String subject, String text, Optional<Frame> line) {

        private Effect withLines(Function<Frame, Optional<Frame>> mapping) {
            return new Effect(subject, text, line.flatMap(mapping));
        }
    }

    /** This turn and the next one, which a process takes at the same moment to write the rest of its output. */
    Turn followedBy(Turn next) {
        Map<String, Frame> allLogged = new HashMap<>(logged);
        allLogged.putAll(next.logged);
        return new Turn(node, nanos, trigger, message, both(sent, next.sent), both(lines, next.lines),
                next.lastBranch.or(() -> lastBranch), timeout.or(next::timeout), both(effects, next.effects),
                Collections.max(List.of(change, next.change)), next.fields.or(() -> fields), allLogged);
    }

    private static <T> List<T> both(List<T> first, List<T> second) {
        return Stream.concat(first.stream(), second.stream()).distinct().toList();
    }

    /** Replaces each line, or leaves it out. */
    public Turn withLines(Function<Frame, Optional<Frame>> mapping) {
        Map<String, Frame> mapped = new HashMap<>();
        logged.forEach((text, line) -> mapping.apply(line).ifPresent(own -> mapped.put(text, own)));
        return new Turn(node, nanos, trigger, message, sent,
                lines.stream().flatMap(line -> mapping.apply(line).stream()).toList(), lastBranch.flatMap(mapping),
                timeout.map(effect -> effect.withLines(mapping)),
                effects.stream().map(effect -> effect.withLines(mapping)).toList(), change, fields, mapped);
    }
}
