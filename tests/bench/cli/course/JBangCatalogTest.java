import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import module java.base;
import bench.base.io.FileTree;
import bench.course.Starter;
import bench.course.WorkloadPage;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * JBang's own commands know the scripts and the starters. This writes a starter and the helper without the bench:
 * {@code jbang init -t broadcast@CLONE/.jbang/jbang-catalog.json my_broadcast.java}.
 */
@Tag("real")
class JBangCatalogTest {

    private static final Path CATALOG = Shell.home().resolve(".jbang/jbang-catalog.json");

    @TempDir
    private Path folder;

    private Shell.Result jbang(Path where, String... words) {
        return Shell.in(where).run("", Stream.concat(Stream.of(Shell.home().resolve("lib/bin/jbang").toString()),
                Stream.of(words)).toArray());
    }

    @Tag("slow")
    @Test
    void initBringsTheHelperAlong() throws IOException {
        Shell.Result init = jbang(folder, "init", "-t", "broadcast@" + CATALOG, "my_broadcast.java");
        assertEquals(0, init.status(), init.err());
        assertTrue(Files.readString(folder.resolve("my_broadcast.java")).contains("//SOURCES lib/Maelstrom.java\n"));
        Path helper = folder.resolve("lib/Maelstrom.java");
        assertEquals(-1, Files.mismatch(Shell.home().resolve("lib/Maelstrom.java"), helper));
        assertEquals(List.of(helper), FileTree.children(helper.getParent()).toList());
    }

    @Tag("slow")
    @Test
    void initWritesWhatNewWrites() throws IOException {
        Path helper = Shell.home().resolve("lib/Maelstrom.java");
        Path byNew = folder.toRealPath().resolve("by_new.java");
        new Starter(byNew, WorkloadPage.of("kafka").orElseThrow(), helper).write();
        Shell.Result init = jbang(folder, "init", "-t", "kafka@" + CATALOG,
                "-Dhelper=" + byNew.getParent().relativize(helper.toRealPath()), "by_jbang.java");
        assertEquals(0, init.status(), init.err());
        assertEquals(Files.readString(byNew).replace("by_new", "by_jbang"),
                Files.readString(folder.resolve("by_jbang.java")));
    }

    @Tag("slow")
    @Test
    void appInstallMakesACommandThatHasAllItNeeds() {
        Path home = folder.resolve("jbang");
        Shell shell = Shell.in(folder).with("JBANG_DIR", home).with("PATH", String.join(":",
                home.resolve("bin").toString(), Shell.home().resolve("lib/bin").toString(), Shell.path()));
        Shell.Result installed = shell.run("", Shell.home().resolve("lib/bin/jbang"), "app", "install",
                "maelstrom@" + CATALOG);
        assertEquals(0, installed.status(), installed.err());
        Shell.Result written = shell.run("", home.resolve("bin/maelstrom"), "new", "my_echo.java");
        assertEquals(0, written.status(), written.err());
        assertTrue(Files.exists(folder.resolve("lib/Maelstrom.java")), written.out());
        Shell.Result refused = shell.run("", home.resolve("bin/maelstrom"), "challenge", "two  words");
        assertEquals(254, refused.status(), refused.err());
        assertTrue(refused.err().contains("two  words"), refused.err());
    }
}
