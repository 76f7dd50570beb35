import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import module java.base;
import bench.check.liveness.FaultPeriod;
import bench.course.Catalogue;
import bench.engine.CostModel;
import bench.engine.sim.Player;
import bench.history.Journal;
import bench.history.Op;
import bench.run.TestOption;
import bench.run.TestOptions;
import bench.run.Testbed;
import bench.run.result.RunResult;
import bench.search.RecordedRun;
import bench.search.swarm.RunKind;
import bench.search.swarm.SwarmPlan;
import bench.search.swarm.SwarmSearch;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ChaosRunsTest {

    @TempDir Path folder;

    private Player raft(RaftBug bug, int timeoutMillis) throws IOException {
        Path file = Path.of(bug.writeTo(folder, Shell.home()));
        Files.writeString(file, Files.readString(file).replace("Millis = 200", "Millis = " + timeoutMillis));
        return Scripts.compile(
                        List.of(file, Shell.home().resolve("lib/examples/Log.java")),
                        Files.createDirectory(folder.resolve("classes")))
                .player(file.getFileName().toString().replace(".java", ""));
    }

    private static List<String> outcomes(RunResult run) {
        return run.history().clientOps().map(op -> op.time() + " " + op.type() + " " + op.value()).toList();
    }

    private static SwarmPlan plan(String level, Player player) {
        TestOptions official = Catalogue.require(level).test().withSeed(1);
        return SwarmSearch.of(official, player, CostModel.IN_JVM).plan();
    }

    private static List<TestOptions> chaos(String level, Player player) {
        return plan(level, player).runs().stream()
                .map(RunKind::test)
                .filter(test -> test.get(TestOption.CHAOS))
                .distinct()
                .toList();
    }

    @Tag("slow")
    @ParameterizedTest
    @CsvSource({"NONE, 200, false", "STALE_CANDIDATE, 200, true", "STALE_CANDIDATE, 1500, true"})
    void overlappingKillsExposeAStaleLeader(RaftBug bug, int timeoutMillis, boolean fails) throws IOException {
        Player player = raft(bug, timeoutMillis);
        SwarmPlan plan = plan("7d", player);
        assertEquals(
                fails,
                IntStream.range(0, plan.size())
                        .mapToObj(plan::drawOptions)
                        .filter(test -> test.get(TestOption.CHAOS))
                        .anyMatch(test -> player.play(test, Journal.NOBODY).asVariant().ending().isFailure()));
    }

    @Tag("slow")
    @Test
    void runsKeepToTheirLevelsFaultsAndReplayExactly() throws IOException {
        Player player = raft(RaftBug.NONE, 200);
        assertEquals(List.of(), Stream.of("3c", "6c", "7b").flatMap(level -> chaos(level, player).stream()).toList());
        Map.of("7c", "partition", "7d", "kill")
                .forEach((level, fault) -> {
                    RecordedRun run = RecordedRun.of(chaos(level, player).getLast(), player);
                    List<Op> history = run.result().history().ops();
                    assertTrue(history.stream().allMatch(op -> op.isClient() || op.f().endsWith(fault)));
                    assertEquals(outcomes(run.result()), outcomes(player.play(run.scenario(), Journal.NOBODY)));
                });
    }

    @ParameterizedTest
    @CsvSource({"txn-rw-register, 2", "kafka, 3"})
    void anEmptyFirstPartitionIsKnownBeforeTheRun(String workload, int nodes) {
        for (int seed = 1; seed <= 12; seed++) {
            var run =
                    FakeNode.run(
                                    "-w %s --node-count %d --nemesis partition --nemesis-interval 9999 --time-limit 1"
                                            .formatted(workload, nodes),
                                    seed,
                                    Journal.NOBODY,
                                    () -> (_, _) -> {})
                            .outcome();
            assertEquals(FaultPeriod.allIn(run.history()).isEmpty(), Testbed.beginsWithEmptyPartition(run.test()));
        }
    }
}
