import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import module java.base;
import bench.run.result.Reason;
import bench.search.seeds.Ledger;
import bench.search.seeds.LedgerFile;
import bench.search.seeds.Seeds;
import bench.search.seeds.Tally.Counts;
import bench.search.seeds.Tally;
import bench.search.seeds.TallyLine;
import bench.workload.file.Reach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Each run of a soak counts once, in whatever pieces and files the results come. */
@Tag("quick")
class LedgerTest {

    private static final List<String> ECHO = List.of("soak", "echo");

    @TempDir
    private Path folder;
    private final Ledger ledger = new Ledger();

    private static Tally piece(Seeds runs) {
        Reason lost = Reason.parse("invalid: lost, stale");
        Tally.Failure failure = new Tally.Failure(runs.first(), lost, "").repeatedBy("maelstrom test");
        return new Tally(ECHO, runs, runs.count(), List.of(failure),
                new Counts(100 * runs.count(), 200 * runs.count(), 3 * runs.count(), Reach.NONE), new TreeMap<>());
    }

    private void soak(Seeds wanted) {
        ledger.remaining(ECHO, wanted).forEach(runs -> ledger.add(piece(runs)));
    }

    @Test
    void whatHasRunIsNotDoneAgain() {
        ledger.add(piece(Seeds.parse("1..10")));
        ledger.add(piece(Seeds.parse("1..10")));
        ledger.add(piece(Seeds.only(13)));
        assertEquals(List.of(11L, 12L, 14L, 15L), ledger.remaining(ECHO, Seeds.parse("1..15")).stream()
                .flatMapToLong(Seeds::stream).boxed().toList());
        assertThrows(IllegalArgumentException.class, () -> ledger.add(piece(Seeds.parse("5..15"))));
        soak(Seeds.parse("1..45"));
        assertEquals(List.of(), ledger.remaining(ECHO, Seeds.parse("1..45")));
        assertEquals(new Counts(4_500, 9_000, 135, Reach.NONE), ledger.totals().getFirst().counts());
        ledger.add(new Tally(List.of("soak", "unique-ids"), Seeds.parse("1..60"), 60, List.of(), Counts.NONE,
                new TreeMap<>()));
        assertEquals(List.of(15L, 0L), ledger.totals().stream().map(Tally::unseen).toList());
    }

    /** The last runs may all belong to a missing part. */
    @ParameterizedTest
    @CsvSource({"205, 1/1, 0", "205, 1/3 2/3 3/3, 0", "20, 1/2, 10", "45, 1/2, 22", "21, 2/2, 11", "5, 1/4, 3"})
    void partsAddUpAndTheRunsOfTheOthersAreMissing(int runs, String parts, int missing) {
        Stream.of(parts.split(" ")).forEach(part -> soak(Seeds.parse("1.." + runs).shard(part)));
        assertEquals(runs - missing, ledger.totals().getFirst().ran());
        assertEquals(missing, ledger.totals().getFirst().unseen());
    }

    private static Tally shard(String part, long ran) {
        Seeds seeds = Seeds.parse("1..9").shard(part);
        return new Tally(List.of("test"), seeds, ran, List.of(), Counts.NONE, new TreeMap<>());
    }

    @Test
    void aShardThatIsRunAgainReplacesItsInterruptedResult() {
        Stream.of(shard("1/3", 1), shard("3/3", 3), shard("1/3", 3)).forEach(ledger::add);
        assertEquals(List.of(6L), ledger.totals().stream().map(Tally::ran).toList());
        assertEquals(List.of(2), ledger.missingShards());
    }

    // ---- files ----

    @Test
    void aSoakDoesNotAppendToTheLinesOfASweep() throws IOException {
        Path file = Files.writeString(folder.resolve("parts.jsonl"), TallyLine.write(shard("1/3", 3)));
        assertReads("line 1: it is a result of --seeds", pieces -> append(file, pieces));
    }

    /**
     * As editors, formatters, logs and failing machines leave the lines of run 1 and 2: which runs {@code maelstrom
     * seeds} reads, and which {@code soak --out}, or what it says.
     */
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            %s\\n%s                                | 1 2 | 1 2
            %s\\r\\n%s\\r\\n                       | 1 2 | 1 2
            %s\\r%s\\r                             | 1 2 | 1 2
            \uFEFF%s\\n%s\\n                      | 1 2 | 1 2
            \\n  %s\\n\\n%s  \\n\\n                | 1 2 | 1 2
            \\t%s,\\n%s]                           | 1 2 | 1 2
            2026-01-02T10:00Z %s\\n10:01 %s\\n     | 1 2 | 1 2
            12:00 %s\\nother output\\r\\n\\n%s     | 1 2 | line 2: it is not a line that a soak
            [%s,%s]\\n                             | 1 2 | line 1: it is not a line
            \u001B[32m[%s,%s]\u001B[0m\\n        | 1 2 | ``
            [\\n{\\n%s   | line 2: a result must be on one line, as jq -c writes it: { | line 1
            %s\\n{"command":["soak","ec            | 1   | 1
            %s\\n\\0\\0\\0                         | 1   | 1
            %s\\n{}\\n                             | 1   | 1
            %s\\n"seeds":"1..6"}\\n%s              | line 2: it is not a line that | line 2: it is not a line that
            "{""command"":[""soak""],""seeds"":1\\n%s | line 1: it is not a line that | line 1: it is not a line that
            my notes                               | `` | line 1: it is not a line that
            {}\\n                                  | `` | line 1: it is not a line that
            """)
    void linesAreReadHoweverTheyWereSaved(String saved, String bySeeds, String bySoaks) throws IOException {
        String text = saved.translateEscapes().formatted(TallyLine.write(piece(Seeds.only(1))),
                TallyLine.write(piece(Seeds.only(2))).replace(":", ": "));
        assertReads(bySeeds, pieces -> LedgerFile.read("soak.txt", text.getBytes(StandardCharsets.UTF_8), pieces::add,
                _ -> { }));
        Path file = Files.writeString(folder.resolve("soak.jsonl"), text);
        assertReads(bySoaks, pieces -> append(file, pieces));
        if (bySoaks.startsWith("line")) {
            assertEquals(text, Files.readString(file), "nothing is lost");
        } else {
            assertReads((bySoaks + " 3").strip(), pieces -> LedgerFile.open(file, pieces::add, _ -> { }).close());
            Path aside = folder.resolve("soak.jsonl.damaged");
            assertTrue((Files.readString(file) + (Files.exists(aside) ? Files.readString(aside) : ""))
                    .replace(TallyLine.write(piece(Seeds.only(3))), "").strip().length() >= text.strip().length());
        }
    }

    private interface Reader {
        void read(List<Tally> pieces) throws IOException;
    }

    private static void assertReads(String expected, Reader reader) throws IOException {
        List<Tally> pieces = new ArrayList<>();
        try {
            reader.read(pieces);
            assertEquals(expected, pieces.stream().map(piece -> "" + piece.seeds().first())
                    .collect(Collectors.joining(" ")));
            pieces.forEach(piece -> assertEquals(piece(piece.seeds()), piece));
        } catch (IllegalArgumentException e) {
            assertTrue(e.getMessage().contains(", " + expected), e.getMessage());
        }
    }

    private static void append(Path file, List<Tally> pieces) throws IOException {
        try (LedgerFile ledger = LedgerFile.open(file, pieces::add, _ -> { })) {
            ledger.append(piece(Seeds.only(3)));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-16LE", "UTF-16BE"})
    void anotherEncodingIsReadButNothingIsAppendedToIt(String charset) throws IOException {
        byte[] text = ("\uFEFF" + TallyLine.write(piece(Seeds.only(1))) + "\r\n").getBytes(Charset.forName(charset));
        assertReads("1", pieces -> LedgerFile.read("soak.txt", text, pieces::add, _ -> { }));
        Path file = Files.write(folder.resolve("soak.jsonl"), text);
        var mistake = assertThrows(IllegalArgumentException.class, () -> LedgerFile.open(file, _ -> { }, _ -> { }));
        assertTrue(Stream.of(file.toString(), "UTF-8").allMatch(mistake.getMessage()::contains),
                mistake::getMessage);
        assertArrayEquals(text, Files.readAllBytes(file));
    }

    /** With its fields in another order, and a comma too many. */
    @Test
    void aLineThatSomebodyWroteIsReadAndAWrongVerdictNamed() throws IOException {
        String line = "{\"ran\":1,\"seeds\":\"1..1\",\"shard\":\"1/1\",\"failures\":[{\"seed\":1,\"reason\":\"%s\","
                + "\"test\":\"maelstrom test\",}],\"operations\":100,\"messages\":200,\"faults\":3,"
                + "\"command\":[\"soak\",\"echo\"]}\nother output";
        assertReads("1", pieces -> LedgerFile.read("soak.txt", line.formatted("Invalid: lost, stale").getBytes(),
                pieces::add, _ -> { }));
        assertReads("line 1: it is not a line that a soak or --shard printed (a verdict is valid, invalid, unknown or "
                + "broken", pieces -> LedgerFile.read("soak.txt", line.formatted("wrong").getBytes(), pieces::add,
                _ -> { }));
    }

    @Test
    void aSingleDuplicateOfALongIdIsAWarningAndTwoAreViolations() {
        String line = """
                {"command":["soak","unique-ids"],"seeds":"%1$d..%1$d","shard":"1/1","ran":1,"failures":[{"seed":%1$d,\
                "reason":"invalid: duplicate-id","cause":"a single duplicate can be chance"}],\
                "operations":9,"messages":18,"faults":0}""";
        Ledger ids = new Ledger();
        ids.add(TallyLine.parse(line.formatted(1)));
        assertEquals(List.of(), ids.totals().getFirst().failures());
        assertEquals(Set.of(1L), ids.totals().getFirst().warnings().keySet());
        ids.add(TallyLine.parse(line.formatted(2)));
        assertEquals(2, ids.totals().getFirst().failures().size());
    }
}
