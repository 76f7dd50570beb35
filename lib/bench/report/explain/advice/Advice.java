package bench.report.explain.advice;

import module java.base;

import bench.base.io.Paragraph;
import bench.finding.Finding;
import bench.report.explain.FindingText;

/** The table {@code advice.txt}: facts go in, and the sentences of the first matching row come out. */
public final class Advice {

    /**
     * Says to which failures a row applies. The heading {@code 3c 3d | lost | dropped} has two levels, one code of a
     * finding, and one further fact.
     */
    private record Heading(List<String> tests, List<String> codes, List<String> conditions) {

        /** Stands for any test, or any code. */
        private static final String WILDCARD = "*";

        /** Precedes a fact that must not hold. */
        private static final String NOT = "!";

        static Heading parse(String text) {
            String[] columns = text.split(" \\| ");
            List<String> conditions = columns.length > 2 ? words(columns[2]) : List.of();
            return new Heading(words(columns[0]), words(columns[1]), conditions);
        }

        private static List<String> words(String column) {
            return List.of(column.split(" "));
        }

        boolean matches(String code, Map<String, Object> facts) {
            boolean matchesTest =
                    tests.stream()
                            .anyMatch(test -> test.equals(facts.get("level")) || test.equals(facts.get("workload")));
            return (matchesTest || tests.contains(WILDCARD))
                    && (codes.contains(code) || codes.contains(WILDCARD))
                    && conditions.stream().allMatch(condition -> holds(condition, facts));
        }

        private static boolean holds(String condition, Map<String, Object> facts) {
            if (condition.startsWith(NOT)) {
                return !facts.containsKey(condition.substring(NOT.length()));
            }
            return facts.containsKey(condition);
        }
    }

    private Advice() {}

    /** Returns the line that says what to try after an error with these {@link Facts}, if any row matches. */
    public static Optional<String> on(Finding error, Map<String, Object> facts) {
        for (Paragraph row : Paragraph.read("bench/report/explain/advice/advice.txt")) {
            if (row.headings().stream().map(Heading::parse).anyMatch(each -> each.matches(error.code(), facts))) {
                return Optional.of("Next: " + String.join(" ", new FindingText(error, facts).fill(row.body())));
            }
        }
        return Optional.empty();
    }
}
