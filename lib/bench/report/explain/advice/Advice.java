package bench.report.explain.advice;

import module java.base;

import bench.base.io.Paragraph;
import bench.finding.Finding;
import bench.report.explain.FindingText;

/**
 * What to try after a failure, from the first matching row of {@code advice.txt}.
 *
 * @param line      begins with "Next:"
 * @param firstHint the number of the first hint of the test's level that can still help; 0 if the row names none
 */
public record Advice(String line, int firstHint) {
    /** Begins the line of a row that names hints, such as {@code > hint 2 at 4, hint 4 at 5b}. */
    private static final String HINTS_PREFIX = "> ";

    private static final Pattern HINT_AT_LEVEL = Pattern.compile("hint (?<number>\\d+) at (?<level>\\w+)");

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

    /** Returns the advice after an error with these {@link Facts}, if any row matches. */
    public static Optional<Advice> on(Finding error, Map<String, Object> facts) {
        for (Paragraph row : Paragraph.read("bench/report/explain/advice/advice.txt")) {
            if (row.headings().stream().map(Heading::parse).anyMatch(each -> each.matches(error.code(), facts))) {
                List<String> lines = row.body().stream().filter(line -> !line.startsWith(HINTS_PREFIX)).toList();
                String text = String.join(" ", new FindingText(error, facts).fill(lines));
                return Optional.of(new Advice("Next: " + text, firstHintOf(row, facts.get("level"))));
            }
        }
        return Optional.empty();
    }

    private static int firstHintOf(Paragraph row, Object level) {
        return row.body().stream()
                .filter(line -> line.startsWith(HINTS_PREFIX))
                .flatMap(line -> HINT_AT_LEVEL.matcher(line).results())
                .filter(hint -> hint.group("level").equals(level))
                .mapToInt(hint -> Integer.parseInt(hint.group("number")))
                .findFirst()
                .orElse(0);
    }
}
