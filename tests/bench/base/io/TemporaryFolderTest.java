import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import module java.base;
import bench.base.io.FileTree;
import bench.base.io.TemporaryFolder;
import bench.base.os.Children;
import bench.base.os.ShutdownHook;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("real")
class TemporaryFolderTest {

    @TempDir private Path parent;

    @Test
    void closingDeletesItWithItsContents() throws IOException {
        try (TemporaryFolder folder = TemporaryFolder.create(parent, "work-")) {
            assertTrue(Files.exists(Files.createDirectories(folder.path().resolve("a/b"))));
        }
        assertEquals(List.of(), FileTree.children(parent).toList());
    }

    /** The signal meets folders at every stage, and one that a child keeps writing to. */
    @Tag("slow")
    @Test
    void aSignalLeavesNoneBehind() throws Exception {
        Process process = new ProcessBuilder(Shell.java(Busy.class.getName())).directory(parent.toFile()).start();
        assertEquals("ready", process.inputReader().readLine());
        process.destroy();
        process.waitFor();
        assertEquals(List.of(), FileTree.children(parent).toList());
    }

    @Tag("slow")
    @Test
    void aFolderThatIsClosedWhileTheJvmEndsCannotComeBack() throws Exception {
        Process process = new ProcessBuilder(Shell.java(LateOwner.class.getName())).directory(parent.toFile()).start();
        assertEquals("created again: false", process.inputReader().readLine());
        process.waitFor();
        assertEquals(List.of(), FileTree.children(parent).toList());
    }

    /** Closes its folder after the shutdown hook has deleted it, and then writes to it, as a background task may. */
    static final class LateOwner {

        private LateOwner() {}

        static void main(String... args) throws IOException {
            TemporaryFolder folder = TemporaryFolder.create(Path.of("").toAbsolutePath(), "late-");
            ShutdownHook.of(() -> {
                while (!Files.isRegularFile(folder.path())) {
                    Thread.yield();
                }
                folder.close();
                IO.println("created again: " + folder.path().resolve("store").toFile().mkdirs());
            });
        }
    }

    static final class Busy {

        private Busy() {}

        static void main(String... args) throws IOException {
            Path here = Path.of("").toAbsolutePath();
            Path written = TemporaryFolder.create(here, "written-").path();
            Children.start(new ProcessBuilder("sh", "-c", "while :; do : >\"$0/file\"; done", written.toString()));
            IO.println("ready");
            while (true) {
                TemporaryFolder.create(here, "brief-").close();
            }
        }
    }
}
