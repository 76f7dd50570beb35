import static org.junit.jupiter.api.Assertions.assertEquals;

import bench.base.text.Times;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A printed time is never ahead of the clock. */
class TimesTest {

    @ParameterizedTest
    @CsvSource({
        "0, 0.000, 0 s",
        "2700000, 0.002, 0.002 s",
        "99999999, 0.099, 0.099 s",
        "290000000, 0.290, 0.29 s",
        "9999900000, 9.999, 9.99 s",
        "100900000000, 100.900, 100 s"
    })
    void digitsAreCutOff(long nanos, String exact, String seconds) {
        assertEquals(exact, Times.exact(nanos));
        assertEquals(seconds, Times.seconds(nanos));
    }
}
