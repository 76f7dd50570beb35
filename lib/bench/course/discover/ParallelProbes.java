package bench.course.discover;

import module java.base;
import bench.base.Context;
import bench.search.pool.SimulationPool;

/**
 * Runs several probes at the same time. A probe starts a program to see how it responds, and may wait for seconds
 * before it concludes that the program stays silent.
 */
final class ParallelProbes {

    /** Limits the number of processes: one probe may start six at once, one for each workload. */
    private static final int MAX_PROBES_AT_ONCE = 12;

    /** Finds out something about one subject, such as a program. */
    interface Probe<S, R> {
        R apply(S subject) throws IOException, InterruptedException;
    }

    private ParallelProbes() {}

    /**
     * Applies a probe to all subjects, and returns the results in the order of the subjects.
     *
     * @param activity what the user is shown in the meantime, such as "starting the programs"
     */
    static <S, R> List<R> run(Context context, String activity, Collection<S> subjects, Probe<S, R> probe)
            throws InterruptedException {
        List<Callable<R>> tasks = new ArrayList<>();
        for (S subject : subjects) {
            tasks.add(() -> probe.apply(subject));
        }

        List<R> results = new ArrayList<>();
        try (ExecutorService threads = Executors.newFixedThreadPool(MAX_PROBES_AT_ONCE);
                var _ = context.activities().begin(activity)) {
            for (Future<R> result : threads.invokeAll(tasks)) {
                results.add(SimulationPool.await(result));
            }
        }
        return results;
    }
}
