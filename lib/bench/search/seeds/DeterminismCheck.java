package bench.search.seeds;

import module java.base;
import bench.check.Status;
import bench.program.BuildException;
import bench.search.pool.SeedPool;

/**
 * Runs one seed in two JVMs and compares the histories event by event. Two runs in one JVM are not enough, because the
 * order of {@code Set.of} and {@code Map.of}, and identity hashes, differ only between JVMs.
 *
 * @param first  the lines of one run's {@code history.edn}
 * @param second those of the other run
 */
public record DeterminismCheck(List<String> first, List<String> second) {

    /** @param pools makes a pool, whose processes are new */
    public static DeterminismCheck run(Supplier<SeedPool> pools, long seed) throws IOException, InterruptedException {
        return new DeterminismCheck(history(pools, seed), history(pools, seed));
    }

    private static List<String> history(Supplier<SeedPool> pools, long seed) throws IOException, InterruptedException {
        try (SeedPool pool = pools.get()) {
            Path run = pool.store(seed).filter(folder -> Files.exists(folder.resolve("results.edn")))
                    .orElseThrow(() -> new BuildException("--check-determinism: the test was aborted, so there is "
                            + "nothing to compare. Run it without this option to see why"));
            return Files.readAllLines(run.resolve("history.edn"));
        }
    }

    /** The index of the first event that differs; empty if the histories are equal. */
    public OptionalInt firstDifference() {
        return IntStream.of(Arrays.mismatch(first.toArray(), second.toArray())).filter(index -> index >= 0).findFirst();
    }

    public Status status() {
        return firstDifference().isEmpty() ? Status.VALID : Status.INVALID;
    }
}
