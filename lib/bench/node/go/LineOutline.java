package bench.node.go;

import module java.base;

/**
 * The function and the statement around one line of a Go file. A code listing uses them to show a recorded line with
 * the context that a reader needs. {@link GoParser} reads this record from the JSON that {@code parse_source.go}
 * prints.
 *
 * @param function  the lines of the outermost function around this line. A function literal within {@code main}, such
 *                  as a message handler, counts as a function of its own. Outside of functions, this is the line itself
 * @param inMain    whether the line is in no function other than {@code main}. The first line of a function literal,
 *                  which usually registers a handler, counts as part of {@code main}
 * @param statement all lines of the statement around this line, without its blocks, but with the cases of a switch.
 *                  Empty if the statement has only this line
 * @param defines   the names of the package-level constants and variables to which this line gives a value
 */
public record LineOutline(Span function, boolean inMain, List<Span> statement, List<String> defines) {

    /** A range of line numbers, including both ends. */
    public record Span(int first, int last) {}
}
