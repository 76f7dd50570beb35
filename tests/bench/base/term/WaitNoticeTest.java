import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import module java.base;
import bench.base.term.TerminalStream;
import bench.base.term.WaitNotice;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("real")
class WaitNoticeTest {

    private final ByteArrayOutputStream printed = new ByteArrayOutputStream();

    private String printedUntilTheFirstNotice(TerminalStream out) throws InterruptedException {
        printed.reset();
        try (WaitNotice _ = WaitNotice.start(out, "building")) {
            Await.until("the notice is printed", () -> printed.toString().contains("building"));
        }
        return printed.toString();
    }

    @Tag("slow")
    @Test
    void aPipeGetsLinesWhoseSecondsGoOn() throws InterruptedException {
        TerminalStream pipe = TerminalStream.of(printed, false, Map.of());
        String first = printedUntilTheFirstNotice(pipe).lines().findFirst().orElseThrow();
        String second = printedUntilTheFirstNotice(pipe.redirectedTo(printed)).lines().findFirst().orElseThrow();
        assertTrue(first.matches("[ \\d]{4} s  building") && second.compareTo(first) > 0, first + second);
    }

    @Test
    @Tag("slow") // the second line comes after 11 s
    void aPipeIsToldThatALongActivityHasNotBegunAgain() throws InterruptedException {
        try (WaitNotice _ = WaitNotice.start(TerminalStream.of(printed, false, Map.of()), "building")) {
            Await.until("the second line is printed", () -> printed.toString().lines().count() >= 2);
        }
        List<String> texts = printed.toString().lines().map(line -> line.replaceFirst(" *\\d+ s  ", "")).toList();
        assertEquals(List.of("building", "building, still in progress"), texts.subList(0, 2));
    }

    @Test
    void aTerminalIsLeftWithAnEmptyLine() throws InterruptedException {
        String shown = printedUntilTheFirstNotice(TerminalStream.of(printed, true, Map.of()));
        assertTrue(shown.matches("(?s)\r +\\d+ s  building.*") && shown.endsWith("\r\033[K"), shown);
    }
}
