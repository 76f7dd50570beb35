package bench.node.go;

import module java.base;

/**
 * Where a line of a Go file stands in the program, as {@link GoParser} has found. With it, a listing can show the lines
 * that a reader needs beside a recorded one.
 *
 * @param function  the outermost function around the line, except that each handler within {@code main} is one of its
 *                  own. Outside of functions, it is only the line itself
 * @param inMain    whether the line is in no other function than {@code main}. The line that registers a handler is
 * @param statement all lines of its statement, without the blocks, but with the cases of a switch. Empty if that is
 *                  only the line itself
 * @param defines   the constants and variables to which the line gives a value outside of all functions
 */
public record LineOutline(Span function, boolean inMain, List<Span> statement, List<String> defines) {

    /** A range of lines, including both ends. */
    public record Span(int first, int last) {}
}
