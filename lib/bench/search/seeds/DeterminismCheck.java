package bench.search.seeds;

import module java.base;
import bench.check.Status;
import bench.program.BuildException;
import bench.run.result.Reason;
import bench.search.pool.SeedPool;

/**
 * Checks that a seed gives the same run twice, for {@code --check-determinism}. It runs the seed in two new JVMs, and
 * compares the histories event by event.
 *
 * <p>Two runs in one JVM would not be enough: identity hash codes, and the iteration order of {@code Set.of} and
 * {@code Map.of}, differ only between JVMs.
 */
public record DeterminismCheck(Run first, Run second) {

    /** @param events the lines of the run's {@code history.edn} */
    public record Run(List<String> events, Reason verdict) {}

    /**
     * Makes both runs.
     *
     * @param newPool creates a pool with new processes each time
     */
    public static DeterminismCheck run(Supplier<SeedPool> newPool, long seed) throws IOException, InterruptedException {
        return new DeterminismCheck(runInNewJvm(newPool, seed), runInNewJvm(newPool, seed));
    }

    private static Run runInNewJvm(Supplier<SeedPool> newPool, long seed) throws IOException, InterruptedException {
        try (SeedPool pool = newPool.get()) {
            Optional<SeedPool.Stored> stored = pool.store(seed);
            boolean hasFinished = stored.isPresent() && Files.exists(stored.get().folder().resolve("results.edn"));
            if (!hasFinished) {
                throw new BuildException(
                        "--check-determinism: the test was aborted, so there is "
                                + "nothing to compare. Run it without this option to see why");
            }
            List<String> events = Files.readAllLines(stored.get().folder().resolve("history.edn"));
            return new Run(events, stored.get().reason());
        }
    }

    /** Returns the index of the first event that differs, or empty if the histories are equal. */
    public OptionalInt firstDifference() {
        int index = Arrays.mismatch(first.events.toArray(), second.events.toArray());
        return index < 0 ? OptionalInt.empty() : OptionalInt.of(index);
    }

    /** Returns {@code VALID} if the two runs agree, even if both of them fail. */
    public Status status() {
        return firstDifference().isEmpty() ? Status.VALID : Status.INVALID;
    }
}
