import static org.junit.jupiter.api.Assertions.assertEquals;

import bench.history.History;
import bench.history.Op;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Scenarios in which a fault hits a second node before it ends. */
class OverlappingFaultsTest extends ScriptPromise {

    OverlappingFaultsTest() {
        super("broadcast");
    }

    @ParameterizedTest
    @CsvSource({"kill, restart", "pause, resume"})
    void theFaultEndsOnBothNodes(String begin, String end) {
        History history =
                play(
                        "broadcast",
                        "-w broadcast --node-count 2",
                        "2 s %1$s n0; 3 s %1$s n1; 4 s %2$s; 5 s n0 read nil; 6 s n1 read nil".formatted(begin, end));
        assertEquals(2, history.clientOps().filter(Op::isOk).count(), history.ops()::toString);
    }
}
