package bench.course;

import module java.base;
import bench.base.io.Paragraph;
import bench.finding.Finding;
import bench.report.explain.Explanation;
import bench.report.explain.ViolationDetail;
import bench.report.explain.trace.Flow;
import bench.run.result.Judge;

/**
 * Chooses a sentence from {@code directions.txt} that tells a learner which technique to try after a failure. A trace
 * shows the cause of a failure, but a beginner may not know what is usually done about it.
 */
public final class Directions {

    private Directions() {}

    /**
     * Returns the direction for the first error of a test. Only a wrong answer or a missed limit can have one, and only
     * if its explanation has no advice yet. A request that has failed has too many possible causes.
     */
    public static Optional<String> after(Explanation error, String level) {
        if (!(error.finding().detail() instanceof ViolationDetail detail)) {
            return Optional.empty();
        }
        if (detail.hasAdvice() || detail.failedOp().isPresent()) {
            return Optional.empty();
        }

        Set<String> facts = factsOf(error, detail);
        for (Paragraph entry : Paragraph.read("bench/course/directions.txt")) {
            if (entry.headings().stream().anyMatch(key -> matches(key, level, error.finding().code(), facts))) {
                return Optional.of(entry.body().getFirst());
            }
        }
        return Optional.empty();
    }

    /** Returns what the run has recorded about an error, in the words of {@code directions.txt}. */
    private static Set<String> factsOf(Explanation error, ViolationDetail detail) {
        Set<String> facts = new HashSet<>();
        error.trace().steps().stream()
                .flatMap(step -> step.flow().flatMap(Flow::mishap).stream())
                .forEach(mishap -> facts.add(Finding.nameOf(mishap)));
        if (detail.isStaleRead()) {
            facts.add("stale-read");
        }
        if (detail.needsOtherNodes()) {
            facts.add("between-nodes");
        }
        if (error.finding().code().equals(Judge.LIMITS)) {
            facts.add(detail.violation().values().contains(Judge.MSGS_PER_OP) ? "msgs-per-op" : "latency");
        }
        return facts;
    }

    /** Whether a heading such as {@code 3c 3d | lost | dropped} applies. */
    private static boolean matches(String heading, String level, String code, Set<String> facts) {
        List<List<String>> columns = Stream.of(heading.split(" \\| ")).map(each -> List.of(each.split(" "))).toList();
        List<String> levels = columns.get(0);
        List<String> codes = columns.get(1);
        List<String> requiredFacts = columns.size() > 2 ? columns.get(2) : List.of();
        return levels.contains(level) && codes.contains(code) && facts.containsAll(requiredFacts);
    }
}
