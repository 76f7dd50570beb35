package bench.workload.file;

import module java.base;
import bench.check.Verdict;
import bench.history.History;
import bench.history.Op;
import bench.history.format.Keyword;
import bench.spec.WorkloadSpec.ReachedChecks;
import bench.workload.Settings;

/**
 * What some runs of a workload file have reached. One run may miss anything by chance, so only the sum of a whole test
 * is judged.
 *
 * @param situations the texts of the calls of {@code sometimes} whose conditions were true
 * @param successes the number of requests that got a reply, without the final ones
 * @param failures the number of the other requests
 * @param hasServingNode whether in one of the runs, some node has served a fair part of its requests. That is not
 *     asked of the cluster as a whole, because followers may refuse everything
 */
public record Reach(
        SortedSet<String> situations, boolean hasCalledRequire, long successes, long failures, boolean hasServingNode) {

    public static final Reach NONE = new Reach(Collections.emptySortedSet(), false, 0, 0, false);

    // The entries in a run's verdict.
    private static final String SITUATIONS = "sometimes";
    private static final String CALLED_REQUIRE = "called-require?";

    /** A node must serve this share of its requests, plus {@link #MIN_SUCCESSES}. Even under contention, one wins. */
    private static final double MIN_SERVED_SHARE = 0.05;

    /** Keeps a few successes in one of many short runs from counting. */
    private static final int MIN_SUCCESSES = 5;

    /** A test that is too short for {@link #MIN_SUCCESSES} only counts with this many failures for each success. */
    private static final int FAILURES_PER_SUCCESS = 10;

    /** Returns the details for the verdict of a run. */
    static Map<Keyword, Object> detailsOf(ReachedChecks reached) {
        return Keyword.map(SITUATIONS, List.copyOf(reached.situations()), CALLED_REQUIRE, reached.hasCalledRequire());
    }

    /** @param verdict that of the workload's checker on this history */
    public static Reach of(Verdict verdict, History history, Settings settings) {
        SortedSet<String> situations = new TreeSet<>();
        if (verdict.details().get(Keyword.of(SITUATIONS)) instanceof List<?> texts) {
            texts.forEach(text -> situations.add((String) text));
        }
        boolean hasCalledRequire = Boolean.TRUE.equals(verdict.details().get(Keyword.of(CALLED_REQUIRE)));

        List<Op> ends = history.clientOps().filter(op -> !op.isInvoke() && !op.isFinal()).toList();
        Collection<List<Op>> byNode = ends.stream().collect(Collectors.groupingBy(op -> settings.nodeOf(op))).values();
        boolean hasServingNode = byNode.stream().anyMatch(Reach::isServedFairly);
        long successes = countSuccesses(ends);
        return new Reach(situations, hasCalledRequire, successes, ends.size() - successes, hasServingNode);
    }

    private static boolean isServedFairly(List<Op> endsOfNode) {
        return countSuccesses(endsOfNode) >= MIN_SUCCESSES + MIN_SERVED_SHARE * endsOfNode.size();
    }

    private static long countSuccesses(List<Op> ends) {
        return ends.stream().filter(Op::isOk).count();
    }

    public Reach plus(Reach other) {
        SortedSet<String> allSituations = new TreeSet<>(situations);
        allSituations.addAll(other.situations);
        return new Reach(
                allSituations,
                hasCalledRequire || other.hasCalledRequire,
                successes + other.successes,
                failures + other.failures,
                hasServingNode || other.hasServingNode);
    }

    /** Whether the cluster has refused so much that next to nothing was checked. */
    boolean hasServedAlmostNothing() {
        return !hasServingNode && failures > FAILURES_PER_SUCCESS * (successes + 1);
    }
}
