import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import module java.base;
import bench.cli.print.series.SeriesPrinter;
import bench.run.result.Reason;
import bench.search.seeds.Ledger;
import bench.search.seeds.Seeds;
import bench.search.seeds.Tally;
import bench.search.seeds.TallyLine;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Many runs are summed up in one sentence, and travel as a line of JSON. The commands here name no simulator, so their
 * seeds are from simulator 1.
 */
@Tag("quick")
class TallyTest {

    /** Of 1000 seeds. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            valid   |                                       | 1000 valid
            invalid | 655 invalid: lost; 17 invalid: lost, stale; 203 invalid: lost \
                    | 997 valid, 3 invalid (a value lost: seeds 17v1, 203v1 and 655v1)
            broken  | 3 invalid: lost; 5 unknown: unknown; 7 broken; 9 invalid: G1c \
                    | 996 valid, 2 invalid (a value lost: seed 3v1; G1c: seed 9v1), 1 unknown (no verdict: seed 5v1), \
            1 broken (an aborted test: seed 7v1)
            invalid | 1 invalid: lost; 2 unknown            | 998 valid, 1 invalid (a value lost: seed 1v1), \
            1 unknown (unknown: seed 2v1)
            """)
    void failuresAreToldBySeedAndByWhatIsWrong(String worst, String failures, String told) {
        Tally tally = tally(Stream.ofNullable(failures).flatMap(all -> Stream.of(all.split("; "))), Map.of());
        assertEquals(told, SeriesPrinter.describeCounts(tally));
        assertEquals(worst, tally.worst().ending().toString());
        assertEquals(tally, TallyLine.parse(TallyLine.write(tally)));
    }

    private static Tally tally(Stream<String> failures, Map<Long, String> warnings) {
        return new Tally(List.of("test", "--bin", "my file.java"), Seeds.parse("1..1000"), 1000, failures
                .map(failure -> failure.split(" ", 2)).map(failure -> new Tally.Failure(Long.parseLong(failure[0]),
                        Reason.parse(failure[1]), "")).toList(),
                Tally.Counts.NONE, new TreeMap<>(warnings));
    }

    @Test
    void ofManyFailuresTheFirstAreNamed() {
        assertEquals("988 valid, 12 invalid (a value lost: "
                        + "seeds 1v1, 2v1, 3v1, 4v1, 5v1, 6v1, 7v1, 8v1, 9v1, 10v1 and 2 more)",
                SeriesPrinter.describeCounts(
                        tally(IntStream.rangeClosed(1, 12).mapToObj(seed -> seed + " invalid: lost"), Map.of())));
    }

    @Test
    void warningsOfValidRunsTravelWithTheVerdict() {
        Tally tally = tally(Stream.of(), Map.of(3L, "a deaf node", 1L, "a forgotten key", 4L, "a deaf node"));
        assertEquals("1000 valid, 3 of them with a warning (a forgotten key: seed 1v1; a deaf node: seeds 3v1 and 4v1)",
                SeriesPrinter.describeCounts(TallyLine.parse(TallyLine.write(tally))));
    }

    /** One node did not start. In another run only the bench's audit has found something. */
    @Test
    void whyARunBrokeAndWhatMaelstromAcceptsIsSaid() {
        Tally tally = new Tally(List.of("test"), Seeds.parse("1..3"), 3, List.of(
                new Tally.Failure(1, Reason.broken(), "n0 did not answer init within 10 s"),
                new Tally.Failure(2, Reason.parse("invalid: diverged-replicas"), "")),
                Tally.Counts.NONE, new TreeMap<>());
        assertEquals(tally, TallyLine.parse(TallyLine.write(tally)));
        ByteArrayOutputStream printed = new ByteArrayOutputStream();
        Ledger ledger = new Ledger();
        ledger.add(tally);
        SeriesPrinter.printMerged(Contexts.printingTo(printed, Contexts.in(Shell.home())), ledger);
        assertEquals(List.of("Reason      n0 did not answer init within 10 s (seed 1v1)",
                "Note        upstream Maelstrom does not compare what the nodes have at the end, so it would not "
                        + "report diverged-replicas (1 of the 2 runs that are not valid)"),
                printed.toString().lines().skip(1).limit(2).toList());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            nonsense
            {}
            null
            {"command":["test"],"seeds":"1..2","shard":"1/1","failures":[]}
            {"command":["test"],"seeds":"1..2","shard":"1/1","ran":2}
            {"command":["test"],"seeds":"1..2","shard":"1/1","ran":2,"failures":[{"seed":1}]}
            {"command":["test"],"seeds":"1..2","shard":"1/1","ran":2,"failures":[{"reason":"broken"}]}
            {"command":["test"],"seeds":"1..2","shard":"3/2","ran":1,"failures":[]}
            {"command":["soak","echo"],"seeds":"1..2","shard":"1/1","ran":2,"failures":[]}
            {"command":[],"seeds":"1..2","shard":"1/1","ran":2,"failures":[{"seed":1,"reason":"fine: lost"}]}
            """)
    void aLineThatIsNoTallyIsRefused(String line) {
        assertThrows(IllegalArgumentException.class, () -> TallyLine.parse(line));
    }

    @Test
    void theLineOfASoakKeepsEveryField() {
        String line = """
                {"command":["soak","echo"],"seeds":"1..10","shard":"1/2","ran":5,"failures":[{"seed":1,\
                "reason":"invalid: duplicate-id","test":"maelstrom test","cause":"a single duplicate can be chance",\
                "exception":"Error"}],"warnings":{"3":"slow"},"version":1,"operations":9,"messages":18,"faults":0}""";
        assertEquals(line, TallyLine.write(TallyLine.parse(line)));
    }

    @ParameterizedTest
    @ValueSource(strings = {"5", "9..1", "1..x", "1...3", "-1..3", "1..9999999999999999", "1..3 0/3", "1..3 4/3",
        "1..3 1", "1..3 1/0", "1..3 a/b", "1..3 1/999999"})
    void whatIsNoRangeOrNoPartIsRefused(String text) {
        String[] words = (text + " 1/1").split(" ");
        assertThrows(IllegalArgumentException.class, () -> Seeds.parse(words[0]).shard(words[1]));
    }
}
