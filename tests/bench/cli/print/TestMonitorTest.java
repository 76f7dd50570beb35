import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import module java.base;
import bench.base.Context;
import bench.base.io.Paragraph;
import bench.check.Anomaly;
import bench.cli.print.progress.TestMonitor;
import bench.cli.print.progress.UpdatePrinter;
import bench.run.result.RunResult;
import bench.verify.TestEvent;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class TestMonitorTest {

    @Tag("real")
    @Test
    void aPipeIsToldHowFarTheSearchIs() throws InterruptedException {
        assertEquals("searching (1,200 runs)", lineFor(new TestEvent.Searching(1_200)));
    }

    @Tag("real")
    @Test
    void shrinkingSaysWhatHasFailed() throws InterruptedException {
        RunResult lost =
                Specimen.of(Shell.home().resolve("tests/broken/broadcast_sent_once.java")).conviction().run().outcome();
        assertEquals(
                "a value lost; shrinking (30 operations left, run 7)", lineFor(new TestEvent.Shrinking(lost, 30, 7)));
    }

    @Test
    void everyAnomalyHasWordsForALineOfProgress() {
        List<String> names =
                Paragraph.read("bench/check/anomalies.txt").stream()
                        .flatMap(entry -> entry.headings().stream())
                        .map(heading -> heading.split("[ :]")[0])
                        .filter(name -> !name.contains("@"))
                        .toList();
        assertTrue(names.contains("G1c") && names.contains("poll-skip"), names::toString);
        assertEquals(
                List.of(),
                names.stream().filter(name -> !Anomaly.named(name).plainDescription().contains(" ")).toList());
        assertEquals(Anomaly.named("G1c").plainDescription(), Anomaly.named("G1c-realtime").plainDescription());
        assertEquals("G1c", Anomaly.named("G1c").noun(), "warnings in results keep Jepsen's name");
    }

    private static String lineFor(TestEvent event) throws InterruptedException {
        ByteArrayOutputStream err = new ByteArrayOutputStream();
        Context context =
                Contexts.of(
                        Shell.in(Shell.home()), OutputStream.nullOutputStream(), err, 1, Context.NodeLimits.DEFAULT);
        TestMonitor monitor = new TestMonitor(context, new UpdatePrinter(context));
        monitor.on(event);
        Await.until("a line is printed", () -> err.toString().contains("\n"));
        monitor.on(new TestEvent.Idle());

        String line = err.toString().lines().findFirst().orElseThrow();
        assertTrue((line + "\n").matches(Shell.Result.PROGRESS_LINE), "tests that compare output must skip it");
        return line.replaceFirst(" +\\d+ s  ", "");
    }
}
