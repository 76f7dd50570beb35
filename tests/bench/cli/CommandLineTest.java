import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import module java.base;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Other mistakes, and what is said of them, are in tests/expected/mistakes.txt. */
@Tag("quick")
class CommandLineTest {

    @RegisterExtension
    static final Workplace WORKPLACE = new Workplace();

    /** It gives one line that names the option, and Maelstrom's exit status. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            --node-count         | 0 -1 1.5 NaN 2147483647 9999999999
            --time-limit         | 0 -1 1.5 NaN 1e-10 9999999999
            --rate               | -1 NaN Infinity 1e-10 1e-300 2147483647
            --latency            | -1 1.5 NaN 9999999999
            --nemesis-interval   | 0 -1 NaN 1e-300 9999999999
            --key-count          | 0 -1 1.5 2147483647 9999999999
            --max-txn-length     | 0 -1 NaN 2147483647
            --max-writes-per-key | 0 -1 NaN 2147483647
            --test-count         | 0 -1 1.5 2147483647
            --concurrency        | 0 -1 0n 1.5n 999999n 9999999999 NaN
            --availability       | -1 NaN 1.0001 9999999999
            --max-msgs-per-op    | -1 NaN Infinity
            --max-median         | -1 NaN
            --max-latency        | -1 NaN
            --seed               | NaN 1.5 99999999999999999999
            --nodes              | , n1,n1 n1,lin-kv seq-kv c1 ../../x /x . n1,a\tb \
            n1234567890123456789012345678901234567890123456789012345678901234
            """)
    void aValueBeyondItsEdgesIsRefused(String option, String values) {
        for (String value : values.split(" ")) {
            Shell.Result result = MaelstromCommand.run(WORKPLACE.folder(), "test", "-w", "echo", "--time-limit", "1",
                    "--bin", Shell.home().resolve("echo.java").toString(), option, value);
            assertEquals(1, result.err().lines().count(), result.err());
            assertTrue(result.err().contains(option), result.err());
            assertEquals("", result.out());
            assertEquals(254, result.status());
        }
    }

    /** Earlier versions took them. */
    @ParameterizedTest
    @ValueSource(strings = {"--nodes n.1,n.2", "--nodes n1,n2,", "--rate 0.0001", "--availability 5e-1",
        "-w kafka --key-count 2000"})
    void unusualValuesAreTaken(String options) {
        assertEquals(5, Scripts.parse(List.of(("-w echo --time-limit 5 " + options).split(" ")), 1)
                .timeLimitSeconds());
    }
}
