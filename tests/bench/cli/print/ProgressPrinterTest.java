import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import module java.base;
import bench.base.Context;
import bench.cli.print.ProgressPrinter;
import bench.verify.TestEvent;
import org.junit.jupiter.api.Test;

class ProgressPrinterTest {

    @Test
    void aPipeIsToldHowFarTheSearchIs() throws InterruptedException {
        ByteArrayOutputStream err = new ByteArrayOutputStream();
        ProgressPrinter printer = new ProgressPrinter(Contexts.of(Shell.in(Shell.home()),
                OutputStream.nullOutputStream(), err, 1, Context.NodeLimits.DEFAULT));
        printer.on(new TestEvent.Searching(1_200));
        while (!err.toString().contains("\n")) {
            Thread.sleep(20);
        }
        printer.on(new TestEvent.Idle());

        String line = err.toString().lines().findFirst().orElseThrow();
        assertEquals("the search has completed 1,200 randomized runs", line.replaceFirst(" +\\d+ s  ", ""));
        assertTrue((line + "\n").matches(Shell.Result.PROGRESS_LINE), "tests that compare output must skip it");
    }
}
