import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import module java.base;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** A comparison with the record of a release finds breaks, and allows what may change. No command runs here. */
class ReleaseRecordTest {

    private static final TableRow SEEDED = TableRow.parse("test --bin broadcast.java --seed 3 -- buggy");
    private static final TableRow UNSEEDED = TableRow.parse("challenge 3c broadcast.java --search-seed 5 -- buggy");

    private static ReleaseRecord older;
    private static ReleaseRecord newer;

    @BeforeAll
    static void readRecords() throws IOException {
        older = ReleaseRecord.read("7b68b538");
        newer = ReleaseRecord.read("d6180f2c");
    }

    @Test
    void findsThatSeedsIgnoredWithout() throws IOException {
        TableRow command =
                TableRow.parse(
                        "test --bin register.java --seeds 1..2 --require liveness,safety --without cas -- correct");
        assertEquals(
                List.of("7b68b538: status was 0, and is 1"),
                older.complaints(command, newer.of(command), Correction.all()));
    }

    @Test
    void findsThatJsonMixedTwoRuns() throws IOException {
        String complaints = String.join("\n", older.complaints(UNSEEDED, newer.of(UNSEEDED), Correction.all()));
        for (String expected :
                List.of(
                        "stats.count was \\d{3}, and is 2",
                        "store.operations was \\d{3}, and is 2",
                        "workload.stable-latencies was .*, and is missing",
                        "equals net.servers.msgs-per-op was true")) {
            assertTrue(Pattern.compile(expected).matcher(complaints).find(), expected + " in:\n" + complaints);
        }
    }

    @Test
    void aSeedKeepsItsHistoryAndItsMetrics() {
        assertEquals(List.of("history"), changedFields(SEEDED, now -> now.put("history", "0123456789ab")));
        assertEquals(List.of("median-ms"), changedFields(SEEDED, now -> now.put("median-ms", 12_345)));
    }

    @Test
    void withoutASeedMetricsMayChangeButNotVanish() {
        assertEquals(List.of(), changedFields(UNSEEDED, now -> now.put("median-ms", 1).put("randomized-runs", 99)));
        assertEquals(List.of("median-ms"), changedFields(UNSEEDED, now -> now.putNull("median-ms")));
        assertEquals(
                List.of("workload.lost"), changedFields(UNSEEDED, now -> now.withObject("workload").putArray("lost")));
        assertEquals(
                List.of("workload.valid?"),
                changedFields(UNSEEDED, now -> now.withObject("workload").put("valid?", true)));
    }

    @Test
    void newFieldsAndNotesAreFineButWarningsAreNot() {
        assertEquals(List.of(), changedFields(SEEDED, now -> now.put("new", 1).withObject("stats").put("new", 2)));
        assertEquals(List.of(), changedFields(SEEDED, now -> addFinding(now, "note")));
        assertEquals(List.of("findings"), changedFields(SEEDED, now -> addFinding(now, "warning")));
    }

    @Test
    void aCorrectionExplainsOnlyItsOwnFieldsAndMustExplainSomething() {
        List<Correction> listed =
                List.of(
                        new Correction(
                                List.of("7b68b538"), "a wrong engine", List.of("engine"), List.of(SEEDED.toString())));
        JsonNode now = changed(SEEDED, each -> each.put("engine", "live").put("status", 2));
        assertEquals(List.of("7b68b538: status was 1, and is 2"), older.complaints(SEEDED, now, listed));
        assertEquals(
                List.of("7b68b538: this is listed as corrected, but nothing has changed: a wrong engine"),
                older.complaints(SEEDED, older.of(SEEDED), listed));
    }

    @Test
    void aShrunkRunMayChangeAsAWholeOneMay() throws IOException {
        ReleaseRecord release = ReleaseRecord.read("db319b3d");
        JsonNode now = release.of(UNSEEDED).deepCopy();
        addFinding(now.withObject("shrunk"), "note");
        now.withObject("/shrunk/workload").put("lost-count", 2).put("valid?", true);
        assertEquals(
                List.of("db319b3d: shrunk.workload.valid? was false, and is true"),
                release.complaints(UNSEEDED, now, List.of()));
    }

    @Test
    void anOptionMayBeAddedButNotRemoved() throws IOException {
        TableRow command = TableRow.parse("test --bin slow.java --allow-slow --seed 3 -- correct");
        ReleaseRecord withOption = ReleaseRecord.read("db319b3d");
        assertEquals(List.of(), older.complaints(command, withOption.of(command), List.of()));
        assertEquals(
                "db319b3d: status was 0, and is 254",
                withOption.complaints(command, older.of(command), List.of()).getFirst());
    }

    @Test
    void correctionsNameRecordedCommands() throws IOException {
        for (Correction correction : Correction.all()) {
            for (String release : correction.releases()) {
                Set<String> unrecorded = new HashSet<>(correction.commands());
                unrecorded.removeAll(ReleaseRecord.read(release).observations().keySet());
                assertEquals(Set.of(), unrecorded, release);
            }
        }
    }

    @Test
    void recordsAreReadAsTheyWereWritten(@TempDir Path folder) throws IOException {
        List<ReleaseRecord> records = ReleaseRecord.all();
        ((ObjectNode) records.get(1).of(SEEDED)).putNull("status").remove("engine");
        new RecordFiles(folder).write(records);
        assertEquals(records, new RecordFiles(folder).read());
    }

    private static void addFinding(ObjectNode observation, String severity) {
        observation.withArray("findings").addObject().put("severity", severity).put("code", "new");
    }

    private JsonNode changed(TableRow command, Consumer<ObjectNode> change) {
        ObjectNode copy = (ObjectNode) older.of(command).deepCopy();
        change.accept(copy);
        return copy;
    }

    private List<String> changedFields(TableRow command, Consumer<ObjectNode> change) {
        return ObservationComparison.differences(command, older.of(command), changed(command, change)).stream()
                .map(Difference::field)
                .toList();
    }
}
