import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What both solutions of the counter promise: the page, and the one with the fewest messages. */
abstract class CounterPromise extends ScriptPromise {

    CounterPromise(String file) {
        super(file);
    }

    @Tag("slow")
    @ParameterizedTest
    @ValueSource(
            strings = {
                "--node-count 3 --nemesis partition",
                "--node-count 3 --latency 100 --nemesis loss",
                "--node-count 5 --latency 100 --nemesis loss,duplicate,reorder",
                "--node-count 3 --nemesis pause",
                "--node-count 5 --latency 10 --nemesis pause,partition,loss"
            })
    void finalReadsAreExact(String options) {
        assertValid("counter", "-w pn-counter --rate 50 --time-limit 20 --nemesis-interval 3 " + options);
    }
}
