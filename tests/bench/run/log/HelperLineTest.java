import static org.junit.jupiter.api.Assertions.assertEquals;

import module java.base;
import bench.finding.Finding;
import bench.history.Event;
import bench.run.log.LoggedNodeErrors;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The code of a logged line decides its finding, whatever its sentence is. */
class HelperLineTest {

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
"""
misuse            | [misuse] a.java:1:
unhandled-message | [handler] a.java:1:
unhandled-message | [error-reply n1 10]
exception         | [exception Oops] a.java:1:
uncaught-timeout  | [uncaught-error 0 9] a.java:1:
""")
    void anySentenceGivesTheSameFinding(String code, String prefix) {
        LoggedNodeErrors log = new LoggedNodeErrors();
        log.record(0, new Event.Log("n0", prefix + " in other words"));
        assertEquals(List.of(code), log.occurrencesByFinding().keySet().stream().map(Finding::code).toList());
    }
}
