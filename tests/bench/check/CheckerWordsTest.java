import static org.junit.jupiter.api.Assertions.assertEquals;

import module java.base;
import bench.check.Anomaly;
import bench.check.Phrases;
import bench.check.Status;
import bench.check.TypeMismatch;
import bench.check.Verdict;
import bench.check.Violation;
import bench.check.Violation.Others;
import bench.history.Op;
import bench.history.OpError;
import bench.history.format.Edn;
import bench.history.format.EdnMap;
import bench.history.format.Keyword;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** How checkers put values, errors and verdicts into words. */
class CheckerWordsTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '\0', textBlock = """
            "1"         | 1       | (the same value, but a whole number instead of a text)
            "1"         | 1.0     | (the same value, but a number with a fraction instead of a text)
            "true"      | true    | (the same value, but a boolean instead of a text)
            "[1]"       | [1]     | (the same value, but a list instead of a text)
            "{\\"a\\":1}" | {"a" 1} | (the same value, but an object instead of a text)
            1           | "1"     | (the same value, but a text instead of a whole number)
            1           | 1       |
            1           | "2"     |
            "null"      | nil     |
            nil         | "null"  |
            """)
    void valuesThatLookAlikeDifferInTheirType(String expected, String actual, String difference) {
        assertEquals(difference == null ? "" : " " + difference,
                TypeMismatch.remark(Edn.read(expected), Edn.read(actual)));
    }

    @Test
    void theFirstLookalikeIsFound() {
        assertEquals(Optional.of("1"), TypeMismatch.findLookalike(1L, List.of(1L, "2", "1", 1.0)));
        assertEquals(Optional.empty(), TypeMismatch.findLookalike(1L, List.of(1L, 2L)));
    }

    @Test
    void otherCasesAreCountedAndThreeOfThemNamed() {
        assertEquals(List.of("", "And 1 more value: 2.", "And 3 more values: 2, 3, 4.",
                "And 4 more values: 2, 3, 4 …"),
                IntStream.of(1, 2, 4, 5).mapToObj(count -> Others.after(LongStream.rangeClosed(1, count).boxed()
                        .toList(), "value").lines()).map(lines -> String.join("", lines)).toList());
        assertEquals(List.of("And 4 more cases of G1c."), new Others(4, "case of G1c", List.of()).lines());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '\0', textBlock = """
            {:valid? false, :anomaly-types [:G1c :G0]}                   | G0 G1c
            {:valid? false, :bad-error-types [:G1c :G0]}                 | G0 G1c
            {:valid? false, :errors [1], :others [1]}                    | errors
            {:valid? false, :lost-count 1, :duplicated-count 0, :count 3} | lost
            {:valid? false, :errors []}                                  | checker
            {:valid? false, :errors nil}                                 | checker
            {:valid? true, :lost-count 1}                                |
            """)
    void anomaliesHaveJepsensNamesOrThoseOfTheFieldOrTheCheckers(String entry, String names) {
        assertEquals(names == null ? Set.of() : Set.of(names.split(" ")),
                Anomaly.namesIn("checker", EdnMap.of(Edn.read(entry))));
    }

    private static String because(Object error) {
        return Phrases.because(new Op(0, 0, Op.Type.FAIL, 0, "read", null, OpError.of(error), List.of()));
    }

    @Test
    void anErrorIsAClauseUpToALength() {
        assertEquals("", because(null));
        assertEquals(", which got no answer in time", because("net-timeout"));
        assertEquals(", which ended with \"crash\"", because("crash"));
        assertEquals(", which ended with [1]", because(List.of(1L)));
        assertEquals(", which got error 20: no \"such\" key", because(List.of(20L, "no \"such\" key")));
        assertEquals(", which got error 12: it was {\"a\": " + "\"".repeat(187) + "…",
                because(List.of(12, "it was {\"a\": " + "\"".repeat(300))));
        assertEquals(", which got a malformed reply: the field \"messages\" is missing",
                because(List.of("malformed-rpc-response", "the field \"messages\" is missing")));
    }

    @Test
    void aValueIsOneLineAndIsCutIfItIsTooLong() {
        String fits = "x".repeat(118); // and two quotes
        assertEquals("\"" + fits + "\"", Phrases.brief(fits));
        assertEquals("\"" + fits + "x…", Phrases.brief(fits + "x"));
        assertEquals("[1]", Phrases.plain(List.of(1L)));
        assertEquals("two\\nlines \\u001b[31m", Phrases.plain("two\nlines \u001b[31m"));
    }

    @Test
    void theWorseOfTwoVerdictsCounts() {
        assertEquals(Status.INVALID, Status.INVALID.and(Status.UNKNOWN));
        assertEquals(Status.INVALID, Status.UNKNOWN.and(Status.INVALID));
        assertEquals(Status.UNKNOWN, Status.VALID.and(Status.UNKNOWN));
        assertEquals(Status.VALID, Status.VALID.and(Status.VALID));
    }

    @Test
    void anExitCodeNamesAnEnding() {
        assertEquals(List.of(Status.VALID, Status.INVALID, Status.UNKNOWN, Status.REFUSED, Status.BROKEN),
                Stream.of(0, 1, 2, 254, 255).map(Status::ofStatus).toList());
        assertEquals(Status.BROKEN, Status.ofStatus(143), "a signal ended it");
    }

    @Test
    void aVerdictIsAMapForResultsEdn() {
        assertEquals("{:valid? true, :count 3}", Edn.write(Verdict.of(Keyword.map("count", 3), List.of()).toMap()));
        assertEquals("{:valid? :unknown}", Edn.write(Verdict.unknown(Map.of(), "empty").toMap()));
        assertEquals("{:valid? false}", Edn.write(
                Verdict.of(Map.of(), List.of(Violation.of("lost", "7 is lost."))).toMap()));
    }
}
