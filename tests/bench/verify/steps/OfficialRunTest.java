import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import module java.base;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The repetitions of {@code --test-count} are different runs. */
@Tag("slow")
class OfficialRunTest {

    /** On two nodes and in three seconds, many runs have no partition, and are repeated with another seed. */
    private static final String TEST =
            "test -w broadcast --node-count 2 --time-limit 3 --rate 5 --nemesis partition --require liveness "
                    + "--engine sim --test-count 4";

    private static final Pattern SEED = Pattern.compile("--seed (\\S+)(?:\\)| repeats this run)");

    @TempDir private Path folder;

    @ParameterizedTest
    @ValueSource(strings = {"--seed 1", "--search-seed 1 --other-runs 1"})
    void noSeedIsRunTwice(String seedOptions) {
        List<String> arguments = new ArrayList<>(List.of((TEST + " " + seedOptions).split(" ")));
        arguments.addAll(List.of("--bin", Shell.home().resolve("broadcast.java").toString()));
        Shell.Result result = MaelstromCommand.run(folder, arguments.toArray(String[]::new));

        assertTrue(result.out().contains("4 of 4 ran, 4 passed"), result::toString);
        // Each run but the last has a line with its seed, and the last has the summary.
        List<String> lines = result.out().lines().toList();
        Stream<String> earlierRuns = lines.stream().filter(line -> line.matches("(Passed|Not counted) .*"));
        String lastRun = lines.stream().filter(line -> line.startsWith("Engine")).toList().getLast();
        String runs = earlierRuns.collect(Collectors.joining("\n")) + lastRun;
        assertEquals(3, lines.stream().filter(line -> line.startsWith("Passed ")).count(), result::toString);
        List<String> seeds = SEED.matcher(runs).results().map(line -> line.group(1)).toList();
        assertTrue(seeds.size() > 4, () -> "no run was inconclusive: " + result);
        assertEquals(seeds.stream().distinct().toList(), seeds);
    }
}
