package bench.course;

import module java.base;
import bench.base.io.Paragraph;
import bench.finding.Finding;
import bench.history.Op;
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
     * Returns the direction for the first error of a test. A violation gets none if its explanation has advice already.
     * If it is a request that has failed, which has many possible causes, only an entry without a fact can match.
     */
    public static Optional<String> after(Explanation error, String level) {
        Set<String> facts = mishapsIn(error);
        if (error.finding().detail() instanceof ViolationDetail detail) {
            if (detail.hasAdvice()) {
                return Optional.empty();
            }
            if (detail.failedOp().isPresent()) {
                facts.clear();
            } else {
                facts.addAll(factsOf(detail));
            }
        }

        for (Paragraph entry : Paragraph.read("bench/course/directions.txt")) {
            if (entry.headings().stream().anyMatch(key -> matches(key, level, error.finding().code(), facts))) {
                return Optional.of(entry.body().getFirst());
            }
        }
        return Optional.empty();
    }

    private static Set<String> mishapsIn(Explanation error) {
        return error.trace().steps().stream()
                .flatMap(step -> step.flow().flatMap(Flow::mishap).stream())
                .map(Finding::nameOf)
                .collect(Collectors.toCollection(HashSet::new));
    }

    /** Returns what the run has recorded about a violation, in the words of {@code directions.txt}. */
    private static Set<String> factsOf(ViolationDetail detail) {
        Set<String> facts = new HashSet<>();
        List<Op> proof = detail.violation().operations();
        if (!proof.isEmpty() && proof.getLast().value() instanceof Map<?, ?> reply) { // as in the quiet run
            facts.add(String.valueOf(reply.get("type")));
        }
        if (detail.isStaleRead()) {
            facts.add("stale-read");
        }
        if (detail.needsOtherNodes()) {
            facts.add("between-nodes");
        }
        if (detail.violation().anomaly().equals(Judge.LIMITS)) {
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
