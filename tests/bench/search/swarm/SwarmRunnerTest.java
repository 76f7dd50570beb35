import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import module java.base;
import bench.cli.course.Catalogue;
import bench.run.TestOptions;
import bench.search.pool.SimulationPool;
import bench.search.swarm.RunsPerWorkload;
import bench.search.swarm.SwarmResult;
import bench.search.swarm.SwarmRunner;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The runs after an official one convict wrong nodes. {@code Convictions.java} tries those of fly.io's levels. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class SwarmRunnerTest {

    private static final List<String> WRONG = List.of("registers_without_comparison", "registers_read_from_copies",
            "registers_silence_means_no", "registers_in_memory", "broadcast_saved_for_clients_only",
            "txn_refused_and_kept");
    private static final int ENOUGH_RUNS = 300;

    private Scripts scripts;

    @BeforeAll
    void compile(@TempDir Path classes) throws IOException {
        Path folder = Shell.home().resolve("tests/broken");
        scripts = Scripts.compile(WRONG.stream().map(name -> folder.resolve(name + ".java")).toList(), classes);
    }

    private SimulationPool pool(int cores, String script) {
        return new SimulationPool(cores, () -> scripts.player(script));
    }

    /** The mix alone has no operation that shows the mistake. */
    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void aPreferredTestIsPlayedBesideTheMixOrAfterIt(int cores) throws InterruptedException {
        String wrong = WRONG.getFirst();
        TestOptions official = Scripts.parse(wrong, Catalogue.named("7a").orElseThrow().options(), 1);
        TestOptions harmless = Scripts.parse(wrong, List.of("-w", "lin-kv", "--node-count", "1", "--time-limit", "1",
                "--concurrency", "2n", "--without", "cas"), 1);
        try (SwarmRunner runs = new SwarmRunner(pool(cores, wrong), official,
                _ -> new RunsPerWorkload(List.of(harmless), 1))) {
            runs.prefer(List.of(official));
            assertEquals(official, runs.playUntil(_ -> runs.hasPlayedPreferred()).smallest().orElseThrow().test());
        }
    }

    /** That run would take hours. */
    @Test
    void aRunIsCanceledWhenTheResultIsEnough() throws InterruptedException {
        String wrong = WRONG.getFirst();
        TestOptions endless = Scripts.parse(wrong, List.of("-w", "lin-kv", "--node-count", "1", "--time-limit",
                "1000000", "--rate", "100", "--concurrency", "2n"), 1);
        CountDownLatch begun = new CountDownLatch(1);
        try (SwarmRunner runs = new SwarmRunner(pool(1, wrong), endless, _ -> {
            begun.countDown();
            return new RunsPerWorkload(List.of(endless), 1);
        })) {
            SwarmResult result = runs.playUntil(_ -> begun.getCount() == 0);
            assertEquals(0, result.ran() + result.unjudged());
        }
    }

    @ParameterizedTest
    @CsvSource({"0, 7a", "1, 7b", "2, 7c", "3, 7d", "4, 8", "5, 9"})
    void aWrongNodeOfEachLevelBeyondIsConvicted(int index, String level) throws InterruptedException {
        String wrong = WRONG.get(index);
        TestOptions official = Scripts.parse(wrong, Catalogue.named(level).orElseThrow().options(), 1);
        try (SwarmRunner runs = new SwarmRunner(pool(1, wrong), official, own -> RunsPerWorkload.of(official, own))) {
            assertTrue(runs.playUntil(soFar -> soFar.showsBug() || soFar.ran() >= ENOUGH_RUNS).showsBug(), wrong);
        }
    }
}
