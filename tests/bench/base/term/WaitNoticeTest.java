import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import module java.base;
import bench.base.term.TerminalStream;
import bench.base.term.WaitNotice;
import org.junit.jupiter.api.Test;

class WaitNoticeTest {

    private String printedUntilTheFirstNotice(boolean isTerminal) throws InterruptedException {
        ByteArrayOutputStream printed = new ByteArrayOutputStream();
        try (WaitNotice _ = WaitNotice.of(TerminalStream.of(printed, isTerminal, Map.of()), "building")) {
            while (!printed.toString().contains("building")) {
                Thread.sleep(20);
            }
        }
        return printed.toString();
    }

    @Test
    void aPipeGetsALine() throws InterruptedException {
        assertEquals("   1 s  building", printedUntilTheFirstNotice(false).lines().findFirst().orElseThrow());
    }

    @Test
    void aTerminalIsLeftWithAnEmptyLine() throws InterruptedException {
        String printed = printedUntilTheFirstNotice(true);
        assertTrue(printed.startsWith("\r   1 s  building") && printed.endsWith("\r\033[K"), printed);
    }
}
