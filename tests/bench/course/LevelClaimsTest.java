import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import module java.base;
import bench.base.io.Paragraph;
import bench.check.Status;
import bench.course.Catalogue;
import bench.course.Lesson;
import bench.engine.CostModel;
import bench.engine.sim.Player;
import bench.history.Journal;
import bench.run.TestOption;
import bench.run.TestOptions;
import bench.run.result.Judge;
import bench.run.result.RunResult;
import bench.search.pool.SimulationPool;
import bench.search.swarm.SwarmSearch;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/** A level checks what it says: each claim in claims.txt has a node that violates it, and fails that level. */
class LevelClaimsTest {

    /** A sentence that only allows something, so that no node can violate it. */
    private static final String PERMISSION = "(Earlier|Other) reads may [\\w ]+\\.";

    private static List<Paragraph> claims;
    private static String manual;

    private record Example(String level, String step, Path file, String anomaly) {

        static Example parse(String line) {
            String[] columns = line.split(" +");
            return new Example(
                    columns[0], columns[1], Shell.home().resolve("tests/broken/" + columns[2] + ".java"), columns[3]);
        }

        String node() {
            return file.getFileName().toString().replace(".java", "");
        }
    }

    @BeforeAll
    static void read() throws IOException {
        claims = Paragraph.parse(Files.readString(Shell.home().resolve("tests/bench/course/claims.txt")));
        manual = Files.readString(Shell.home().resolve("lib/docs/levels.md"));
    }

    @Test
    void eachClaimIsStillMadeAndHasANode() {
        for (Paragraph claim : claims) {
            assertFalse(claim.body().isEmpty(), claim::toString);
            StringBuilder texts = new StringBuilder(manual);
            for (Example example : examples(claim).toList()) {
                assertTrue(Files.exists(example.file), example::toString);
                Lesson lesson = Lesson.of(example.level);
                texts.append(lesson.heading()).append(lesson.statement()).append(lesson.hints());
            }
            String text = oneLine(texts.toString());
            assertEquals(List.of(), claim.headings().stream().filter(quote -> !text.contains(quote)).toList());
        }
    }

    @Test
    void eachSentenceThatAStatementListsAsCheckedIsAClaim() {
        assertClaimed(
                Catalogue.levels().stream()
                        .map(level -> between(Lesson.of(level.level()).statement(), "Checked:", "Requests (>)"))
                        .flatMap(checked -> Stream.of(oneLine(checked).split("(?<=\\.) ")))
                        .filter(sentence -> !sentence.matches(PERMISSION)));
    }

    @Test
    void eachAnomalyOfSafetyInTheManualIsAClaim() {
        assertClaimed(between(manual, "## Safety", "## Majority").lines().filter(line -> line.startsWith("| `")));
    }

    @Tag("slow")
    @TestFactory
    Stream<DynamicTest> eachNodeFailsItsLevel(@TempDir Path classes) throws IOException {
        List<Example> examples = claims.stream().flatMap(LevelClaimsTest::examples).toList();
        Scripts scripts = Scripts.compile(examples.stream().map(Example::file).distinct().toList(), classes);
        return examples.stream()
                .map(example ->
                        dynamicTest(
                                example.node() + " at " + example.level,
                                () -> {
                                    RunResult run = run(example, scripts.player(example.node()));
                                    assertEquals(Status.INVALID, run.ending(), example.node());
                                    assertTrue(
                                            anomalies(run).contains(example.anomaly),
                                            example.node() + " has " + anomalies(run));
                                }));
    }

    private static RunResult run(Example example, Player player) throws InterruptedException {
        TestOptions official = Catalogue.require(example.level).test().withSeed(1);
        return switch (example.step) {
            case "quiet" ->
                    player.play(
                            official.withoutFaults().withoutLimits().with(TestOption.QUIET_RUN, true), Journal.NOBODY);
            case "official" -> player.play(official, Journal.NOBODY);
            case "search" -> firstFailure(official, player);
            default -> throw new IllegalArgumentException("A level has no step " + example.step);
        };
    }

    private static RunResult firstFailure(TestOptions official, Player player) throws InterruptedException {
        try (SimulationPool pool = new SimulationPool(1, () -> player)) {
            return SwarmSearch.of(official, player, CostModel.IN_JVM)
                    .runUntil(OptionalInt.empty(), SwarmSearch.Until.FAILURE, pool, (_, _) -> {})
                    .failure()
                    .orElseThrow(() -> new AssertionError("The node passes the search"))
                    .run()
                    .result();
        }
    }

    /** All limits share one anomaly, so each goes by its own name here. */
    private static List<Object> anomalies(RunResult run) {
        return run.verdicts().values().stream()
                .flatMap(verdict -> verdict.violations().stream())
                .map(each -> each.anomaly().equals(Judge.LIMITS) ? each.values().getFirst() : each.anomaly())
                .toList();
    }

    private static void assertClaimed(Stream<String> sentences) {
        List<String> quotes = claims.stream().flatMap(claim -> claim.headings().stream()).toList();
        assertEquals(
                List.of(),
                sentences.distinct().filter(each -> quotes.stream().noneMatch(each::contains)).toList(),
                "claims.txt has no node for these");
    }

    private static Stream<Example> examples(Paragraph claim) {
        return claim.body().stream().map(Example::parse);
    }

    private static String between(String text, String begin, String end) {
        return text.substring(text.indexOf(begin) + begin.length(), text.indexOf(end));
    }

    private static String oneLine(String text) {
        return text.strip().replaceAll("\\s+", " ");
    }
}
