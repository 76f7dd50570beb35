/**
 * Runs a test on a range of seeds, for {@code --seeds}, {@code --check-determinism} and soaks. A {@link Series} says
 * which run each number stands for, a {@link SeriesRunner} makes these runs, and a {@link Tally} sums up their results.
 */
package bench.search.seeds;
