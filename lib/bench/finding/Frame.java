package bench.finding;

/**
 * One frame of a call stack. Stacks are lists of frames, innermost first, and may include frames of libraries.
 *
 * @param file the source file: an absolute path if the runtime knows it, otherwise the end of its path
 * @param line the line of the call, counted from 1
 */
public record Frame(String file, int line) {
}
