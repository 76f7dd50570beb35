import static org.junit.jupiter.api.Assertions.assertEquals;

import module java.base;
import bench.node.jvm.Script;
import bench.node.threads.ThreadedProgram;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Each node runs a static block for itself. What only the compiler puts there leaves the classes shared. */
class StaticBlocksTest {

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    static { System.setProperty("block", "ran"); }                                    | ran
                    static { var old = System.setProperty("block", "ran"); }                          | ran
                    static { set(); } static void set() { System.setProperty("block", "ran"); }       | ran
                    static { if (System.setProperty("block", "ran") != null) throw null; }            | ran
                    void check(Thread.State state) { switch (state) { case NEW: assert false; } }     | none
                    """)
    void everyNodeSeesItsEffect(String members, String expected, @TempDir Path folder) throws IOException {
        Scripts.compile(
                List.of(
                        Files.writeString(
                                folder.resolve("Block.java"),
                                """
                                class Block {
                                    %s
                                    void main() { IO.println(System.getProperty("block", "none")); }
                                }
                                """
                                        .formatted(members))),
                folder);
        ThreadedProgram program = new SampleProgram("Block", List.of(folder)).load();
        for (int node = 0; node < 2; node++) {
            assertEquals(List.of(expected), new SampleRun(node).finish(program, "any").lines());
        }
        boolean isShared = expected.equals("none");
        assertEquals(isShared, program.classesPerNode() == 0);
        assertEquals(isShared, new Script(List.of(folder), "Block", List.of()).sharesClasses());
    }
}
