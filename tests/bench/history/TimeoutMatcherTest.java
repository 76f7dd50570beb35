import static org.junit.jupiter.api.Assertions.assertEquals;

import module java.base;
import bench.history.Thrown;
import bench.history.TimeoutMatcher;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Verdicts depend on where the two matchers differ. */
class TimeoutMatcherTest {

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    java.util.concurrent.TimeoutException              | true  | true
                    java.lang.IllegalStateException: batch is full     | false | false
                    context deadline exceeded                          | false | true
                    RpcError: key does not exist                       | false | true
                    java.lang.InterruptedException                     | true  | false
                    java.lang.NullPointerException: timeout is null    | false | false
                    java.lang.NullPointerException: the call timed out | true  | false
                    """)
    void anExceptionIsATimeoutByItsText(String text, boolean isStrict, boolean isLenient) {
        Thrown thrown = new Thrown(Thrown.Fate.PRINTED, "", text, List.of());
        assertEquals(isStrict, TimeoutMatcher.STRICT.matches(thrown));
        assertEquals(isLenient, TimeoutMatcher.LENIENT.matches(thrown));
    }
}
