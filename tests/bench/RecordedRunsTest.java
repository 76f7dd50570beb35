import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import module java.base;
import bench.engine.CostModel;
import bench.engine.sim.Player;
import bench.history.Event;
import bench.history.Journal;
import bench.run.TestOptions;
import bench.run.result.RunResult;
import bench.scenario.CommandReader;
import bench.scenario.CommandWriter;
import bench.search.RecordedRun;
import bench.search.pool.SimulationPool;
import bench.search.swarm.SwarmPlan;
import bench.search.swarm.SwarmResult;
import bench.search.swarm.SwarmResult.Ending;
import bench.search.swarm.SwarmSearch;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/**
 * Notices when a change to the bench changes the run or the search of a seed. Each line in {@code tests/recorded} has
 * a node, the options of a test, and what they gave.
 *
 * <p>A difference is either unintended, or the lines need to be recorded again: run this test with {@code REWRITE=1},
 * which records all of them, and read the diff. The simulator's number rises once between two releases, with the first
 * change of a recorded run. To add a line, write its node and its options, and record again.
 */
@Order(1)
@Tag("slow")
@Execution(ExecutionMode.CONCURRENT)
class RecordedRunsTest {

    private static final Path RECORDS = Shell.home().resolve("tests/recorded");
    private static final String ARROW = " => ";

    @TempDir private Path folder;
    private final Map<String, Player> players = new HashMap<>();

    private interface Summary {
        String of(Player player, TestOptions test) throws InterruptedException;
    }

    /** A soak goes on beyond the end of a plan, so the checksum covers twice its length. */
    @Test
    void searchesPlanTheSameRuns() throws Exception {
        compare("plans.txt", RecordedRunsTest::summarizePlans);
    }

    @Test
    void costlyNodesGetTheSamePartOfTheirPlan() throws Exception {
        compare("budgets.txt", RecordedRunsTest::summarizeSearch);
    }

    @Test
    void runsAndTheirScenariosHaveTheSameEvents() throws Exception {
        compare("histories.txt", RecordedRunsTest::summarizeRun);
    }

    private static String summarizePlans(Player player, TestOptions official) throws InterruptedException {
        StringJoiner summary = new StringJoiner(" ");
        for (CostModel costs : CostModel.values()) {
            SwarmPlan plan = SwarmSearch.of(official, player, costs).plan();
            Digest commands = new Digest();
            for (int i = 0; i < 2 * plan.size(); i++) {
                commands.add(withoutSimulatorNumber(plan.drawOptions(i)));
            }
            summary.add(plan.size() + "/" + plan.earlyRunCount() + "/" + commands);
        }
        return summary.toString();
    }

    /** Returns the command of a run without the simulator's number, so that a new number alone changes no record. */
    private static String withoutSimulatorNumber(TestOptions run) {
        List<String> command = CommandWriter.write(run, List.of(), List.of());
        return String.join(" ", command).replaceFirst(" --sim-version \\d+", "");
    }

    private static String summarizeSearch(Player player, TestOptions official) throws InterruptedException {
        SwarmSearch search = SwarmSearch.of(official, player, CostModel.IN_JVM);
        try (SimulationPool pool = new SimulationPool(1, () -> player)) {
            SwarmResult result = search.runUntil(OptionalInt.empty(), SwarmSearch.Until.FAILURE, pool, (_, _) -> {});
            return "%d of %d runs, %d valid, %d cut short"
                    .formatted(
                            result.endedRuns(),
                            search.plan().size(),
                            result.validRuns(),
                            result.count(Ending.STOPPED_FOR_COST));
        }
    }

    private static String summarizeRun(Player player, TestOptions test) throws InterruptedException {
        Digest drawn = new Digest();
        Digest replayed = new Digest();
        RecordedRun run = RecordedRun.of(test, player, drawn);
        RunResult replay = player.play(run.scenario(), replayed);
        return drawn + " " + run.result().reason() + "; " + replayed + " " + replay.reason();
    }

    private void compare(String name, Summary summary) throws IOException, InterruptedException {
        Path file = RECORDS.resolve(name);
        List<String> recorded = Files.readAllLines(file);
        assertTrue(recorded.stream().anyMatch(RecordedRunsTest::isRecord), name + " has no records");

        List<String> actual = new ArrayList<>();
        List<Executable> comparisons = new ArrayList<>();
        for (String line : recorded) {
            String again = isRecord(line) ? recordAgain(line, summary) : line;
            actual.add(again);
            comparisons.add(() -> assertEquals(line, again));
        }

        if (TestSwitch.REWRITE.isOn()) {
            Files.write(file, actual);
        } else {
            assertAll(name, comparisons);
        }
    }

    private static boolean isRecord(String line) {
        return !line.isBlank() && !line.startsWith("#");
    }

    /** Runs the test of a line, and returns the line with today's result. */
    private String recordAgain(String line, Summary summary) throws IOException, InterruptedException {
        String input = line.split(ARROW)[0];
        List<String> options = new ArrayList<>(List.of(input.split(" ")));
        String script = options.removeFirst();
        return input + ARROW + summary.of(player(script), CommandReader.parse(options));
    }

    private Player player(String script) throws IOException {
        if (!players.containsKey(script)) {
            players.put(script, build(script));
        }
        return players.get(script);
    }

    private Player build(String script) throws IOException {
        Path file = Shell.home().resolve(script);
        String name = file.getFileName().toString().replace(".java", "");
        if (script.startsWith("tests/races/")) {
            return RacyNode.named(name).build(folder);
        }
        return Scripts.compile(List.of(file), Files.createTempDirectory(folder, name)).player(name);
    }

    /** A checksum of values, or of a run's operations and messages. The latter also show its closing phases. */
    private static final class Digest implements Journal {
        private final CRC32 crc = new CRC32();

        void add(Object... values) {
            crc.update(Arrays.toString(values).getBytes(StandardCharsets.UTF_8));
        }

        @Override
        public void record(long nanos, Event event) {
            switch (event) {
                case Event.Send send -> add(nanos, send.src(), send.dest(), send.body().text());
                case Event.Recv recv -> add(nanos, recv.id());
                case Event.Operation each -> add(nanos, each.op().process(), each.op().type(), each.op().f());
                default -> {}
            }
        }

        @Override
        public String toString() {
            return "%08x".formatted(crc.getValue());
        }
    }
}
