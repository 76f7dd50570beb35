import static org.junit.jupiter.api.Assertions.assertEquals;

import module java.base;
import bench.history.Journal;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The scenario of a buggy node passes with a correct one, which may serve nothing during its faults. */
class HinderedRequestsTest {

    private static Scripts scripts;

    @BeforeAll
    static void compile(@TempDir Path classes) throws IOException {
        scripts =
                Scripts.compile(
                        Stream.of(
                                        "lib/examples/write_ahead.java",
                                        "echo.java",
                                        "tests/broken/broadcast_saved_after_its_reply.java")
                                .map(Shell.home()::resolve)
                                .toList(),
                        classes);
    }

    private static String verdict(String node, String scenario) {
        return scripts.player(node).play(Scripts.parse(Scripts.scenario(scenario)), Journal.NOBODY).reason().toString();
    }

    @ParameterizedTest
    @CsvSource(
            textBlock =
                    """
                    write_ahead,                     --require safety, valid
                    write_ahead,                     --rate 5,         valid
                    broadcast_saved_after_its_reply, --require safety, invalid: lost
                    """)
    void aKillMayHitTheOnlyWrite(String node, String options, String expected) {
        assertEquals(
                expected,
                verdict(
                        node,
                        """
                        test -w broadcast --nodes n0 %s
                        ----
                        3 s  n0 broadcast 83
                        3 s  kill n0 before Files.writeString
                        4 s  restart
                        15 s  n0 read nil :final?
                        """
                                .formatted(options)));
    }

    /** This node refuses every request. */
    @ParameterizedTest
    @CsvSource({"2, false", "3.5, true", "13, true", "15, false"})
    void onlyTheFaultAndItsRecoveryAreExcused(String seconds, boolean isExcused) {
        String verdict =
                verdict(
                        "echo",
                        """
                        test -w unique-ids --nodes n0,n1 --require safety
                        ----
                        3 s  kill n1
                        4 s  restart
                        %s s  n0 generate nil
                        """
                                .formatted(seconds));
        assertEquals(isExcused ? "invalid: failed-requests" : "invalid: never-succeeded, failed-requests", verdict);
    }
}
