import static org.junit.jupiter.api.Assertions.assertEquals;

import module java.base;
import bench.base.term.TerminalStream;
import bench.base.term.Tty;
import bench.base.text.Table;
import bench.cli.print.Block;
import bench.cli.print.Page;
import bench.cli.print.PagePrinter.Medium;
import bench.cli.print.progress.TestUpdate;
import bench.finding.Code;
import bench.finding.Finding;
import bench.report.explain.Explanations;
import bench.report.explain.trace.print.LastScreen;
import bench.search.pool.WorkerMessage;
import org.junit.jupiter.api.Test;

/** A page is laid out only when it is printed, also after another process has sent it. */
class PagePrinterTest {

    private static List<String> rows(Page page, int columns, Medium medium) {
        ByteArrayOutputStream printed = new ByteArrayOutputStream();
        TerminalStream terminal = TerminalStream.of(printed, /* isTerminal= */ true, Map.of("NO_COLOR", "1"));
        page.print(terminal.withWindowSize(new Tty.Size(24, columns)), medium);
        return printed.toString(StandardCharsets.UTF_8).lines().toList();
    }

    @Test
    void aFactIsWrappedBelowItsLabelAndGapsAreMerged() {
        Page page =
                Page.builder()
                        .gap()
                        .fact("Faults", List.of())
                        .gap()
                        .fact("Note", List.of("one two three four five six seven", "eight"))
                        .build();

        assertEquals(
                List.of("", "Note        one two three four five six", "            seven", "            eight"),
                rows(page, 40, Medium.CONSOLE));
    }

    @Test
    void onlyAConsoleRepeatsAHeadlineThatHasScrolledAway() {
        Explanations error = Explanations.of(List.of(Finding.of(Code.NEVER_CONCLUSIVE).with("runs", 20)));
        Page.Builder builder = Page.builder().problems(error, Block.Extent.USUAL);
        Page shortPage = Page.builder().add(builder.build()).add(new Block.HeadlineReminder()).build();
        IntStream.range(0, LastScreen.ROWS).forEach(row -> builder.line("row " + row));
        Page longPage = builder.add(new Block.HeadlineReminder()).build();

        assertEquals(1, countHeadlines(shortPage, Medium.CONSOLE));
        assertEquals(2, countHeadlines(longPage, Medium.CONSOLE));
        assertEquals(1, countHeadlines(longPage, Medium.SCREEN));
    }

    private static long countHeadlines(Page page, Medium medium) {
        return rows(page, 100, medium).stream().filter(row -> row.startsWith("✗")).count();
    }

    @Test
    void aPageSurvivesTheWayFromAWorker() {
        Table table = new Table(List.of(Table.Column.number("messages")), List.of(List.of("7")));
        Page page =
                Page.builder()
                        .gap()
                        .line(Block.Tone.BAD, "✗ Invalid")
                        .fact("Messages", "7")
                        .verbatim("Report", "report.html")
                        .add(new Block.Tabular(table))
                        .add(new Block.HeadlineReminder())
                        .build();
        TestUpdate notice = new TestUpdate.Notice(page);

        assertEquals(notice, WorkerMessage.parse(notice.toLine()));
    }
}
