import static org.junit.jupiter.api.Assertions.assertEquals;

import module java.base;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Other runs may go on beside the official run only if they cannot meet it in a file, at a port or in a process. */
class SelfContainedTest {

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    Executors.newCachedThreadPool().execute(() -> IO.println(IO.readln())) | true
                    Files.readString(Path.of("/tmp/state"))                                | false
                    new RandomAccessFile("/tmp/state", "rw")                               | false
                    new ServerSocket(7000)                                                 | false
                    Runtime.getRuntime().exec(new String[] {"sync"}).waitFor()             | false
                    """)
    void itDependsOnTheClassesThatTheProgramNames(String statement, boolean expected, @TempDir Path folder)
            throws IOException {
        String source = "class Sample { void main() throws Exception { %s; } }".formatted(statement);
        Path file = Files.writeString(folder.resolve("Sample.java"), "import module java.base;\n" + source);
        Scripts.compile(List.of(file), folder);
        assertEquals(expected, new SampleProgram("Sample", List.of(folder)).load().isSelfContained());
    }
}
