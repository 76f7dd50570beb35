import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import module java.base;

import bench.base.io.Paragraph;
import bench.base.io.Resource;
import bench.course.Catalogue;
import bench.course.Lesson;
import bench.finding.Finding;
import bench.report.explain.advice.Advice;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** A level's idea is in its hints, and in nothing that a learner reads without asking for one. */
class SpoilerTest {

    /** Each level that has an idea to find, with patterns for the words that would give it away. */
    static Stream<Arguments> ideas() {
        return Stream.of(
                arguments("2", List.of("counter", "separator")),
                arguments("3b", List.of("only (new|those that are new|values that are new)|what is new to")),
                arguments("3c", List.of("retries|send .{0,20}again", "until the peer")),
                arguments("3d", List.of("batch|many values|List<Long>", "(fewer|fewest) (hops|nodes|peers)")),
                arguments("3e", List.of("batch|many values", "hub")),
                arguments("4", List.of("never had", "(second|other) key", "key (per|for each) node")),
                arguments("5b", List.of("owner", "(with|use) a (cas|compare-and-set)", "stop at the first")),
                arguments("5c", List.of("leader|owner", "hashCode")),
                arguments("6b", List.of("version|timestamp|Lamport", "counter", "\\bties?\\b", "sen[dt] .{0,20}again")),
                arguments("6c", List.of("version|timestamp|Lamport", "in one message|until it ends")),
                arguments("7b", List.of("leader")),
                arguments("7c", List.of("ballot", "Paxos")),
                arguments("7d", List.of("write-ahead", "append")),
                arguments("9", List.of("log of transactions|log entry")));
    }

    @ParameterizedTest
    @MethodSource("ideas")
    void theHintsHaveTheIdea(String level, List<String> idea) {
        assertEquals(idea, foundIn(String.join(" ", Lesson.of(level).hints()), idea));
    }

    @ParameterizedTest
    @MethodSource("ideas")
    void theStatementKeepsItBack(String level, List<String> idea) {
        String statement = Lesson.of(level).shortStatement(100);
        assertEquals(List.of(), foundIn(statement, idea), statement);
    }

    @Tag("slow")
    @ParameterizedTest
    @MethodSource("ideas")
    void theAdviceKeepsItBack(String level, List<String> idea) {
        Set<String> allAdvice = adviceAt(level);
        assertFalse(allAdvice.isEmpty());
        for (String advice : allAdvice) {
            assertEquals(List.of(), foundIn(advice, idea), advice);
        }
    }

    @Test
    void noFailureSkipsToTheLastHint() {
        String table = Resource.text("bench/report/explain/advice/advice.txt");
        List<MatchResult> hints = Pattern.compile("hint (\\d+) at (\\w+)").matcher(table).results().toList();
        assertFalse(hints.isEmpty());
        for (MatchResult hint : hints) {
            assertTrue(Integer.parseInt(hint.group(1)) < Lesson.of(hint.group(2)).hints().size(), hint.group());
        }
    }

    /** Returns the patterns that a text contains. */
    private static List<String> foundIn(String text, List<String> patterns) {
        String oneLine = text.replaceAll("\\s+", " ");
        return patterns.stream().filter(pattern -> Pattern.compile("(?i)" + pattern).matcher(oneLine).find()).toList();
    }

    /** Returns the advice that a level gives for each kind of failure that a heading of the table describes. */
    private static Set<String> adviceAt(String level) {
        Set<String> allAdvice = new TreeSet<>();
        for (Paragraph row : Paragraph.read("bench/report/explain/advice/advice.txt")) {
            for (String heading : row.headings()) {
                String[] columns = heading.split(" \\| ");
                Map<String, Object> facts = factsAt(level, columns.length > 2 ? columns[2] : "");
                for (String code : columns[1].split(" ")) {
                    Finding error = Finding.of(code, Finding.Kind.VIOLATION, Finding.Severity.ERROR);
                    Advice.on(error, facts).map(Advice::line).ifPresent(allAdvice::add);
                }
            }
        }
        return allAdvice;
    }

    /** Returns the facts that meet a heading's conditions, and those that add optional sentences to a row. */
    private static Map<String, Object> factsAt(String level, String conditions) {
        String workload = Catalogue.require(level).workload();
        Map<String, Object> facts =
                new HashMap<>(Map.of("level", level, "workload", workload, "helper", true, "overlap", true));
        Stream.of(conditions.split(" ")).filter(fact -> !fact.startsWith("!")).forEach(fact -> facts.put(fact, true));
        return facts;
    }
}
