package bench.course;

import module java.base;
import bench.base.io.Paragraph;
import bench.report.explain.Explanation;
import bench.report.explain.ViolationDetail;

/**
 * Chooses a sentence from {@code directions.txt} that tells a learner which technique to try after a failure. A trace
 * shows the cause of a failure, but a beginner may not know what is usually done about it.
 */
public final class Directions {

    private Directions() {}

    /**
     * Returns the direction for the first error of a test. A violation gets none if its explanation has advice already.
     *
     * @param fallbacks the notes which say that the test ran in a weaker way
     */
    public static Optional<String> after(Explanation error, List<Explanation> fallbacks, String level) {
        if (error.finding().detail() instanceof ViolationDetail detail && detail.hasAdvice()) {
            return Optional.empty();
        }
        Set<String> facts = FailureFacts.of(error, fallbacks);
        for (Paragraph entry : Paragraph.read("bench/course/directions.txt")) {
            if (entry.headings().stream().anyMatch(key -> matches(key, level, error.finding().code(), facts))) {
                return Optional.of(entry.body().getFirst());
            }
        }
        return Optional.empty();
    }

    /** Whether a heading such as {@code 3c 3d | lost | dropped} applies. */
    private static boolean matches(String heading, String level, String code, Set<String> facts) {
        List<List<String>> columns = Stream.of(heading.split(" \\| ")).map(each -> List.of(each.split(" "))).toList();
        List<String> levels = columns.get(0);
        List<String> codes = columns.get(1);
        List<String> requiredFacts = columns.size() > 2 ? columns.get(2) : List.of();
        return allows(levels, level) && allows(codes, code) && facts.containsAll(requiredFacts);
    }

    private static boolean allows(List<String> column, String word) {
        return column.contains(word) || column.contains("*");
    }
}
