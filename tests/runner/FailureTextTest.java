import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import module java.base;
import org.junit.jupiter.api.Test;

class FailureTextTest {

    private static String failure(Object expected, Object actual) {
        return FailureText.of(assertThrows(AssertionError.class, () -> assertEquals(expected, actual)));
    }

    @Test
    void shortValuesStandBesideEachOther() {
        assertEquals(
                "org.opentest4j.AssertionFailedError: expected: <1> but was: <2>",
                failure(1, 2).lines().findFirst().orElseThrow());
    }

    @Test
    void aLongMessageIsShownInFull() {
        String message = ("x".repeat(300) + "\n").repeat(100);
        assertTrue(FailureText.of(new AssertionError(message)).contains(message));
        assertTrue(
                FailureText.of(assertThrows(AssertionError.class, () -> assertEquals("y".repeat(300), "", message)))
                        .contains(message));
    }

    @Test
    void halfAMegabyteFitsOnAScreen() {
        String text = "a line of some length\n".repeat(20_000);
        String failure = failure(text + "one\nend", text + "two\nend");
        assertEquals(
                "line 20001 of 20002 differs, at column 1 (- expected, + actual)",
                failure.lines().findFirst().orElseThrow());
        assertTrue(failure.contains("\n- one\n- end\n+ two\n+ end\n"), failure);
        assertTrue(failure.lines().count() < 30, failure);
    }

    @Test
    void aLongLineIsShownAroundItsDifference() {
        String failure = failure("x".repeat(100_000) + "one", "x".repeat(100_000) + "two");
        assertTrue(failure.contains("xone\n+ x") && failure.contains("xtwo\n"), failure);
        assertTrue(failure.length() < 2_000, failure);
    }
}
