package bench.net;

import bench.finding.NodeError;
import bench.history.Body;

/**
 * A line that a node printed on stdout, as Maelstrom reads it: a message, after which something may go on that is not
 * read, or a mistake that makes the node deaf.
 */
public record StdoutLine(String text, String src, String dest, Body body, boolean goesOn, NodeError mistake) {

    /** A line that is wrong for a reason other than its text. */
    public static StdoutLine wrong(String text, NodeError mistake) {
        return new StdoutLine(text, null, null, null, false, mistake);
    }

    /** Parses a single line. For all lines of a node, a {@link StdoutParser} of its own is faster. */
    public static StdoutLine parse(String text) {
        return new StdoutParser().parse(text);
    }
}
