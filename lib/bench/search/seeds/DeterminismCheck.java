package bench.search.seeds;

import module java.base;
import bench.check.Status;
import bench.program.BuildException;
import bench.run.result.Reason;
import bench.search.pool.SeedPool;

/**
 * Runs one seed in two JVMs and compares the histories event by event. Two runs in one JVM are not enough, because the
 * order of {@code Set.of} and {@code Map.of}, and identity hashes, differ only between JVMs.
 */
public record DeterminismCheck(Run first, Run second) {

    /** @param events the lines of its {@code history.edn} */
    public record Run(List<String> events, Reason verdict) {}

    /** @param pools makes a pool, whose processes are new */
    public static DeterminismCheck run(Supplier<SeedPool> pools, long seed) throws IOException, InterruptedException {
        return new DeterminismCheck(runInNewJvm(pools, seed), runInNewJvm(pools, seed));
    }

    private static Run runInNewJvm(Supplier<SeedPool> pools, long seed) throws IOException, InterruptedException {
        try (SeedPool pool = pools.get()) {
            SeedPool.Stored run =
                    pool.store(seed)
                            .filter(each -> Files.exists(each.folder().resolve("results.edn")))
                            .orElseThrow(() ->
                                    new BuildException(
                                            "--check-determinism: the test was aborted, so there is "
                                                    + "nothing to compare. Run it without this option to see why"));
            return new Run(Files.readAllLines(run.folder().resolve("history.edn")), run.reason());
        }
    }

    /** The index of the first event that differs; empty if the histories are equal. */
    public OptionalInt firstDifference() {
        int index = Arrays.mismatch(first.events.toArray(), second.events.toArray());
        return index < 0 ? OptionalInt.empty() : OptionalInt.of(index);
    }

    /** Says only whether the runs agree, whatever their verdict is. */
    public Status status() {
        return firstDifference().isEmpty() ? Status.VALID : Status.INVALID;
    }
}
