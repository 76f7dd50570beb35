import static org.junit.jupiter.api.Assertions.assertLinesMatch;

import module java.base;
import bench.base.Context;
import bench.cli.print.CounterexampleSection;
import bench.history.Journal;
import bench.run.TestOptions;
import bench.run.result.RunResult;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What is printed beside the explanation of a failed randomized run. */
class CounterexampleSectionTest {

    @Tag("slow")
    @Test
    void aShortenedRunShowsAllMetricsBesideTheOfficialLimits(@TempDir Path folder) {
        String options =
                "-w broadcast --node-count 5 --topology line --rate 100 --latency 100"
                        + " --max-msgs-per-op 30 --max-median 50 --max-latency 200";
        TestOptions official = Scripts.parse(List.of(options.split(" ")), 1);
        TestOptions shortened = official.shortened(2);
        RunResult run = Specimen.compiled().run("broadcast_sent_once", shortened, Journal.NOBODY).outcome();
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        Context context = Contexts.printingTo(out, Contexts.in(folder));

        CounterexampleSection.comparisonWithLimits(run, official.limits()).print(context.out());

        assertLinesMatch(
                List.of(
                        "Limits +the randomized run lasted 2 s, .*",
                        " +[\\d.]+ server messages per operation \\(limit 30\\)",
                        " +\\d+ ms median stable latency \\(limit 50, exceeded\\)",
                        " +\\d+ ms largest stable latency \\(limit 200, exceeded\\)"),
                out.toString(StandardCharsets.UTF_8).lines().toList());
    }
}
