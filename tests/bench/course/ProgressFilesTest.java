import static org.junit.jupiter.api.Assertions.assertEquals;

import module java.base;
import bench.base.io.FileTree;
import bench.course.Progress;
import bench.course.ProgressFiles;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Progress survives what happens to its files. Each step uses a new object, as a new command does. */
class ProgressFilesTest {

    @TempDir private Path folder;

    private final List<String> notes = new CopyOnWriteArrayList<>();

    private ProgressFiles files() {
        return new ProgressFiles(folder, notes::add);
    }

    private void hint(String level) {
        files().update(progress -> progress.withHint(level, 1));
    }

    @Test
    void anEarlierFileIsTakenOverWholeAndSurvivesADeletedStore() throws IOException {
        Path file =
                Files.writeString(
                        Files.createDirectory(folder.resolve("store")).resolve("progress.json"),
"""
{"passed": {"1": {"file": "echo.java", "at": "2026-01-02T03:04", "engine": "sim", "msgsPerOp": 0.5}},
 "hints": {"2": 3}, "last": "2", "version": 1}\
""");
        Progress expected = files().read().withHint("4", 1).withHint("5a", 1);
        hint("4");
        FileTree.delete(file.getParent());
        hint("5a");
        FileTree.delete(folder.resolve(".maelstrom-progress"));
        assertEquals(expected, files().read());
        assertEquals(0.5, expected.passed().get("1").msgsPerOp());
    }

    @ParameterizedTest
    @ValueSource(strings = {"store/progress.json", ".maelstrom-progress/progress.json"})
    void aDamagedFileLosesNothingEarlierOrLater(String name) throws IOException {
        hint("1");
        Files.writeString(folder.resolve(name), "x", StandardOpenOption.APPEND);
        hint("2");
        assertEquals(List.of(true), notes.stream().map(note -> note.startsWith(name)).toList());
        assertEquals(Set.of("1", "2"), files().read().hints().keySet());
    }

    @Test
    void aSessionRemembersWhatItCannotWrite() throws IOException {
        Files.createFile(folder.resolve(".maelstrom-progress"));
        ProgressFiles session = files();
        session.update(progress -> progress.withHint("1", 2));
        assertEquals(Map.of("1", 2), session.read().hints());
        assertEquals(1, notes.size());
    }

    @Tag("slow")
    @Tag("real")
    @Test
    void twoCommandsAtOnceLoseNoUpdate() throws IOException {
        List<String> levels = List.of("1", "2", "4");
        List<Process> commands = new ArrayList<>();
        for (String level : levels) {
            commands.add(
                    new ProcessBuilder(Shell.home().resolve("lib/bin/maelstrom").toString(), "hint", level)
                            .directory(folder.toFile())
                            .start());
        }
        Map<String, Integer> expected = new HashMap<>();
        levels.forEach(level -> expected.put(level, 1));
        while (commands.stream().anyMatch(Process::isAlive)) {
            int count = expected.merge("9", 1, Integer::sum);
            files().update(progress -> progress.withHint("9", count));
            LockSupport.parkNanos(1_000_000); // file locks are not fair
        }
        assertEquals(expected, files().read().hints());
    }
}
