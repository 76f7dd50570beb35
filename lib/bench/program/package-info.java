/**
 * Finds and builds the user's program. {@link Program} parses {@code --bin}, and {@link Builder} builds into the
 * {@link Cache}. A language that the bench must compile gets a package here. Uses only {@code base}.
 */
package bench.program;
