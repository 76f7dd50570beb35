import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import module java.base;
import bench.base.io.FileTree;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Deleting a folder removes all that it can, and nothing outside the folder. */
class FileTreeTest {

    @TempDir private Path folder;

    @Test
    void anUnreadableFolderDoesNotSaveItsSiblings() throws IOException {
        Path locked = Files.createDirectory(folder.resolve("locked"));
        Files.createFile(locked.resolve("inside"));
        Files.createFile(Files.createDirectory(folder.resolve("open")).resolve("inside"));
        Files.createFile(folder.resolve("file"));
        Files.setPosixFilePermissions(locked, Set.of());
        assumeFalse(Files.isReadable(locked), "root can read any folder");

        FileTree.delete(folder);
        assertEquals(List.of(locked), FileTree.children(folder).toList());
    }

    @Test
    void aLinkIsDeletedAndNotFollowed() throws IOException {
        Path outside = Files.createFile(Files.createDirectory(folder.resolve("outside")).resolve("file"));
        Path tree = Files.createDirectory(folder.resolve("tree"));
        Files.createSymbolicLink(tree.resolve("link"), outside.getParent());

        FileTree.delete(tree);
        assertTrue(Files.notExists(tree) && Files.exists(outside));
    }

    @Test
    void aSearchIsSortedAndKeepsToItsDepthAndItsFolders() throws IOException {
        for (String name : List.of("z", "a/file", "a/b/too-deep", "skipped/file", ".DS_Store")) {
            Files.createDirectories(folder.resolve(name).getParent());
            Files.createFile(folder.resolve(name));
        }
        Files.createSymbolicLink(folder.resolve("loop"), folder);

        Stream<Path> found = FileTree.filesBelow(folder, 2, subfolder -> !subfolder.endsWith("skipped"));
        assertEquals(List.of("a/file", "loop", "z"), found.map(file -> folder.relativize(file).toString()).toList());
    }
}
