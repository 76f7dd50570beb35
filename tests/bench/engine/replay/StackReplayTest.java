import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import module java.base;
import bench.engine.CostModel;
import bench.engine.replay.RecordedStacks;
import bench.engine.replay.ReplayBudget;
import bench.engine.replay.ReplayPlan;
import bench.engine.replay.StackReplay;
import bench.engine.replay.Turn;
import bench.engine.sim.Player;
import bench.history.Event;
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

    @Test
    void aSmallBudgetGoesToTheMostImportantNodeWhichKeepsItsTurns() {
        TestOptions test = Scripts.parse(List.of(TEST.split(" ")), 1);
        Steps journal = new Steps();
        scripts.run("raft", test, journal);
        List<Long> sentByN2 = new ArrayList<>();
        journal.replay((_, event) -> {
            if (event instanceof Event.Send send && send.src().equals("n2")) {
                sentByN2.add(send.id());
            }
        });

        ReplayPlan.Subject subject = ReplayPlan.Subject.of(ReplayPlan.Scope.WHOLE, List.of(sentByN2.getLast()));
        ReplayBudget budget = new ReplayBudget(Duration.ofMillis(15), CostModel.IN_JVM);
        ReplayPlan plan = new ReplayPlan(journal::replay, subject, budget);
        RecordedStacks stacks = new RecordedStacks();
        assertTrue(StackReplay.replayAndCompare(plan, test, scripts.player("raft"), stacks, Optional.empty()));

        assertTrue(budget.isExhausted());
        assertEquals(List.of("n2"), stacks.turns().stream().map(Turn::node).distinct().toList());
        List<Long> repeated = stacks.turns().stream().flatMap(turn -> turn.sent().stream()).toList();
        assertFalse(repeated.isEmpty());
        assertTrue(repeated.size() < sentByN2.size());
        assertEquals(sentByN2.subList(0, repeated.size()), repeated);
    }

    /** Runs Raft, and replays one of its nodes with this script. */
    private boolean repeats(String script, String options, int seed) {
        TestOptions test = Scripts.parse(List.of((TEST + options).split(" ")), seed);
        Steps journal = new Steps();
        scripts.run("raft", test, journal);
        String node = "n" + seed % 3;
        OptionalLong none = OptionalLong.empty();
        ReplayPlan.Subject culprit =
                new ReplayPlan.Subject(ReplayPlan.Scope.SELECTION, List.of(), Set.of(), Optional.of(node), none, none);
        ReplayBudget budget = new ReplayBudget(ReplayBudget.LONG, CostModel.IN_JVM);
        ReplayPlan plan = new ReplayPlan(journal::replay, culprit, budget);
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

        assertFalse(budget.isExhausted());
        assertEquals(Set.of(node), started);
        return isSame;
    }
}
