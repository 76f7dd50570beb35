package bench.history;

import module java.base;

/**
 * The target of a kill that lands in the middle of a node's work, such as just before it sends a message, or while it
 * writes a file. In a scenario, {@code kill n1 before send #2} kills n1 just before its second send from then on.
 *
 * @param place {@link #BEFORE_SEND}, or one of the prefixes {@link #BEFORE}, {@link #INSIDE} and {@link #AFTER}
 *     followed by a file operation, as in {@code before Files.move}
 * @param occurrence which visit to the place kills the node: 1 for the first since the fault began, and so on
 */
public record KillPoint(String node, String place, int occurrence) implements FaultTarget {

    /** The call has not had any effect yet. */
    public static final String BEFORE = "before ";

    /** The call has opened and truncated its file, but has not written yet. */
    public static final String INSIDE = "inside ";

    /** The call has finished, and has left its file empty or missing. */
    public static final String AFTER = "after ";

    /** The node is about to send a message. */
    public static final String BEFORE_SEND = BEFORE + "send";

    /** The move has deleted the file that it replaces, but has not renamed the new file yet. */
    public static final String INSIDE_MOVE = INSIDE + "Files.move";

    /** Matches a kill point in a scenario, such as {@code n1 before send #2} or {@code n1 inside Files.write}. */
    private static final Pattern SYNTAX =
            Pattern.compile(
                    "(?<node>\\S+) "
                            + "(?<place>before send|(?:before|inside|after) [A-Z]\\w*\\.\\w+)"
                            + "(?: #?(?<occurrence>[1-9][0-9]{0,8}))?");

    /**
     * Reads a kill point as {@link #write} writes it.
     *
     * @throws IllegalArgumentException if the text has another form
     */
    public static KillPoint parse(String text) {
        Matcher parts = SYNTAX.matcher(text.replaceAll("\\s+", " "));
        if (!parts.matches()) {
            throw new IllegalArgumentException(
                    "a kill names one node, and may name a crash point, as in "
                            + "\"kill n1 before send #2\" or \"kill n1 inside Files.write\"");
        }
        int occurrence = parts.group("occurrence") == null ? 1 : Integer.parseInt(parts.group("occurrence"));
        return new KillPoint(parts.group("node"), parts.group("place"), occurrence);
    }

    /** Returns the text in a scenario, such as {@code n1 before send #2}. */
    @Override
    public String write() {
        return node + " " + place + (occurrence == 1 ? "" : " #" + occurrence);
    }

    /** Whether a kill at this point leaves a file empty or missing. */
    public boolean leavesFileEmpty() {
        return !place.startsWith(BEFORE);
    }

    /** Returns only the node, because a history records this kill like any other. */
    @Override
    public String value() {
        return node;
    }

    @Override
    public List<String> nodes() {
        return List.of(node);
    }
}
