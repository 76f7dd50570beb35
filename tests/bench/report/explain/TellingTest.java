import module java.base;

import bench.check.SetFull;
import bench.history.History;
import bench.report.explain.FaultSummary;
import bench.report.explain.trace.print.ExplanationLayout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * The file stories.txt has small runs, and what is told of them. This writes the answers anew, to be read in the
 * diff:
 *
 * <pre>REWRITE=1 lib/bin/jbang tests/AllTests.java TellingTest</pre>
 *
 * <p>A case begins with a comment, and its lines are a {@link WrittenRun}.
 *
 * <p>A question asks for the {@code trace} or the {@code clues} of a value that is {@code lost}, or for {@code faults}.
 */
class TellingTest {

    private static final CasesFile FILE = CasesFile.named("bench/report/explain/stories.txt");
    private static final Pattern QUESTION = Pattern.compile("(faults|trace|clues|history)(?: (lost))? ->");

    private final WrittenRun run = new WrittenRun();

    static List<String> cases() throws IOException {
        return FILE.cases();
    }

    @ParameterizedTest
    @MethodSource("cases")
    void aRunIsToldInTheseWords(String text) throws IOException {
        FILE.check(
                text,
                line -> {
                    Matcher question = QUESTION.matcher(line);
                    if (question.matches()) {
                        return answer(question);
                    }
                    run.add(line);
                    return List.of();
                });
    }

    private List<String> answer(Matcher question) {
        History history = run.history();
        boolean isKnown = !question.group(1).equals("history");
        Explainer stories = new Explainer(history, isKnown ? run::replay : _ -> {});
        if (question.group(2) == null) {
            return FaultSummary.lines(stories.run().index);
        }
        return stories.tell(Map.of("workload", new SetFull("broadcast").check(history))).stream()
                .flatMap(story ->
                        (switch (question.group(1)) {
                                    case "trace" ->
                                            ExplanationLayout.unabridged(stories.traced(story.finding()))
                                                    .table(100)
                                                    .rows();
                                    case "clues" ->
                                            List.of(
                                                    "value %s, messages %s"
                                                            .formatted(story.value(), story.finding().messages()));
                                    default -> story.text();
                                })
                                .stream())
                .toList();
    }
}
