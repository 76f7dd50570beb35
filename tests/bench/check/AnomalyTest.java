import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import module java.base;
import bench.base.io.Paragraph;
import bench.check.Violation;
import org.junit.jupiter.api.Test;

/** Each anomaly that the bench can report has a row in {@code anomalies.txt}, which gives it its words. */
class AnomalyTest {

    /** Matches the first argument of {@code new Violation(…)} and of methods such as {@code toViolation(…)}. */
    private static final Pattern FIRST_ARGUMENT =
            Pattern.compile(
                    "[Vv]iolation(?:\\.of)?\\(\\s*(?:\"(?<name>[\\w-]+)\"|(?:\\w+\\.)?(?<constant>[A-Z_]{3,}),)");

    private static final Pattern CONSTANT = Pattern.compile("String (?<constant>[A-Z_]+) = \"(?<name>[\\w-]+)\";");

    @Test
    void eachAnomalyInTheSourcesHasARow() throws IOException {
        Map<String, Set<String>> namesByConstant = new HashMap<>();
        List<MatchResult> arguments = new ArrayList<>();
        for (String source : sourcesThatMentionViolations()) {
            for (MatchResult constant : CONSTANT.matcher(source).results().toList()) {
                namesByConstant
                        .computeIfAbsent(constant.group("constant"), _ -> new HashSet<>())
                        .add(constant.group("name"));
            }
            arguments.addAll(FIRST_ARGUMENT.matcher(source).results().toList());
        }

        Set<String> anomalies = new TreeSet<>();
        for (MatchResult argument : arguments) {
            String name = argument.group("name");
            anomalies.addAll(name != null ? Set.of(name) : namesByConstant.get(argument.group("constant")));
        }

        assertTrue(anomalies.containsAll(Set.of("lost", "service-used", "stuck-key")), anomalies::toString);
        assertEquals(Set.of(), withoutRow(anomalies));
    }

    /** Returns those of the names that have no row. A cycle's row also serves its variants, as in G1c-realtime. */
    static Set<String> withoutRow(Collection<String> anomalies) {
        Set<String> rows = new HashSet<>(Set.of(Violation.UNKNOWN)); // its checker says why it has no verdict
        for (Paragraph paragraph : Paragraph.read("bench/check/anomalies.txt")) {
            paragraph.headings().forEach(heading -> rows.add(heading.split("[ :]")[0]));
        }
        return anomalies.stream()
                .filter(name -> !rows.contains(name.replaceFirst("-(process|realtime)$", "")))
                .collect(Collectors.toSet());
    }

    private static List<String> sourcesThatMentionViolations() throws IOException {
        List<String> sources = new ArrayList<>();
        try (Stream<Path> files = Files.walk(Shell.home().resolve("lib/bench"))) {
            for (Path file : files.filter(each -> each.toString().endsWith(".java")).toList()) {
                sources.add(Files.readString(file));
            }
        }
        return sources.stream().filter(source -> source.contains("Violation")).toList();
    }
}
