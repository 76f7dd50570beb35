import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import module java.base;
import bench.history.Event;
import bench.history.FaultType;
import bench.history.Journal;
import bench.history.Op;
import bench.history.Partition;
import bench.history.Recording;
import bench.history.format.JournalFile;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A recording replays all events, from memory or from its file, which has one readable line for each event. */
class RecordingTest {

    private static final BigInteger HUGE = BigInteger.TWO.pow(70);

    private static final List<Event> EVENTS = List.of(
            new Event.NodeChange("n0", Event.State.STARTED, null),
            Event.Fault.beginOf(FaultType.PARTITION, Partition.parse("n0 | n1")),
            new Event.Operation(new Op(0, 2, Op.Type.INVOKE, 3, "read", null, null, List.of("final?")), "n0", "c7"),
            new Event.Operation(new Op(1, 3, Op.Type.OK, 3, "read", List.of(HUGE, 5L, 0.5, Double.POSITIVE_INFINITY),
                    null, List.of()), "n0", "c7"),
            new Event.Send(17, "n0", "n1", "{\"message\":\"</script>\",\"id\":" + HUGE + "}"),
            new Event.Recv(17, "n0", "n1"),
            new Event.Lost(18, "n0", "n1", Event.Loss.CUT),
            new Event.Log("n1", "a \"quoted\" line with a tab\t and half a character \ud800"),
            new Event.NodeChange("n1", Event.State.DEAF, "it printed a line on stdout that is not JSON"));

    private static final String FILE = """
            {"t":0,"event":"node","node":"n0","state":"started"}
            {"t":1,"event":"fault","fault":"partition","state":"begin","value":["cut",{"n0":["n1"],"n1":["n0"]}]}
            {"t":2,"event":"op","index":0,"type":"invoke","process":3,"node":"n0","client":"c7","f":"read",\
            "value":null,"final?":true}
            {"t":3,"event":"op","index":1,"type":"ok","process":3,"node":"n0","client":"c7","f":"read",\
            "value":[1180591620717411303424,5,0.5,"Infinity"]}
            {"t":4,"event":"send","id":17,"src":"n0","dest":"n1",\
            "body":{"message":"</script>","id":1180591620717411303424}}
            {"t":5,"event":"recv","id":17,"src":"n0","dest":"n1"}
            {"t":6,"event":"lost","id":18,"src":"n0","dest":"n1","why":"cut"}
            {"t":7,"event":"log","node":"n1","line":"a \\"quoted\\" line with a tab\\t and half a character \\ud800"}
            {"t":8,"event":"node","node":"n1","state":"deaf","why":"it printed a line on stdout that is not JSON"}
            """;

    @TempDir
    private Path folder;

    private static List<String> told(Recording recording) {
        List<String> told = new ArrayList<>();
        recording.replay((nanos, event) -> told.add(nanos + " " + event));
        return told;
    }

    private Recording recording(String name, int maxEvents, long maxFileCharacters) {
        Recording recording = new Recording(folder.resolve(name), maxEvents, maxFileCharacters);
        for (int i = 0; i < EVENTS.size(); i++) {
            recording.record(i, EVENTS.get(i));
        }
        return recording;
    }

    /** Beyond the bound, events move to the file. */
    @Test
    void whatWasRecordedIsToldAgainAndWritten() throws IOException {
        for (int maxEvents : List.of(100, 4)) {
            Recording recording = recording("journal.jsonl", maxEvents, Long.MAX_VALUE);
            assertEquals(maxEvents < EVENTS.size(), Files.exists(folder.resolve("journal.jsonl")));
            List<String> told = told(recording);
            assertEquals(EVENTS.size(), told.size());
            assertEquals("5 " + EVENTS.get(5), told.get(5));
            assertEquals(told, told(recording));
            recording.close();
            assertEquals(EVENTS.size(), told(recording).size());
            assertEquals(FILE, Files.readString(folder.resolve("journal.jsonl")));
            assertEquals(FILE, new String(new GZIPInputStream(new ByteArrayInputStream(
                    recording.compressed().orElseThrow())).readAllBytes(), StandardCharsets.UTF_8));
            Files.delete(folder.resolve("journal.jsonl"));
        }
    }

    @Test
    void aFileIsReadAsItWasWritten() throws IOException {
        Path copy = folder.resolve("copy.jsonl");
        try (Recording again = new Recording(copy)) {
            JournalFile.read(Files.writeString(folder.resolve("journal.jsonl"), FILE), again);
        }
        assertEquals(FILE, Files.readString(copy));
    }

    @Test
    void aFileThatIsTooLargeIsLeftAsItIsAndThatIsSaid() throws IOException {
        Recording recording = recording("journal.jsonl", 3, 100);
        recording.close();
        assertEquals(3, Files.readAllLines(folder.resolve("journal.jsonl")).size());
        assertEquals(List.of(), told(recording));
        String reason = recording.failure().orElseThrow().getMessage();
        assertTrue(reason.contains(" 100 characters"), reason);
    }

    @Test
    void sharedBodiesCanFillTheFileBeforeTheMemory() {
        Recording recording = new Recording(folder.resolve("journal.jsonl"), 100, 20);
        for (int id = 0; id < 5; id++) {
            recording.record(id, new Event.Send(id, "n0", "n1", "{\"values\":[1]}"));
        }
        recording.close();
        assertTrue(recording.failure().isPresent());
        assertEquals(List.of(), told(recording));
    }

    @Test
    void halfAJournalIsNotToldAsIfItWereWhole() throws IOException {
        Recording recording = recording("gone/journal.jsonl", 3, Long.MAX_VALUE);
        Files.createDirectory(folder.resolve("gone"));
        recording.close();
        assertEquals(List.of(), told(recording));
        assertTrue(recording.failure().isPresent());
    }

    @Test
    void eventsInMemoryAreToldEvenIfTheFileCannotBeWritten() {
        Recording recording = recording("gone/journal.jsonl", 100, Long.MAX_VALUE);
        recording.close();
        assertEquals(EVENTS.size(), told(recording).size());
        assertTrue(recording.failure().isPresent());
    }

    @Test
    void aLastLineThatIsCutOffDoesNotCount() throws IOException {
        Path cut = Files.writeString(folder.resolve("cut.jsonl"), FILE.substring(0, FILE.length() - 20));
        List<Event> told = new ArrayList<>();
        JournalFile.read(cut, (_, event) -> told.add(event));
        assertEquals(EVENTS.size() - 1, told.size());
    }

    @Test
    void everybodyIsTold() {
        List<Event> one = new ArrayList<>();
        List<Event> other = new ArrayList<>();
        Journal.all(List.of((_, event) -> one.add(event), (_, event) -> other.add(event))).record(0, EVENTS.getFirst());
        assertEquals(List.of(EVENTS.getFirst()), one);
        assertEquals(one, other);
    }
}
