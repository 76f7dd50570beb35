import static org.junit.jupiter.api.Assertions.assertEquals;

import module java.base;
import bench.program.BinParser;
import bench.program.discover.WatchedFiles;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a program is made of, whether or not its command names a file. */
class WatchedFilesTest {

    @TempDir private Path folder;

    private void write(String... names) throws IOException {
        for (String name : names) {
            Files.createDirectories(folder.resolve(name).getParent());
            Files.writeString(folder.resolve(name), "package main\nfunc main() {}\n");
        }
    }

    /** The names of the files in the folder, in their order. */
    private List<String> files(String bin) {
        return WatchedFiles.of(BinParser.parse(bin, Contexts.in(folder)), Contexts.in(folder)).stream()
                .filter(file -> file.startsWith(folder))
                .map(file -> folder.relativize(file).toString())
                .sorted()
                .toList();
    }

    @Test
    void aFileThatIsNamedIsEnough() throws IOException {
        write("node.sh", "other.sh");
        assertEquals(
                List.of(folder.resolve("node.sh")),
                WatchedFiles.of(BinParser.parse("sh ./node.sh", Contexts.in(folder)), Contexts.in(folder)),
                "nobody edits the shell");
    }

    @Test
    void aCommandWithoutAFileHasTheSourcesWhereItIsStarted() throws IOException {
        write(
                "node/__main__.py",
                "lib.py",
                "state.json",
                "store/echo/old.py",
                ".venv/lib/a.py",
                "target/b.py",
                "._lib.py");
        assertEquals(List.of("lib.py", "node/__main__.py"), files("sh -m node"));
        assertEquals(List.of("lib.py", "node/__main__.py"), files("DEBUG=1 sh -m node"));
    }

    @Test
    void aPackageInGoMayUseOthers() throws IOException {
        write("go.mod", "node/main.go", "log/log.go");
        assertEquals(List.of("log/log.go", "node/main.go"), files("go run ./node"));
    }

    @Test
    void aPythonScriptHasTheModulesThatItImports() throws IOException {
        write("net/__init__.py", "clock.py", "broadcast.py");
        Files.writeString(folder.resolve("echo.py"), "import json, util\nkind = 'broadcast'\n");
        Files.writeString(folder.resolve("util.py"), "import echo\nfrom net.rpc import call\n");
        Files.writeString(folder.resolve("net/rpc.py"), "from ..clock import now\n");
        assertEquals(List.of("clock.py", "echo.py", "net/__init__.py", "net/rpc.py", "util.py"), files("sh echo.py"));
    }

    @Test
    void javaScriptImportsPaths() throws IOException {
        write("lib/rpc.mjs", "lib/unused.js", "util.js");
        Files.writeString(folder.resolve("echo.js"), "require('./util');\nimport {\n call\n} from './lib/rpc.mjs';");
        assertEquals(List.of("echo.js", "lib/rpc.mjs", "util.js"), files("sh echo.js"));
    }

    @Test
    void aFileInGoMayUseThePackagesOfItsModule() throws IOException {
        write("go.mod", "echo.go", "kafka.go", "log/log.go");
        assertEquals(List.of("echo.go", "log/log.go"), files("echo.go"));
    }
}
