import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import module java.base;
import bench.program.StaleBinary;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A compiled program is compared with the source files that it names, or that lie beside it. */
class StaleBinaryTest {

    private static final String ELF = "\u007FELF";

    @TempDir private Path folder;

    @Test
    void goWritesTheSourceFilesIntoTheProgram() throws IOException {
        check("main.go", ELF + "\u00FF Go buildinf:\0path\tnode\nmod\tnode\n\0" + folder.resolve("main.go") + "\0");
    }

    @Test
    void cargoListsThemBesideTheProgram() throws IOException {
        Files.writeString(folder.resolve("node.d"), "%1$s/node: %1$s/gone.rs %1$s/my\\ lib.rs\n".formatted(folder));
        check("my lib.rs", ELF);
    }

    @Test
    void aFileInCHasTheNameOfTheProgram() throws IOException {
        check("node.c", ELF);
    }

    private void check(String name, String content) throws IOException {
        Path source = Files.createFile(folder.resolve(name));
        Path program = Files.writeString(folder.resolve("node"), content, StandardCharsets.ISO_8859_1);
        assertEquals(Optional.empty(), StaleBinary.warning(program, Contexts.in(folder)));
        Files.setLastModifiedTime(program, FileTime.fromMillis(source.toFile().lastModified() - 1000));
        String warning = StaleBinary.warning(program, Contexts.in(folder)).orElseThrow();
        assertTrue(warning.startsWith("node ") && warning.contains("(" + name + ")"), warning);
    }
}
