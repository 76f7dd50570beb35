import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import module java.base;
import bench.finding.Code;
import bench.node.NodeFactory;
import bench.node.SimulationAbortedException;
import bench.program.java.Build;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A relative file name of ordinary Java means what it means to the program's process. */
class RelativeFilesTest {

    private final String name = "scratch-" + UUID.randomUUID();

    @TempDir private Path folder;

    /** An echo node that begins with a statement. The loop has a counter of the bench among its variables. */
    private NodeFactory build(String statement, Path... libraries) throws IOException {
        Scripts.compile(
                List.of(
                        Files.writeString(
                                folder.resolve("Scratch.java"),
"""
interface Opener { Object open(String name) throws IOException; }
void main() throws Exception {
    for (String name : List.of("%s")) {
        %s
    }
    while (IO.readln() instanceof String line) {
        IO.println(line.replace("src", "@").replace("dest", "src").replace("@", "dest")
                .replace("msg_id", "in_reply_to").replaceFirst("(type.:.[a-z]+)", "$1_ok"));
    }
}
"""
                                        .formatted(name, statement))),
                folder);
        return new SampleProgram("Scratch", Stream.concat(Stream.of(folder), Stream.of(libraries)).toList()).load();
    }

    @Tag("slow")
    @ParameterizedTest
    @ValueSource(
            strings = {
                "Files.writeString(Path.of(name), name);",
                "Files.copy(InputStream.nullInputStream(), Path.of(name));",
                "FileChannel.open(Path.of(name), StandardOpenOption.CREATE, StandardOpenOption.WRITE);",
                "new FileWriter(name, name.isEmpty() ? false : true);",
                "new PrintStream(name) { };",
                "new RandomAccessFile(new File(name), \"rw\");",
                "new File(name).setLastModified(1L);",
                "Stream.of(name).map(File::new).forEach(File::mkdir);",
                "((Opener) FileOutputStream::new).open(name);",
                "URI.create(\"file:\" + name).toURL().openStream();"
            })
    void theNodeStopsBeforeItTouchesTheFile(String statement) throws IOException {
        NodeFactory program = build(statement);
        String reason =
                assertThrows(SimulationAbortedException.class, () -> new SampleRun(0).finish(program, "any"))
                        .failure()
                        .reason();
        assertTrue(reason.contains("relative file name \"" + name + "\" at Scratch.java:4"), reason);
        assertFalse(Files.exists(Path.of(name)));
    }

    @Test
    void aLibrarysLogFileIsTracedToItsConfiguration(@TempDir Path library) throws IOException {
        Files.writeString(folder.resolve("our-logger.properties"), name);
        Scripts.compile(
                List.of(
                        Files.writeString(
                                library.resolve("OurLogger.java"),
"""
import module java.base;
class OurLogger {
    static final InputStream SETTINGS = OurLogger.class.getResourceAsStream("/our-logger.properties");
    static {
        try {
            new FileWriter(new String(SETTINGS.readAllBytes()));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
""")),
                library);
        try (FileSystem jar = FileSystems.newFileSystem(library.resolve("logger.jar"), Map.of("create", true))) {
            Files.copy(library.resolve("OurLogger.class"), jar.getPath("OurLogger.class"));
        }
        NodeFactory program = build("Class.forName(\"OurLogger\");", library.resolve("logger.jar"));
        String reason =
                assertThrows(SimulationAbortedException.class, () -> new SampleRun(0).finish(program, "any"))
                        .failure()
                        .firstClause();
        assertTrue(reason.contains("our-logger.properties") && reason.contains("log to stderr"), reason);
    }

    @Tag("slow")
    @ParameterizedTest
    @ValueSource(
            strings = {
                "Files.createFile(Path.of(name).toAbsolutePath());",
                "new File(System.getProperty(\"user.dir\"), new File(name).getName()).createNewFile();",
                "if (Stream.of(Path.of(\"Scratch.java\")).allMatch(Files::exists)) "
                        + "new File(name).getAbsoluteFile().mkdir();",
                "Files.createSymbolicLink(Path.of(name).toAbsolutePath(), Path.of(\"Scratch.java\"));"
            })
    void questionsAreAnsweredForTheFolderOfTheProcess(String statement) throws IOException {
        new SampleRun(0).finish(build(statement), "any");
        assertTrue(Files.exists(folder.resolve(name)));
    }

    @Tag("slow")
    @Tag("real")
    @Test
    void onlyACommandReachesTheFilesOfTheUser() throws IOException {
        Shell.assumeThereIs("cc");
        build("Files.deleteIfExists(Path.of(name));");
        Path own = Files.createFile(folder.resolve(name));
        assertTrue(test("Scratch.java").contains(CodeText.of(Code.PROCESSES)));
        assertTrue(Files.exists(own));
        assertTrue(test(Build.Jdk.current().java() + " -cp . Scratch").contains("in this JVM"));
        assertFalse(Files.exists(own));
    }

    private String test(String bin) {
        Shell.Result run = MaelstromCommand.alone(Shell.in(folder), "challenge", "1", bin, "--once", "--engine", "sim");
        assertEquals(0, run.status(), run::toString);
        return run.out();
    }
}
