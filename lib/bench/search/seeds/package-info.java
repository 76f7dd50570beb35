/**
 * Makes long series of numbered runs. A <i>sweep</i> ({@code --seeds}) runs one test on a range of seeds. A <i>soak</i>
 * runs levels on many seeds and under many conditions, and can be resumed.
 *
 * <p>A {@link Series} says which run each number stands for, and a {@link SeriesRunner} makes these runs. The {@link
 * RunClassifier} turns each into a {@link Tally}. The runs are summed up in <i>pieces</i>: a sweep or a shard of it is
 * one piece, and a soak has one for every ten runs. A piece travels as a {@link TallyLine}, and the {@link Ledger}
 * merges the pieces from several machines or files.
 */
package bench.search.seeds;
