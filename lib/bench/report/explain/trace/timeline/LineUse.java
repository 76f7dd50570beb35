package bench.report.explain.trace.timeline;

import module java.base;
import bench.engine.replay.Turn;
import bench.finding.Frame;
import bench.history.Cause;

/**
 * Statistics on when each source line was executed in a replay. They tell the lines that are specific to one type of
 * message from those that run for every message.
 *
 * @param dispatchLines the lines with which the program takes any message, such as its loop over stdin
 * @param startupLines  the lines that the program executes before it gets init
 * @param messageTypes  by line, the types of message for which the line was executed, apart from init
 * @param turnCounts    by line, how many turns have executed it
 */
public record LineUse(
        Set<Frame> dispatchLines,
        Set<Frame> startupLines,
        Map<Frame, Set<String>> messageTypes,
        Map<Frame, Long> turnCounts) {

    /**
     * Collects the statistics of these turns.
     *
     * @param deliveries by message, the turn in which its receiver handled it
     * @param hasOwnLoop whether the program runs in-process, and reads its messages itself
     */
    static LineUse of(List<Turn> turns, Map<MessageEntry, Turn> deliveries, boolean hasOwnLoop) {
        Map<Frame, Set<String>> messageTypes = findMessageTypes(deliveries);

        Set<Frame> dispatchLines = findDispatchLines(deliveries, hasOwnLoop);
        // A line that sets a timer during init can also be the timer's whole function. It then does real work.
        linesOf(turns, turn -> turn.cause() == Cause.TIMER && turn.lines().size() == 1)
                .filter(line -> !messageTypes.containsKey(line))
                .forEach(dispatchLines::remove);

        Map<Frame, Long> turnCounts =
                turns.stream()
                        .flatMap(turn -> turn.lines().stream())
                        .collect(Collectors.groupingBy(line -> line, Collectors.counting()));
        return new LineUse(dispatchLines, findStartupLines(turns, hasOwnLoop), messageTypes, turnCounts);
    }

    private static Map<Frame, Set<String>> findMessageTypes(Map<MessageEntry, Turn> deliveries) {
        Map<Frame, Set<String>> messageTypes = new HashMap<>();
        deliveries.forEach((message, turn) -> {
            if (!message.isInit()) {
                for (Frame line : turn.lines()) {
                    messageTypes.computeIfAbsent(line, _ -> new HashSet<>()).add(message.type());
                }
            }
        });
        return messageTypes;
    }

    /**
     * Returns the lines that run for init, which approximate the lines that run for any message. A script has no such
     * lines, because its message loop is in the helper.
     */
    private static Set<Frame> findDispatchLines(Map<MessageEntry, Turn> deliveries, boolean hasOwnLoop) {
        Set<Frame> dispatchLines = new HashSet<>();
        deliveries.forEach((message, turn) -> {
            boolean isScript = turn.fields().isPresent() && !hasOwnLoop;
            if (message.isInit() && !isScript) {
                dispatchLines.addAll(turn.lines());
            }
        });
        return dispatchLines;
    }

    private static Set<Frame> findStartupLines(List<Turn> turns, boolean hasOwnLoop) {
        Set<Frame> startupLines = new LinkedHashSet<>(linesOf(turns, turn -> turn.cause() == Cause.START).toList());
        if (hasOwnLoop) {
            // A line that registers a lambda also runs the lambda later, and must not look like a part of the loop.
            linesOf(turns, turn -> turn.cause() != Cause.START).forEach(startupLines::remove);
        }
        return startupLines;
    }

    private static Stream<Frame> linesOf(List<Turn> turns, Predicate<Turn> isWanted) {
        return turns.stream().filter(isWanted).flatMap(turn -> turn.lines().stream());
    }

    /**
     * Returns the line that is most specific to this turn: the one that ran for the fewest types of message, then the
     * one that ran in the fewest turns, and then the last. Empty if the turn has executed only dispatch lines.
     */
    public Optional<Frame> mostSpecificLine(Turn turn) {
        Comparator<Frame> rarestFirst = Comparator.comparingInt(this::countMessageTypes).thenComparing(turnCounts::get);
        return turn.lines().reversed().stream().filter(line -> !dispatchLines.contains(line)).min(rarestFirst);
    }

    private int countMessageTypes(Frame line) {
        return messageTypes.getOrDefault(line, Set.of()).size();
    }
}
