import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import module java.base;
import bench.cli.test.TestCommand;
import bench.course.MissedLimits;
import bench.run.result.Figures;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** fly.io's command for 3d and 3e keeps its verdict, but gets a note if the run would pass neither level. */
class MissedLimitsTest {

    private static final String FLY_IO = "-w broadcast --node-count 25 --time-limit 20 --rate 100 --latency 100";

    private static final Figures TOO_MANY_MESSAGES = new Figures(36.4, 100.0, 200.0, 1.0);

    private static List<MissedLimits> missed(String options, Figures metrics) {
        return MissedLimits.of(TestCommand.parse(List.of(options.split(" "))), metrics);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                FLY_IO,
                "--latency=100 --rate 100.0 --time-limit=20 --node-count=25 --workload broadcast",
                FLY_IO + " --concurrency 25 --topology grid --latency-dist constant --nemesis-interval 3",
                FLY_IO + " --engine live"
            })
    void everySpellingOfTheCommandNamesBothLevels(String options) {
        assertEquals(
                List.of(
                        new MissedLimits(
                                "3d", List.of("There were 36.4 server messages per operation; the limit is 30.")),
                        new MissedLimits(
                                "3e", List.of("There were 36.4 server messages per operation; the limit is 20."))),
                missed(options, TOO_MANY_MESSAGES));
    }

    @ParameterizedTest
    @CsvSource({"29, 399, 599, 0", "19, 999, 1999, 0", "25, 500, 599, 2", "30, 100, 200, 2", "5, 100, 2000, 2"})
    void meetingAllLimitsOfOneLevelIsEnough(double messages, double median, double max, int missedLevels) {
        assertEquals(missedLevels, missed(FLY_IO, new Figures(messages, median, max, 1.0)).size());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                FLY_IO + " --nemesis partition",
                FLY_IO + " --max-msgs-per-op 40",
                "-w broadcast --node-count 25 --time-limit 20 --rate 100",
                "-w broadcast --node-count 5 --time-limit 20 --rate 10"
            })
    void otherTestsHaveNoLimitsToMiss(String options) {
        assertEquals(List.of(), missed(options, TOO_MANY_MESSAGES));
    }

    @Test
    @Tag("slow")
    void theNoteLeavesTheVerdictAsItIs(@TempDir Path folder) {
        List<String> command = new ArrayList<>(List.of(("test " + FLY_IO + " --seed 1").split(" ")));
        command.addAll(List.of("--bin", Shell.home().resolve("broadcast.java").toString(), "--", "4000"));
        Shell.Result result = MaelstromCommand.run(folder, command.toArray(String[]::new));

        assertEquals(0, result.status(), result::toString);
        for (String part : List.of("level 3d or 3e", "3e: The median stable latency", "Everything looks good!")) {
            assertTrue(result.out().contains(part), result::toString);
        }
    }
}
