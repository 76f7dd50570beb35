import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import module java.base;
import bench.engine.CostModel;
import bench.engine.replay.RecordedStacks;
import bench.engine.replay.ReplayPlan;
import bench.engine.replay.StackReplay;
import bench.engine.sim.Player;
import bench.run.TestOptions;
import bench.scenario.Steps;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** One node that gets its inputs from the journal does what it did in the cluster. Raft has timers, dice and a disk. */
class StackReplayTest extends ScriptPromise {

    private static final String TEST = "-w lin-kv --node-count 3 --concurrency 2n --time-limit 4 --rate 20 ";

    StackReplayTest() {
        super("lib/examples/raft", "lib/examples/leader");
    }

    @Tag("slow")
    @ParameterizedTest
    @ValueSource(strings = {"partition", "kill", "pause", "clock", "loss,duplicate,reorder", "kill,pause --stress"})
    void aNodeRepeatsItselfUnderEveryFault(String faults) {
        for (int seed = 1; seed <= 3; seed++) {
            assertTrue(repeats("raft", "--nemesis-interval 0.7 --nemesis " + faults, seed), "seed " + seed);
        }
    }

    @Test
    void anotherProgramIsNoticed() {
        assertFalse(repeats("leader", "--latency 1", 1));
    }

    /** Runs Raft, and replays one of its nodes with this script. */
    private boolean repeats(String script, String options, int seed) {
        TestOptions test = Scripts.parse(List.of((TEST + options).split(" ")), seed);
        Steps journal = new Steps();
        scripts.run("raft", test, journal);
        String node = "n" + seed % 3;
        ReplayPlan plan =
                new ReplayPlan(
                        journal::replay, List.of(), ReplayPlan.Scope.SELECTION, Optional.of(node), CostModel.IN_JVM);
        Player player = scripts.player(script);
        Set<String> started = new HashSet<>();

        boolean isSame =
                StackReplay.replayAndCompare(
                        plan,
                        test,
                        new Player(
                                player.nodes()
                                        .madeBy(around -> {
                                            started.add(around.id());
                                            return player.nodes().create(around);
                                        }),
                                player.patience()),
                        new RecordedStacks(),
                        Optional.empty());

        assertFalse(plan.isPartial());
        assertEquals(Set.of(node), started);
        return isSame;
    }
}
