import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import module java.base;
import bench.finding.Code;
import bench.finding.Finding;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** A test where memory, disk or neighbours are not as they should be: it says so, and never gives a wrong verdict. */
@Tag("real")
class BadSurroundingsTest {

    @TempDir
    private Path folder;

    /**
     * Status 1 would mean that the node was convicted. Either the bench sees the end coming, or the JVM does. It takes
     * few messages, because they are large: with small ones, the JVM would look for garbage for minutes.
     */
    @Tag("slow")
    @Test
    void aBenchWithoutMemoryGivesNoVerdict() {
        Python.assumeSimulated();
        Shell.Result result = MaelstromCommand.alone(Shell.in(folder).with("JAVA_TOOL_OPTIONS", "-Xmx48m"), "test",
                "-w", "echo", "--bin", String.join(" ", Python.command("broken/node.py")) + " babbles", "--engine",
                "sim", "--node-count", "1", "--time-limit", "100000");
        assertEquals(255, result.status(), result.out() + result.err());
        String said = result.out() + result.err();
        assertTrue(said.contains("in memory") || said.contains("OutOfMemoryError"), said);
    }

    @Tag("slow")
    @Test
    void aTemporaryFolderTooLongForASocketKeepsVirtualTime() throws IOException {
        Python.assumeSimulated();
        Path temporary = Files.createDirectory(folder.resolve("long".repeat(50)));
        Files.writeString(folder.resolve("echo.py"), Python.ECHO);
        JsonResult result = JsonResult.run(Shell.in(folder).with("JAVA_TOOL_OPTIONS", "-Djava.io.tmpdir=" + temporary),
                "test", "-w", "echo", "--bin", "python3 echo.py", "--node-count", "1", "--time-limit", "1",
                "--seed", "1");
        assertEquals(0, result.status(), result::toString);
        assertEquals("sim", result.engine());
        assertEquals(List.of(), List.of(temporary.toFile().list()));
    }

    /** What is done on a disk of 1 MB. */
    private interface Work {
        void on(Path disk) throws IOException;
    }

    private void onASmallDisk(Work work) throws IOException {
        assumeTrue(OS.LINUX.isCurrentOs(), "only Linux has tmpfs");
        Shell.assumeThereIs("mount", "umount");
        Path small = Files.createDirectory(folder.resolve("small"));
        Shell.Result mount = Shell.in(folder).run("", "mount", "-t", "tmpfs", "-o", "size=1m", "none", small);
        assumeTrue(mount.status() == 0, "no small disk can be made here: " + mount.err().strip());
        try {
            work.on(small);
        } finally {
            Shell.in(folder).run("", "umount", small);
        }
    }

    @Tag("slow")
    @Test
    void aFullDiskCostsFilesButNotTheVerdict() throws IOException {
        Python.assumeInstalled();
        onASmallDisk(disk -> {
            Files.write(disk.resolve("large"), new byte[(1 << 20) - 8_192]); // too little for even the shortest run
            Shell.Result result = MaelstromCommand.run(disk, "test", "-w", "echo", "--bin",
                    String.join(" ", Python.command("broken/node.py")), "--engine", "live", "--node-count", "1",
                    "--rate", "50", "--time-limit", "3");
            assertEquals(0, result.status(), result.out() + result.err());
            assertEquals("", result.err());
            List<String> notes = result.out().lines().filter(line -> line.contains("No space left on device")).toList();
            assertEquals(1, notes.size(), result.out());
            String notStored = CodeText.of(Finding.of(Code.NOT_STORED).with("error", "ERROR"));
            assertTrue(Stream.of(notStored.split("ERROR")).allMatch(notes.getFirst()::contains), result.out());
            assertTrue(result.out().endsWith("\nEverything looks good! ヽ(‘ー`)ノ\n"), result.out());
        });
    }

    @Tag("slow")
    @Test
    void aFullTemporaryFolderAbortsTheTest() throws IOException {
        onASmallDisk(disk -> {
            Files.write(disk.resolve("large"), new byte[1 << 20]);
            assertAbortedWithTemporaryFolder(disk, "No space left on device");
            assertEquals(List.of("large"), List.of(disk.toFile().list()));
        });
    }

    @Tag("slow")
    @Test
    void aFullTemporaryFolderAbortsTheFirstBuild() throws IOException {
        String neverBuilt = "// " + UUID.randomUUID() + "\nvoid main() {}\n";
        Files.writeString(folder.resolve("node.java"), neverBuilt);
        onASmallDisk(disk -> {
            Files.write(disk.resolve("large"), new byte[1 << 20]);
            Shell shell = Shell.in(folder).with("JAVA_TOOL_OPTIONS", "-Djava.io.tmpdir=" + disk);
            Shell.Result result = MaelstromCommand.alone(shell, "challenge", "1", "node.java");
            assertEquals(255, result.status(), result::toString);
            assertTrue(result.err().contains(" or in " + disk + ": "), result::toString);
        });
    }

    private void assertAbortedWithTemporaryFolder(Path temporary, String reason) {
        String script = Shell.home().resolve("lib/examples/write_ahead.java").toString();
        assertEquals(0, MaelstromCommand.run(folder, "build", script).status()); // a build would be aborted earlier
        JsonResult result = JsonResult.run(Shell.in(folder).with("JAVA_TOOL_OPTIONS", "-Djava.io.tmpdir=" + temporary),
                "challenge", "8", script, "--once");
        assertEquals(255, result.status(), result::toString);
        assertEquals(255, result.json().path("exit-status").asInt(), result::toString);
        assertTrue(result.output().err().contains(temporary + " cannot be written (" + reason), result::toString);
    }

    @Tag("slow")
    @Test
    void onAFullDiskNoHalfWrittenScriptIsInTheWayLater() throws IOException {
        onASmallDisk(disk -> {
            for (int free : new int[] {0, 8_192}) { // room for nothing, and for the script without its helper
                Files.write(disk.resolve("large"), new byte[(1 << 20) - free]);
                Shell.Result refused = MaelstromCommand.alone(Shell.in(disk), "new", "my_echo.java");
                assertEquals(255, refused.status(), refused.out());
                assertTrue(refused.err().matches("maelstrom: my_echo.java .*No space left on device\n"), refused.err());
                assertTrue(Files.notExists(disk.resolve("my_echo.java")), "" + free);
            }
            Files.delete(disk.resolve("large"));
            assertEquals(0, MaelstromCommand.alone(Shell.in(disk), "new", "my_echo.java").status());
        });
    }

    /** Each has a store of its own, whatever store/latest says. */
    @Test
    void twoComparisonsInOneFolderDoNotDisturbEachOther() {
        Background.atOnce(2, seed -> MaelstromCommand.run(folder, "test", "-w", "echo", "--bin",
                Shell.home().resolve("echo.java").toString(), "--check-determinism", "--seed", String.valueOf(seed),
                "--time-limit", "2")).forEach(run -> {
                    assertEquals(0, run.status(), run.out() + run.err());
                    assertTrue(run.out().contains("Deterministic: "), run.out());
                });
    }
}
