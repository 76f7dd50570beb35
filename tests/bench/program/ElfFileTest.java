import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import module java.base;
import bench.base.os.Platform;
import bench.program.ElfFile;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What the bench reads from a Linux executable, and from files that only look like one. */
class ElfFileTest {

    private static final Path JAVA = Platform.java(Path.of(System.getProperty("java.home")));

    @TempDir Path folder;

    @Test
    void javaLoadsLibrariesAndIsNoGoProgram() {
        assumeTrue(Platform.IS_LINUX, "only Linux has ELF files");
        assertFalse(ElfFile.isStatic(JAVA));
        assertTrue(ElfFile.hasSection(JAVA, ".text"));
        assertFalse(ElfFile.hasSection(JAVA, ".go.buildinfo"));
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 4, 64, 100, 2_000})
    void aTruncatedProgramCausesNoException(int length) throws IOException {
        Path truncated = Files.write(folder.resolve("node"), Arrays.copyOf(Files.readAllBytes(JAVA), length));
        assertFalse(ElfFile.isStatic(truncated));
        assertFalse(ElfFile.hasSection(truncated, ".text"));
    }

    @Test
    void aScriptOrAMissingFileIsNotStatic() throws IOException {
        assertFalse(ElfFile.isStatic(Files.writeString(folder.resolve("run"), "#!/bin/sh\nexec python3 node.py\n")));
        assertFalse(ElfFile.isStatic(folder.resolve("missing")));
    }
}
