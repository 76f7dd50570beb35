import static org.junit.jupiter.api.Assertions.assertEquals;

import module java.base;
import bench.node.jvm.ClassFiles;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs of a script can be made side by side if it gets all its files from its node's disk. */
class OwnPathsTest {

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    Files.writeString(disk.resolve("log"), "", StandardOpenOption.APPEND) | false
                    Files.writeString(Path.of("log"), "")                                 | true
                    Files.writeString(disk.getParent().resolve("log"), "")                | true
                    Files.createTempFile("log", "")                                       | true
                    new FileOutputStream("log").close()                                   | true
                    """)
    void onlyPathsBelowTheDiskAreSafe(String statement, boolean makesPaths, @TempDir Path folder) throws IOException {
        Scripts.compile(
                "store", "void main() {} void save(Path disk) throws IOException { " + statement + "; }", folder);
        assertEquals(makesPaths, ClassFiles.makesPaths(folder));
    }
}
