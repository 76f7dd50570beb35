import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import module java.base;
import bench.base.UsageException;
import bench.engine.sim.Player;
import bench.history.Event;
import bench.history.KillPoint;
import bench.net.Message;
import bench.run.Plan;
import bench.run.TestOptions;
import bench.run.result.RunResult;
import bench.scenario.Scenario;
import bench.scenario.Steps;
import bench.search.RecordedRun;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** When the faults of {@code --aim} begin and end, what they spare, and that a scenario repeats them. */
class AimedFaultsTest {

    private static final String TEST = "-w broadcast --node-count 3 --stress --aim --require safety ";
    private static final String CHAOS = "--chaos --time-limit 3 --rate 50 --nemesis-interval 0.2 --nemesis ";
    private static final long SECOND = 1_000_000_000;
    private static final int SEEDS = 8;

    private static Player player;

    @BeforeAll
    static void compile(@TempDir Path classes) throws IOException {
        player =
                Scripts.compile(List.of(Shell.home().resolve("lib/examples/write_ahead.java")), classes)
                        .player("write_ahead");
    }

    private static TestOptions test(String options, long seed) {
        return Scripts.parse(List.of((TEST + options).split(" ")), seed);
    }

    private static List<Long> times(Steps steps, Predicate<Event> kind) {
        return steps.times().stream().filter(nanos -> steps.at(nanos).stream().anyMatch(kind)).toList();
    }

    @Tag("slow")
    @Test
    void aPartitionBeginsRightAfterAMessageAndEndsWhileClientsWork() {
        LongSummaryStatistics lengths = new LongSummaryStatistics();
        for (int seed = 1; seed <= 3 * SEEDS; seed++) {
            Steps steps = new Steps();
            RunResult run =
                    player.play(
                            test("--time-limit 10 --rate 5 --nemesis partition --nemesis-interval 3000", seed), steps);
            List<Long> messages = times(steps, event -> event instanceof Event.Send || event instanceof Event.Recv);
            List<Long> changes = times(steps, Event.Fault.class::isInstance);
            for (int i = 0; i < changes.size(); i += 2) {
                assertTrue(messages.contains(changes.get(i) - 1_000));
                assertTrue(changes.get(i + 1) <= run.history().ops().getFirst().time() + 9 * SECOND);
                lengths.accept(changes.get(i + 1) - changes.get(i));
            }
        }
        assertTrue(lengths.getMin() < SECOND / 10 && lengths.getMax() > 5 * SECOND, lengths::toString);
    }

    @Test
    void heldMessagesAreBetweenServersAndArriveBeforeTheRecovery() {
        List<Long> waits = new ArrayList<>();
        for (int seed = 1; seed <= SEEDS; seed++) {
            Steps steps = new Steps();
            long startNanos = player.play(test(CHAOS + "partition", seed), steps).history().ops().getFirst().time();
            steps.replay((nanos, event) -> {
                if (event instanceof Event.Late late && late.untilNanos() - nanos > SECOND / 20) {
                    assertTrue(Message.isBetweenServers(late.src(), late.dest()));
                    assertTrue(late.untilNanos() < startNanos + 3 * SECOND);
                    waits.add(late.untilNanos() - nanos);
                }
            });
        }
        assertTrue(Collections.max(waits) > SECOND / 5);
    }

    @Tag("slow")
    @Test
    void aWrittenScenarioRepeatsTheRun() {
        boolean hasKillPoints = false;
        for (int seed = 1; seed <= SEEDS; seed++) {
            RecordedRun run = RecordedRun.of(test(CHAOS + "kill,partition", seed), player);
            String text = new Scenario("", run.scenario(), List.of(), "").write();
            RecordedRun again = RecordedRun.of(Scripts.parse(Scripts.scenario(text)), player);

            Plan happened = again.schedule().plan(again.test(), again.result().history());
            assertEquals(text, new Scenario("", again.test().withPlan(happened), List.of(), "").write());
            assertFalse(run.result().ending().isFailure());
            hasKillPoints |=
                    run.scenario().plan().faults().stream().anyMatch(change -> change.target() instanceof KillPoint);
        }
        assertTrue(hasKillPoints);
    }

    @ParameterizedTest
    @CsvSource({
        "--nemesis pause, --aim needs --nemesis partition or kill",
        "--nemesis kill --writes 5, --aim cannot be combined with --writes"
    })
    void otherOptionsMustFit(String options, String complaint) {
        assertEquals(complaint, assertThrows(UsageException.class, () -> test(options, 1)).getMessage());
    }
}
