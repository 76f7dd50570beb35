import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import module java.base;
import bench.base.io.TemporaryFolder;
import bench.node.NodeDisks;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Each node of a run has a folder of its own, which outlives a kill. */
class NodeDisksTest {

    /** It counts its starts in a file, logs how many there were, and names the folder on its command line. */
    private static final String NODE_IN_PYTHON =
            """
            import os, sys
            disk = sys.argv[1]
            assert disk == os.environ["MAELSTROM_DISK"]
            with open(disk + "/starts", "a+") as starts:
                starts.seek(0)
                before = len(starts.readlines())
                starts.write("one\\n")
            os.write(2, b"starts before: %d\\n" % before)
            """
                    + Python.ECHO;

    private static final String STARTER_IN_PYTHON =
            """
            import os, subprocess, sys
            subprocess.run([sys.executable, "node.py", os.environ["MAELSTROM_DISK"]])
            """;

    /** It locks its file, as databases do. */
    private static final String SCRIPT =
            """
            record Echo(Object echo) {}
            record EchoOk(Object echo) {}

            void main() {
                Maelstrom.serve(node -> {
                    try {
                        FileChannel starts = FileChannel.open(node.disk().resolve("starts"), StandardOpenOption.CREATE,
                                StandardOpenOption.WRITE);
                        starts.lock();
                        starts.write(ByteBuffer.wrap("one\\n".getBytes()), starts.size());
                        node.log("starts before: " + (starts.size() / 4 - 1));
                    } catch (IOException e) {
                        throw new UncheckedIOException(e);
                    }
                    node.on(Echo.class, request -> new EchoOk(request.echo()));
                });
            }
            """;

    @RegisterExtension static final Workplace WORKPLACE = new Workplace();

    private final Path folder = WORKPLACE.folder();

    @Tag("slow")
    @Tag("real")
    @ParameterizedTest
    @CsvSource({"python3 starter.py, sim", "python3 starter.py, live", "node.java, sim", "node.java, live"})
    void aNodeThatStartsAgainFindsItsFiles(String bin, String engine) throws IOException {
        if (bin.startsWith("python3")) {
            Python.assumeSimulated();
        }
        Files.writeString(folder.resolve("node.py"), NODE_IN_PYTHON);
        Files.writeString(folder.resolve("starter.py"), STARTER_IN_PYTHON);
        Files.writeString(
                folder.resolve("node.java"),
                "//DEPS tools.jackson.core:jackson-databind:3.3.1\n"
                        + "//SOURCES "
                        + Shell.home()
                        + "/lib/Maelstrom.java\n"
                        + SCRIPT);
        Shell.Result run =
                MaelstromCommand.run(
                        folder,
                        "test",
                        "-w",
                        "echo",
                        "--bin",
                        bin,
                        "--engine",
                        engine,
                        "--node-count",
                        "2",
                        "--time-limit",
                        "6",
                        "--nemesis",
                        "kill",
                        "--nemesis-interval",
                        "1",
                        "--seed",
                        "1");
        assertEquals(0, run.status(), run.out() + run.err());
        int all = 0;
        for (String node : List.of("n0", "n1")) {
            List<String> logged =
                    Files.readAllLines(folder.resolve("store/latest/node-logs/" + node + ".log")).stream()
                            .map(line -> line.replaceFirst("^[\\d.]+ s  ", ""))
                            .toList();
            int stored = Files.readAllLines(folder.resolve("store/latest/disks/" + node + "/starts")).size();
            // In real time, a restarted node can be killed again between its write and its log line.
            assertEquals(
                    IntStream.range(0, stored)
                            .mapToObj(before -> "starts before: " + before)
                            .filter(line -> engine.equals("sim") || line.endsWith(" 0") || logged.contains(line))
                            .toList(),
                    logged);
            all += logged.size();
        }
        assertTrue(all > 2, "no node was killed");
    }

    @Test
    void aRestartInTheBenchsJvmKeepsLinksAndTimes() throws IOException {
        FileTime written = FileTime.fromMillis(86_400_000);
        Path file = Files.setLastModifiedTime(Files.writeString(folder.resolve("segment"), "text"), written);
        Path hard = Files.createLink(folder.resolve("backup"), file);
        Path soft = Files.createSymbolicLink(folder.resolve("current"), file.getFileName());
        assertEquals(
                List.of("disk: 1"),
                new SampleRun(0).withDisk(folder).finish(SampleProgram.named("ProcessSamples").load(), "disk").lines());
        assertEquals(file.getFileName(), Files.readSymbolicLink(soft));
        assertTrue(Files.isSameFile(file, hard));
        assertEquals(written, Files.getLastModifiedTime(file));
    }

    @Test
    void aSweepLeavesNothing() throws IOException {
        Path node;
        try (NodeDisks disks = NodeDisks.temporary()) {
            node = disks.of("n0");
            Files.writeString(node.resolve("file"), "text");
            assertEquals(node, disks.of("n0"));
            assertTrue(Files.exists(node.resolve("file")));
        }
        assertFalse(Files.exists(node.getParent()));
    }

    /** The names have one length, because it decides where a program's memory begins. */
    @Test
    void aRunKeepsTheFoldersThatHaveFiles() throws IOException {
        Path used;
        try (NodeDisks disks = NodeDisks.keptIn(folder, Assertions::fail);
                NodeDisks others = NodeDisks.temporary()) {
            used = disks.of("n0");
            Files.writeString(used.resolve("file"), "text");
            Path temporary = Path.of(System.getProperty("java.io.tmpdir")).toRealPath();
            assertEquals(temporary, used.toRealPath().getParent().getParent());
            assertEquals(temporary, others.of("n0").toRealPath().getParent().getParent());
            assertEquals(others.of("n1").toString().length(), disks.of("n1").toString().length());
        }
        assertEquals("text", Files.readString(folder.resolve("disks/n0/file")));
        try (Stream<Path> kept = Files.list(folder.resolve("disks"))) {
            assertEquals(List.of(folder.resolve("disks/n0")), kept.toList());
        }
        assertFalse(Files.exists(used.getParent(), LinkOption.NOFOLLOW_LINKS));
    }

    @Test
    void aRunThatCannotBeStoredHasDisksToo() throws IOException {
        Path file = Files.writeString(folder.resolve("file"), "no folder can be made below this");
        List<IOException> failures = new ArrayList<>();
        try (NodeDisks disks = NodeDisks.keptIn(file, failures::add)) {
            Files.writeString(disks.of("n0").resolve("file"), "text");
        }
        assertEquals(1, failures.size());
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void theStoreMayBeOnAnotherFileSystem() throws IOException {
        try (TemporaryFolder run = TemporaryFolder.create(Path.of("/dev/shm"), "run-")) {
            try (NodeDisks disks = NodeDisks.keptIn(run.path(), Assertions::fail)) {
                Files.writeString(Files.createDirectory(disks.of("n0").resolve("logs")).resolve("first"), "text");
                Files.createSymbolicLink(disks.of("n0").resolve("current"), Path.of("logs"));
            }
            assertTrue(Files.isSymbolicLink(run.path().resolve("disks/n0/current")));
            assertEquals("text", Files.readString(run.path().resolve("disks/n0/current/first")));
        }
    }
}
