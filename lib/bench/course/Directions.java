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

    /**
     * Says to which failures an entry applies. The heading {@code 3c 3d | lost | dropped} has two levels, one code of a
     * finding, and one of the {@link FailureFacts}.
     */
    private record Heading(List<String> levels, List<String> codes, List<String> requiredFacts) {

        /** Stands for any level, or any code. */
        private static final String WILDCARD = "*";

        static Heading parse(String text) {
            String[] columns = text.split(" \\| ");
            List<String> requiredFacts = columns.length > 2 ? words(columns[2]) : List.of();
            return new Heading(words(columns[0]), words(columns[1]), requiredFacts);
        }

        private static List<String> words(String column) {
            return List.of(column.split(" "));
        }

        boolean matches(String level, String code, Set<String> facts) {
            boolean matchesLevel = levels.contains(level) || levels.contains(WILDCARD);
            boolean matchesCode = codes.contains(code) || codes.contains(WILDCARD);
            return matchesLevel && matchesCode && facts.containsAll(requiredFacts);
        }
    }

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
        String code = error.finding().code();
        Set<String> facts = FailureFacts.of(error, fallbacks);
        for (Paragraph entry : Paragraph.read("bench/course/directions.txt")) {
            for (String heading : entry.headings()) {
                if (Heading.parse(heading).matches(level, code, facts)) {
                    return Optional.of(entry.body().getFirst());
                }
            }
        }
        return Optional.empty();
    }
}
