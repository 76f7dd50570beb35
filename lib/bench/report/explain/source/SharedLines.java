package bench.report.explain.source;

import module java.base;
import bench.report.explain.source.SourceFiles.Line;
import bench.report.index.LinkedMessage;

/**
 * Counts which types of message pass through each line of the user's program. That tells the interesting line, such as
 * the one in the handler for {@code read}, from a line in a {@code send} function that all messages share.
 */
final class SharedLines {

    private static final String INIT_OK = "init_ok";

    /** For each line, the types of the messages whose stack contains it. */
    private final Map<Line, Set<String>> typesByLine = new HashMap<>();

    /** For each call, the types of the messages whose stack contains it. */
    private final Map<Call, Set<String>> typesByCall = new HashMap<>();

    /**
     * A line of a stack, with the line that it called. One line can hold several calls, such as an rpc and the reply in
     * its callback, and the callee tells them apart.
     *
     * @param callee empty for the innermost line
     */
    private record Call(Line line, Optional<Line> callee) {}

    /** Counts the lines in the stack of a message. */
    void add(LinkedMessage message, List<Line> stack) {
        if (message.type().equals("error")) {
            return; // any handler may answer with an error, and that does not make its lines shared
        }
        for (Call call : callsOf(stack)) {
            typesByLine.computeIfAbsent(call.line, _ -> new HashSet<>()).add(message.type());
            typesByCall.computeIfAbsent(call, _ -> new HashSet<>()).add(message.type());
        }
    }

    /** Returns the calls in the stack of a message, innermost first. */
    private static List<Call> callsOf(List<Line> stack) {
        List<Call> calls = new ArrayList<>();
        Optional<Line> callee = Optional.empty();
        for (Line line : stack) {
            calls.add(new Call(line, callee));
            callee = Optional.of(line);
        }
        return calls;
    }

    /** Whether a reply such as {@code read_ok} has passed through this line. */
    boolean sendsReplies(Line line) {
        return typesAt(line).stream().anyMatch(type -> type.endsWith("_ok"));
    }

    /**
     * Returns the lines of a message's stack that are specific to its type, innermost first: the line through which the
     * fewest types of message pass, and those of its callers that send no other type. This leaves out a shared {@code
     * send} or {@code reply} function, and the main loop.
     *
     * <p>The result is empty for a reply whose most specific line also sends {@code init_ok}. That line is shared code,
     * and not a part of the reply's handler.
     */
    List<Line> specificFrames(LinkedMessage message, List<Line> stack) {
        Optional<Call> mostSpecific =
                callsOf(stack).stream().min(Comparator.comparingInt(call -> countTypes(call, message)));
        if (mostSpecific.isEmpty()) {
            return List.of();
        }
        Line sender = mostSpecific.get().line;
        if (message.request().isPresent() && typesAt(sender).contains(INIT_OK)) {
            return List.of();
        }

        return stack.stream()
                .dropWhile(line -> !line.equals(sender))
                .distinct()
                .filter(line -> line.equals(sender) || typesAt(line).size() <= 1)
                .toList();
    }

    /** Returns how many types of message share a call in the stack of this message. */
    private int countTypes(Call call, LinkedMessage message) {
        if (message.request().isPresent()) {
            return typesAt(call.line).size();
        }
        // A request may share its line with the reply in its callback, so the callee counts, too.
        return typesByCall.getOrDefault(call, Set.of()).size();
    }

    private Set<String> typesAt(Line line) {
        return typesByLine.getOrDefault(line, Set.of());
    }
}
