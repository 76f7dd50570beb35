package bench.course;

import module java.base;
import bench.course.Catalogue.Challenge;
import bench.run.TestOptions;
import bench.run.result.Figures;
import bench.run.result.Judge;

/**
 * The limits of one level that a run of fly.io's own command has missed.
 *
 * <p>fly.io has one command for 3d and 3e, and states their limits only in prose. That command therefore passes a node
 * that solves neither level.
 *
 * @param sentences one for each missed limit, with the run's result and the limit
 */
public record MissedLimits(String level, List<String> sentences) {

    /**
     * Returns the missed limits of each level whose test is this one plus limits. Returns an empty list if there is no
     * such level, or if the run meets all limits of one of them: the command does not say which level is meant.
     */
    public static List<MissedLimits> of(TestOptions test, Figures metrics) {
        List<MissedLimits> missed =
                Catalogue.levels().stream()
                        .filter(level -> addsOnlyLimits(level.test(), test))
                        .map(level -> atLevel(level, metrics))
                        .toList();
        boolean meetsOneLevel = missed.stream().anyMatch(level -> level.sentences().isEmpty());
        return meetsOneLevel ? List.of() : missed;
    }

    private static boolean addsOnlyLimits(TestOptions official, TestOptions test) {
        return !official.limits().none() && official.identity().withoutLimits().equals(test.identity());
    }

    private static MissedLimits atLevel(Challenge level, Figures metrics) {
        TestOptions.Limits limits = level.test().limits();
        List<String> sentences =
                Judge.limits(limits, metrics.msgsPerOp(), metrics.medianMillis(), metrics.maxMillis()).complaints();
        return new MissedLimits(level.level(), sentences);
    }
}
