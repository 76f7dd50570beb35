/**
 * Finds and builds the user's program.
 *
 * <p>{@link BinParser} parses {@code --bin} into a {@link Program}, and {@link BinAdvice} explains what is wrong with a
 * program that cannot start. {@link Builder} builds a program into the {@link Cache}. Each language that the bench
 * compiles has a subpackage.
 */
package bench.program;
