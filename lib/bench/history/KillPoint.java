package bench.history;

import module java.base;

/**
 * Where a kill lands inside a step of a node.
 *
 * @param place      {@link #BEFORE_SEND}, or a word and a call on a file, such as {@code before Files.move}
 * @param occurrence how often the node gets to this place from the time of the kill on, including the last time
 */
public record KillPoint(String node, String place, int occurrence) implements FaultTarget {

    public static final String BEFORE = "before ";

    /** The call has opened and truncated its file, and has yet to write. */
    public static final String INSIDE = "inside ";

    /** The call has left its file empty or missing. */
    public static final String AFTER = "after ";

    public static final String BEFORE_SEND = BEFORE + "send";

    /** The move has deleted the file that it replaces, and has yet to rename the new one. */
    public static final String INSIDE_MOVE = INSIDE + "Files.move";

    private static final Pattern TEXT =
            Pattern.compile("(\\S+) (before send|(?:before|inside|after) [A-Z]\\w*\\.\\w+)(?: #?([1-9][0-9]{0,8}))?");

    /** Reads what {@link #write} returns. */
    public static KillPoint parse(String text) {
        Matcher point = TEXT.matcher(text.replaceAll("\\s+", " "));
        if (!point.matches()) {
            throw new IllegalArgumentException(
                    "a kill names one node, and may name a crash point, as in "
                            + "\"kill n1 before send #2\" or \"kill n1 inside Files.write\"");
        }
        return new KillPoint(
                point.group(1), point.group(2), point.group(3) == null ? 1 : Integer.parseInt(point.group(3)));
    }

    /** Such as {@code n1 before send #2}. */
    @Override
    public String write() {
        return node + " " + place + (occurrence == 1 ? "" : " #" + occurrence);
    }

    /** Whether a file has just lost its contents, or has yet to get them. */
    public boolean leavesFileEmpty() {
        return !place.startsWith(BEFORE);
    }

    /** A history names only the node, as for any other kill. */
    @Override
    public String value() {
        return node;
    }

    @Override
    public List<String> nodes() {
        return List.of(node);
    }
}
