import static org.junit.jupiter.api.Assertions.assertEquals;

import module java.base;
import bench.search.races.DataRace;
import bench.search.races.DataRace.Access;
import bench.search.races.RaceLog;
import org.junit.jupiter.api.Test;

/** A report of Go's race detector becomes two accesses in the user's own source. */
class RaceLogTest {

    private static final RaceLog LOG = new RaceLog(Path.of("/go/src"));
    private static final Path MAIN = Path.of("/node/main.go");

    private static final String ON_A_MAP =
            """
            WARNING: DATA RACE
            Read at 0x00c000010 by goroutine 8:
              runtime.mapaccess1_faststr()
                  /go/src/runtime/map_faststr.go:13 +0x0
              main.read()
                  /node/main.go:20 +0x44

            Previous write at 0x00c000010 by goroutine 7:
              runtime.mapassign_faststr()
                  /go/src/runtime/map_faststr.go:203 +0x0
              main.add()
                  /node/main.go:12 +0x88

            """;
    private static final String ON_A_VARIABLE = ON_A_MAP.replaceAll("  runtime.*\n.*\n", "");

    @Test
    void aRaceOnAMapIsFatalAndNamesTheUsersLines() {
        assertEquals(
                List.of(new DataRace(new Access(true, MAIN, 12), new Access(false, MAIN, 20), true)),
                LOG.parseRaces(ON_A_MAP));
    }

    @Test
    void aMapThatIsHandedOverInAVariableIsNotFatal() {
        assertEquals(
                List.of(false, false),
                LOG.parseRaces(ON_A_VARIABLE + ON_A_MAP).stream().map(DataRace::isFatal).toList());
    }

    @Test
    void aReportThatIsCutOffIsLeftOut() {
        assertEquals(List.of(), LOG.parseRaces(ON_A_MAP.substring(0, ON_A_MAP.indexOf("Previous"))));
    }
}
