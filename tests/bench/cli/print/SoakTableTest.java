import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import module java.base;
import bench.base.term.TerminalStream;
import bench.check.Status;
import bench.cli.print.SoakTable;
import bench.run.log.LogHead;
import bench.run.result.Reason;
import bench.search.seeds.RunClassifier;
import bench.search.seeds.Seeds;
import bench.search.seeds.Series;
import bench.search.seeds.Tally;
import bench.search.seeds.TallyLine;
import org.junit.jupiter.api.Test;

/** A soak tells violations from runs without a verdict, and names the checks that upstream Maelstrom lacks. */
class SoakTableTest {

    @Test
    void aRunWithoutAVerdictIsNoViolationAndSaysWhy() {
        String options = "-w kafka --node-count 1 --time-limit 1 --rate 100 --without poll,assign";
        Scripts.Run run = FakeNode.run(options, FakeNode.answering("{'type': 'send_ok', 'offset': 2000000000000}"));
        String line = TallyLine.write(RunClassifier.classify(1, run.outcome(), new LogHead(), Series.Origin.VARIANT));
        assertTrue(line.contains("\"reason\":\"unknown: unknown\""), "earlier releases read this: " + line);

        SoakTable table = table(TallyLine.parse(line).failures());
        List<String> lines = lines(table);
        assertTrue(lines.getFirst().endsWith("| violations | no verdict |"), lines::toString);
        assertTrue(lines.get(2).endsWith("|          0 |          1 |"), lines::toString);
        assertTrue(
                lines.get(3).matches("\\? soak x, run 1: no verdict: Key .* has offset 2000000000000.*"),
                lines::toString);
        assertEquals(Status.UNKNOWN, TallyLine.parse(line).worst().ending());
    }

    @Test
    void eachStricterCheckIsNamedEvenBesideOtherAnomalies() {
        List<String> lines =
                lines(
                        table(
                                List.of(
                                        new Tally.Failure(
                                                1, Reason.parse("invalid: G1c, fractured-read, stale-read"), ""),
                                        new Tally.Failure(2, Reason.parse("invalid: forgotten-key"), ""),
                                        new Tally.Failure(3, Reason.parse("invalid: lost"), ""))));
        assertTrue(lines.getFirst().endsWith("| violations |"), lines::toString);
        assertEquals(
                List.of(
                        "  Note: upstream Maelstrom has a weaker check of causality "
                                + "for registers, so it would not report "
                                + "fractured-read and stale-read (1 of the 3 runs that are not valid)",
                        "  Note: upstream Maelstrom ignores a request that finds no "
                                + "key, so it would not report forgotten-key "
                                + "(1 of the 3 runs that are not valid)"),
                lines.stream().filter(line -> line.contains("Note")).toList());
    }

    private static SoakTable table(List<Tally.Failure> failures) {
        return new SoakTable(
                _ -> Optional.empty(),
                List.of(
                        new Tally(
                                List.of("soak", "x"),
                                Seeds.parse("1..3"),
                                3,
                                failures,
                                Tally.Counts.NONE,
                                new TreeMap<>())));
    }

    private static List<String> lines(SoakTable table) {
        ByteArrayOutputStream printed = new ByteArrayOutputStream();
        table.print(TerminalStream.of(printed, false, Map.of()));
        return printed.toString(StandardCharsets.UTF_8).lines().filter(line -> !line.isEmpty()).toList();
    }
}
