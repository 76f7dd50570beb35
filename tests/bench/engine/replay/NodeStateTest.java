import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import module java.base;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A message is said to change nothing only if all that it could have changed was read. */
class NodeStateTest {
    private static final String SEND = "node.send(\"n1\", copy);";

    @TempDir private Path folder;

    @Test
    void staticFieldsAreReadWithoutInitializingTheirClass() throws IOException {
        String screen =
                LostValue.run(
                                folder,
                                SEND,
                                """
                                class Kept { static final Set<Long> all = new TreeSet<>(); }
                                class Last { static long value; }
                                class Unused { static long value = Last.value = 99; }
                                Unused.class.getName();
                                node.hear(Copy.class, (copy, _) -> Kept.all.add(Last.value = copy.value()));\
                                """)
                        .out();
        assertTrue(screen.contains("n1.Kept.all: none → [1]") && screen.contains("n1.Last.value: none → 1"), screen);
        assertFalse(screen.contains("n1.Unused") || screen.contains("changes nothing"), screen);
    }

    @Tag("slow")
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
"""
node.every(900, () -> { });                      | copy.value()                              | true
''                                               | node.after(60_000, () -> copy.value())    | false
''                                               | node.sleep(60_000)                        | false
var bytes = ByteBuffer.allocate(8);              | bytes.putLong(copy.value())               | false
Files.writeString(node.disk().resolve("f"), "0"); | Files.writeString(node.disk().resolve("f"), "1") | false
""")
    void stateThatIsNotReadIsUnknown(String setup, String handler, boolean isKnown) throws IOException {
        String screen =
                LostValue.run(folder, SEND, setup + "node.hear(Copy.class, (copy, _) -> " + handler + ");").out();
        assertTrue(screen.contains("copy value=1"), screen);
        assertEquals(isKnown, screen.contains("changes nothing"), screen);
    }
}
