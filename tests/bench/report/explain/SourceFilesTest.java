import static org.junit.jupiter.api.Assertions.assertEquals;

import module java.base;

import bench.finding.Frame;
import bench.report.explain.source.SourceFiles;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SourceFilesTest {

    @TempDir private Path folder;

    private Path write(String module) throws IOException {
        return Files.writeString(Files.createDirectory(folder.resolve(module)).resolve("store.go"), "package a\n")
                .toRealPath();
    }

    private static String shownName(Path file, SourceFiles files) {
        return files.quoteLoggedStack(List.of(new Frame(file.toString(), 1))).getFirst().file();
    }

    @Test
    void aFileOfAnotherModuleNeverTakesTheNameOfTheProgramsOwn() throws IOException {
        Path own = write("app");
        Path other = write("store");
        SourceFiles files = new SourceFiles(List.of(own), own.getParent());
        assertEquals(other.toString(), shownName(other, files));
        assertEquals("store.go", shownName(own, files));
    }
}
