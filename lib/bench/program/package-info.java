/**
 * Finds and builds the user's program. {@link BinParser} reads {@code --bin} into a {@link Program}, and
 * {@link Builder} builds that into the {@link Cache}. A language that the bench must compile gets a package here.
 */
package bench.program;
