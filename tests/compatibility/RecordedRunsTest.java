import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import module java.base;
import bench.engine.CostModel;
import bench.engine.sim.Player;
import bench.history.Event;
import bench.history.Journal;
import bench.rules.SimVersion;
import bench.run.TestOptions;
import bench.run.result.RunResult;
import bench.scenario.CommandReader;
import bench.scenario.CommandWriter;
import bench.search.RecordedRun;
import bench.search.pool.SimulationPool;
import bench.search.swarm.SwarmPlan;
import bench.search.swarm.SwarmResult;
import bench.search.swarm.SwarmSearch;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * A seed of a released version keeps its search and its run. Each line in the folder {@code runs} has a node, the
 * options of a test, and what they gave. {@code REWRITE=1} completes new lines, and changes no result.
 *
 * <p>A version without such lines fails. To record a new version, add lines with a node and its test options to those
 * files, leave out {@code =>} and the result, and run this test with {@code REWRITE=1}.
 */
@Order(1)
@Tag("slow")
@Execution(ExecutionMode.CONCURRENT)
class RecordedRunsTest {

    private static final String ARROW = " => ";

    /** Has the scripts that have changed since their runs were recorded. */
    private static final Path RECORDED_SCRIPTS = Shell.home().resolve("tests/released/f79d5ab8");

    @TempDir private Path folder;
    private final Map<String, Player> players = new HashMap<>();

    private interface Summary {
        String of(Player player, TestOptions test) throws InterruptedException;
    }

    /** Users get the latest version from any commit, so it needs records as soon as it exists. */
    static IntStream versions() {
        return IntStream.rangeClosed(1, SimVersion.LATEST);
    }

    /** A soak goes on beyond the end of a plan, so the checksum covers twice its length. */
    @ParameterizedTest
    @MethodSource("versions")
    void searchesPlanTheSameRuns(int version) throws Exception {
        compare(
                "plans.txt",
                version,
                (player, official) -> {
                    StringJoiner summary = new StringJoiner(" ");
                    for (CostModel costs : CostModel.values()) {
                        SwarmPlan plan = SwarmSearch.of(official, player, costs).plan();
                        Digest commands = new Digest();
                        for (int i = 0; i < 2 * plan.size(); i++) {
                            commands.add(CommandWriter.write(plan.drawOptions(i), true, List.of(), List.of()));
                        }
                        summary.add(plan.size() + "/" + plan.earlyRunCount() + "/" + commands);
                    }
                    return summary.toString();
                });
    }

    @ParameterizedTest
    @MethodSource("versions")
    void costlyNodesGetTheSamePartOfTheirPlan(int version) throws Exception {
        compare(
                "budgets.txt",
                version,
                (player, official) -> {
                    SwarmSearch search = SwarmSearch.of(official, player, CostModel.IN_JVM);
                    try (SimulationPool pool = new SimulationPool(1, () -> player)) {
                        SwarmResult result =
                                search.runUntil(OptionalInt.empty(), SwarmSearch.Until.FAILURE, pool, (_, _) -> {});
                        return "%d of %d runs, %d valid, %d cut short"
                                .formatted(
                                        result.endedRuns(),
                                        search.plan().size(),
                                        result.validRuns(),
                                        result.runsStoppedForCost());
                    }
                });
    }

    @ParameterizedTest
    @MethodSource("versions")
    void runsAndTheirScenariosHaveTheSameEvents(int version) throws Exception {
        compare(
                "histories.txt",
                version,
                (player, test) -> {
                    Digest drawn = new Digest();
                    Digest replayed = new Digest();
                    RecordedRun run = RecordedRun.of(test, player, drawn);
                    RunResult replay = player.play(run.scenario(), replayed);
                    return drawn + " " + run.result().reason() + "; " + replayed + " " + replay.reason();
                });
    }

    private void compare(String name, int version, Summary summary) throws IOException, InterruptedException {
        List<String> lines = linesOf(name, version);
        assertFalse(lines.isEmpty(), name + " has no records of version " + version);
        List<Executable> comparisons = new ArrayList<>();
        for (String line : lines) {
            String input = line.split(ARROW)[0];
            List<String> arguments = List.of(input.split(" "));
            String actual =
                    input
                            + ARROW
                            + summary.of(
                                    player(arguments.getFirst(), version),
                                    CommandReader.parse(arguments.subList(1, arguments.size())));
            if (TestSwitch.REWRITE.isOn() && line.equals(input)) {
                replace(name, line, actual);
            } else {
                comparisons.add(() -> assertEquals(line, actual));
            }
        }
        assertAll(name, comparisons);
    }

    private static synchronized List<String> linesOf(String name, int version) throws IOException {
        return TableRow.linesOf("runs/" + name).stream()
                .filter(line -> TableRow.parse(line).simVersion() == version)
                .toList();
    }

    private static synchronized void replace(String name, String line, String completed) throws IOException {
        Path file = TableRow.FOLDER.resolve("runs", name);
        Files.write(file, Files.readAllLines(file).stream().map(each -> each.equals(line) ? completed : each).toList());
    }

    private Player player(String script, int version) throws IOException {
        if (!players.containsKey(script)) {
            Path released = RECORDED_SCRIPTS.resolve(script.replaceFirst("^lib/", ""));
            Path file = Files.exists(released) ? released : Shell.home().resolve(script);
            String name = file.getFileName().toString().replace(".java", "");
            players.put(
                    script,
                    script.startsWith("tests/races/")
                            ? RacyNode.named(name).build(folder, version)
                            : Scripts.compile(List.of(file), Files.createTempDirectory(folder, name)).player(name));
        }
        return players.get(script);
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
                case Event.Send send -> add(nanos, send.src(), send.dest(), send.body());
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
