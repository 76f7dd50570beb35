/** Runs a test on a range of seeds, for {@code --seeds} and {@code --check-determinism}. */
package bench.search.seeds;
