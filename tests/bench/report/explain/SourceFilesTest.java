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
    void aRelativePathIsFoundInTheProjectAboveTheProgram() throws IOException {
        Path project = folder.toRealPath();
        Files.writeString(Files.createDirectory(project.resolve("src")).resolve("main.rs"), "fn main() {}\n");
        Path program = Files.createFile(Files.createDirectories(project.resolve("target/debug")).resolve("node"));
        SourceFiles files = new SourceFiles(List.of(program), project);
        assertEquals("src/main.rs", shownName(Path.of("src/main.rs"), files));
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
