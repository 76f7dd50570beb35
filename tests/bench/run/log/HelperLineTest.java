import static org.junit.jupiter.api.Assertions.assertEquals;

import module java.base;
import bench.finding.Finding;
import bench.history.Event;
import bench.run.log.LoggedNodeErrors;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The code of a logged line decides its finding, whatever its sentence is. Released helpers have only sentences. */
class HelperLineTest {

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
"""
misuse            | [misuse] a.java:1:             | a.java:1: mistake: X is an inner class. Fix it.
unhandled-message | [handler] a.java:1:            | a.java:1: the handler of X returned null
unhandled-message | [error-reply n1 10]            | A message of n1 ends with error 10: no handler
exception         | [exception Oops] a.java:1:     | a.java:1: {} failed: Oops
uncaught-timeout  | [uncaught-error 0 9] a.java:1: | a.java:1: {} failed: n1 has not answered within 9 ms
""")
    void anySentenceGivesTheSameFinding(String code, String prefix, String released) {
        for (String line : List.of(prefix + " in other words", released)) {
            LoggedNodeErrors log = new LoggedNodeErrors();
            log.record(0, new Event.Log("n0", line));
            assertEquals(List.of(code), log.occurrencesByFinding().keySet().stream().map(Finding::code).toList(), line);
        }
    }
}
