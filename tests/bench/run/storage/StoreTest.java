import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import module java.base;
import bench.base.Context;
import bench.check.Status;
import bench.check.Verdict;
import bench.history.Event;
import bench.history.History;
import bench.history.Journal;
import bench.history.Op;
import bench.run.result.Judge;
import bench.run.storage.LogLimit;
import bench.run.storage.NodeLogs;
import bench.run.storage.Store;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A run does not depend on its files. */
@Tag("quick")
class StoreTest {

    private static final Verdict GOOD = Verdict.of(Map.of(), List.of());

    @TempDir
    private Path folder;

    private static History history(Object value) {
        return new History(List.of(new Op(0, 0, Op.Type.INVOKE, 0, "echo", value, null, List.of())));
    }

    private static void log(NodeLogs logs, String node, String line) {
        logs.record(0, new Event.Log(node, line));
    }

    @Test
    void aFolderThatCannotBeWrittenIsOneNote() throws IOException {
        Path file = Files.createFile(folder.resolve("not-a-folder"));
        Store store = Store.create(file, "echo");
        try (NodeLogs logs = new NodeLogs(store)) {
            log(logs, "n0", "hello");
        }
        store.writeHistory(history("hi"));
        store.writeResults(Judge.results(Map.of("workload", GOOD), Map.of()), "fine");
        assertTrue(store.trouble().isPresent());
    }

    /** After Ctrl-C, a run may begin in a temporary folder that the shutdown hook has deleted. */
    @Test
    void aDeletedFolderIsNotCreatedAgain() {
        Path deleted = folder.resolve("deleted");
        assertTrue(Store.create(deleted, "echo").trouble().isPresent());
        assertTrue(Files.notExists(deleted));
    }

    /** A store that was copied has folders where links were. */
    @Test
    void aLinkThatCannotBeReplacedLeavesNothingBehind() throws IOException {
        Files.createDirectories(folder.resolve("store/current/node-logs"));
        Store.create(folder, "echo");
        try (Stream<Path> all = Files.list(folder.resolve("store"))) {
            assertEquals(List.of("current", "echo"), all.map(file -> file.getFileName().toString()).sorted().toList());
        }
    }

    @Test
    void halfACharacterIsWritten() throws IOException {
        Store store = Store.create(folder, "echo");
        try (NodeLogs logs = new NodeLogs(store)) {
            log(logs, "n0", "\ud800");
        }
        store.writeHistory(history("\ud800"));
        assertEquals(Optional.empty(), store.trouble());
        assertEquals(1, Files.readAllLines(store.folder().resolve("history.edn")).size());
    }

    @Test
    void whatIsFoundButDoesNotCountIsInTheResults() throws IOException {
        Store store = Store.create(folder, "echo");
        Verdict bad = new Verdict(Status.INVALID, Map.of(), List.of());
        store.writeResults(Judge.results(Map.of("workload", GOOD), Map.of("replicas", bad)), "fine");
        Path results = store.folder().resolve("results.edn");
        assertEquals(List.of("{:workload {:valid? true},", " :advice {:replicas {:valid? false}},", " :valid? true}"),
                Files.readAllLines(results));
        List<String> log = Files.readAllLines(results.resolveSibling("jepsen.log"));
        assertTrue(log.getFirst().matches("[-0-9]{10} [:0-9]{8},\\d{3}\\{GMT}\tINFO\t\\[jepsen test runner] "
                + "jepsen\\.store: Wrote \\Q" + results + "\\E"), log.getFirst());
        assertEquals("fine", log.getLast());
    }

    @Test
    void noNameOfANodeLeadsOutOfTheStore() {
        Store store = Store.create(folder, "echo");
        Path log = Store.nodeLog(store.folder(), "../../x");
        assertTrue(log.normalize().startsWith(store.folder()), log.toString());
    }

    /** A line costs 80 characters besides its text, because empty ones can fill a disk, too. */
    @ParameterizedTest
    @CsvSource({"60, 1000000, 50", "1000000, 0, 625001"})
    void aLogIsBounded(int lines, int length, int kept) {
        List<String> log = new ArrayList<>();
        Journal limited = new LogLimit((_, event) -> log.add(((Event.Log) event).line()),
                Context.NodeLimits.DEFAULT.logMegabytes());
        Collections.nCopies(lines, "x".repeat(length)).forEach(line -> limited.record(0, new Event.Log("n0", line)));
        assertEquals(kept, log.size());
        assertTrue(log.getLast().contains(" 50 MB"), log::getLast);
    }

    @Test
    void theReasonWhyAFileCannotBeUsedIsSaidInWords() {
        assertEquals("gone: permission denied", Store.reason(new AccessDeniedException("gone")));
        assertEquals("gone is not a folder", Store.reason(new FileAlreadyExistsException("gone")));
        assertEquals("there is no file gone", Store.reason(new NoSuchFileException("gone")));
        assertEquals("gone: quota exceeded", Store.reason(new FileSystemException("gone", null, "quota exceeded")));
        assertEquals("No space left on device", Store.reason(new IOException("No space left on device")));
        assertEquals("java.io.EOFException", Store.reason(new EOFException()));
    }
}
