package bench.report.explain.trace.timeline;

import module java.base;
import bench.engine.replay.Turn;
import bench.finding.Frame;
import bench.history.Cause;

/**
 * What a replay has used each source line for.
 *
 * @param plumbing the lines with which a program takes any message, such as its main loop
 * @param ofStart  the lines that it executes before it gets init
 * @param types    by line, the types of message for which it was executed
 * @param counts   by line, how many turns have executed it
 */
public record LineUse(Set<Frame> plumbing, Set<Frame> ofStart, Map<Frame, Set<String>> types, Map<Frame, Long> counts) {

    static LineUse of(List<Turn> turns, Map<MessageEntry, Turn> deliveries, boolean hasOwnLoop) {
        Set<Frame> plumbing = new HashSet<>();
        Map<Frame, Set<String>> types = new HashMap<>();
        deliveries.forEach((message, turn) -> {
            if (!message.isInit()) {
                turn.lines().forEach(line -> types.computeIfAbsent(line, _ -> new HashSet<>()).add(message.type()));
            } else if (turn.fields().isEmpty() || hasOwnLoop) { // a script leaves its loop to the helper
                plumbing.addAll(turn.lines());
            }
        });
        // A line that sets a timer during init can also be the whole function of that timer.
        linesOf(turns, turn -> turn.cause() == Cause.TIMER && turn.lines().size() == 1)
                .filter(line -> !types.containsKey(line))
                .forEach(plumbing::remove);
        Set<Frame> ofStart = new LinkedHashSet<>(linesOf(turns, turn -> turn.cause() == Cause.START).toList());
        if (hasOwnLoop) { // a line that registers a lambda also runs it, and must not look like a part of the loop
            linesOf(turns, turn -> turn.cause() != Cause.START).forEach(ofStart::remove);
        }
        return new LineUse(
                plumbing,
                ofStart,
                types,
                linesOf(turns, _ -> true).collect(Collectors.groupingBy(line -> line, Collectors.counting())));
    }

    private static Stream<Frame> linesOf(List<Turn> turns, Predicate<Turn> wanted) {
        return turns.stream().filter(wanted).flatMap(turn -> turn.lines().stream());
    }

    /** Of the lines that the fewest types of message share, and then the fewest turns, the last. */
    public Optional<Frame> mostSpecific(Turn turn) {
        return turn.lines().reversed().stream()
                .filter(line -> !plumbing.contains(line))
                .min(
                        Comparator.<Frame>comparingInt(line -> types.getOrDefault(line, Set.of()).size())
                                .thenComparing(counts::get));
    }
}
