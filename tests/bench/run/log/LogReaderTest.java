import static org.junit.jupiter.api.Assertions.assertEquals;

import module java.base;
import bench.engine.sim.Player;
import bench.history.Event;
import bench.history.Thrown;
import bench.run.log.LogReader;
import bench.search.RecordedRun;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** In the bench's JVM an exception is recorded, and the text of its log tells the same. */
class LogReaderTest {

    @TempDir private Path folder;

    private static List<Event.Log> logOf(Player player) {
        return RecordedRun.of(
                        Scripts.parse(
                                Scripts.scenario(
                                        """
                                        test -w echo --nodes n0 --seed 1
                                        ----
                                        2 s n0 echo "a"
                                        """)),
                        player)
                .log()
                .lines();
    }

    private static List<Thrown> read(List<Event.Log> log, UnaryOperator<Event.Log> change) {
        LogReader reader = new LogReader();
        return log.stream().flatMap(line -> reader.read(0, change.apply(line), _ -> {}).stream()).toList().stream()
                .map(Supplier::get)
                .toList();
    }

    private static List<String> summary(List<Thrown> all) {
        return all.stream()
                .map(it -> List.of(it.fate(), it.text(), it.place(), it.work(), it.rpcError()).toString())
                .toList();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    List.of().getFirst()                          | NoSuchElementException
                    node.linKv().read(1, Long.class)              | RemoteRpcError
                    node.after(1, () -> Integer.parseInt("x"))    | NumberFormatException
                    """)
    void theHelperRecordsWhatItLogs(String statement, String type) throws IOException {
        List<Event.Log> log =
                logOf(
                        Scripts.compile(
                                        "node",
                                        """
                                        record Echo() {}
                                        void main() {
                                            Maelstrom.serve(node -> node.on(Echo.class, echo -> { %s; return echo; }));
                                        }
                                        """
                                                .formatted(statement),
                                        folder)
                                .player("node"));
        List<Thrown> recorded = read(log, it -> new Event.Log(it.node(), "", it.attribution(), it.thrown()));
        assertEquals(
                List.of(type + " node.java:3"), recorded.stream().map(it -> it.type() + " " + it.place()).toList());
        assertEquals(summary(recorded), summary(read(log, it -> new Event.Log(it.node(), it.line()))));
        assertEquals(recorded, read(log, it -> it));
    }

    @Tag("slow")
    @Test
    void theEndOfAThreadIsRecordedOnceAndWithTheProgramsFrames() throws IOException {
        List<Thrown> all =
                read(
                        logOf(
                                new RacyNode(
                                                "node",
                                                """
                                                void main() {
                                                    new Thread(() -> new ArrayList<>().get(1)).start();
                                                }
                                                """)
                                        .build(folder)),
                        it -> it);
        assertEquals(
                List.of("ENDED_THREAD IndexOutOfBoundsException node.java:2"),
                all.stream().map(it -> it.fate() + " " + it.type() + " " + it.place()).toList());
    }
}
