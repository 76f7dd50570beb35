import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import module java.base;
import bench.base.Context;
import bench.cli.print.ResultPage;
import bench.engine.EngineKind;
import bench.scenario.CommandReader;
import bench.search.swarm.Coverage;
import bench.search.swarm.SwarmResult;
import bench.search.swarm.SwarmResult.Ending;
import bench.verify.TestListener;
import bench.verify.TestService;
import bench.verify.TestSpec;
import bench.verify.TestState;
import bench.workload.file.Reach;
import bench.workload.larger.Sizes;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The number of randomized runs is printed once, and counts only runs that got a verdict. */
class SearchSectionTest {

    private static final String BROADCAST = Shell.home().resolve("broadcast.java").toString();

    @TempDir private Path folder;

    @Test
    void aPassPrintsTheNumberOnce() {
        Shell.Result result =
                MaelstromCommand.run(
                        folder,
                        "challenge",
                        "1",
                        Shell.home().resolve("echo.java").toString(),
                        "--engine",
                        "sim",
                        "--other-runs",
                        "3");
        assertEquals(
                List.of("✓ Valid, also in 3 randomized runs"),
                result.out().lines().filter(line -> line.contains("randomized run")).toList(),
                result::toString);
        assertTrue(result.out().contains("--search-seed"), result::toString);
    }

    @Test
    void runsThatWereCutShortDoNotSpeakForANodeThatExceedsALimit() throws IOException, InterruptedException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        Context context =
                Contexts.of(Shell.in(folder), out, OutputStream.nullOutputStream(), 1, Context.NodeLimits.DEFAULT);
        String options = "-w broadcast --node-count 2 --rate 10 --time-limit 2 --max-msgs-per-op 0.01 --seed 1";
        TestSpec spec =
                TestSpec.of(BROADCAST, CommandReader.parse(List.of(options.split(" "))))
                        .withEngine(EngineKind.SIM)
                        .withRandomizedRuns(1);
        TestState official = new TestService(context).runToEnd(spec, TestListener.NONE);
        SwarmResult search = writtenSearch(Map.of(Ending.VALID, 3, Ending.STOPPED_FOR_COST, 2));

        TestState test = official.with(official.search().withSwarm(search));
        ResultPage.Invocation invocation = new ResultPage.Invocation(LocalDateTime.now(), List.of(), Optional.empty());
        ResultPage.of(context, test, invocation).summary().print(context.out());

        String printed = out.toString(StandardCharsets.UTF_8);
        assertTrue(printed.contains("no wrong answer in 3 randomized runs"), printed);
    }

    /** With so few requests, some runs give the checker nothing to check. */
    @Tag("slow")
    @Test
    void onlyTheJsonCountsRunsWithoutAVerdict() {
        String test = "test -w broadcast --node-count 2 --rate 1 --time-limit 3 --other-runs 40 --bin " + BROADCAST;

        JsonResult result = JsonResult.run(folder, test.split(" "));

        assertEquals(40, result.json().required("randomized-runs").asInt());
        assertTrue(result.output().out().matches("(?s).*Valid, also in [123]\\d randomized runs.*"), result::toString);
    }

    private static SwarmResult writtenSearch(Map<Ending, Integer> counts) {
        Coverage nothing = new Coverage(Sizes.NONE, Set.of(), false, Reach.NONE);
        return new SwarmResult(counts, nothing, List.of(), List.of(), List.of(), false, Optional.empty());
    }
}
