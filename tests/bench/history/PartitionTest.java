import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import module java.base;
import bench.history.Partition;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PartitionTest {

    private static final List<String> NODES = List.of("n0", "n1", "n2");

    @Test
    void whatIsWrittenIsReadAgain() {
        Random random = new Random(1);
        for (int i = 0; i < 300; i++) {
            Map<String, Set<String>> drops = new LinkedHashMap<>();
            NODES.forEach(node ->
                    drops.put(
                            node,
                            new LinkedHashSet<>(
                                    NODES.stream()
                                            .filter(other -> !other.equals(node) && random.nextBoolean())
                                            .toList())));
            Partition cut = new Partition("cut", drops);
            assertEquals(cut, Partition.parse(cut.write()), cut::write);
            assertEquals(cut, Partition.of(cut.value()));
        }
    }

    /** Some of Jepsen's partitions part nobody, and scenarios have them. */
    @ParameterizedTest
    @CsvSource({
        "n0 n1 n2 |, no nodes were separated",
        "| n0 n1 n2, no nodes were separated",
        "n2 | n0 n1, n2 | n0 n1",
        "'n0,n1|n2', n2 | n0 n1",
        "{}, no nodes were separated",
        "'{\"n0\" [\"n1\"]}', n0 does not hear n1"
    })
    void sidesAreReadAsPeopleWriteThem(String text, String description) {
        assertEquals(description, Partition.parse(text).describe(NODES));
    }

    @ParameterizedTest
    @CsvSource({"n1", "|", "n0 | n1 | n2", "n0 n1 | n1"})
    void aCutHasTwoSides(String text) {
        assertThrows(IllegalArgumentException.class, () -> Partition.parse(text));
    }

    @Test
    void aClusterWithoutANodeIsCutInTheSamePlace() {
        Partition cut = Partition.parse("n2 | n0 n1");
        assertEquals("n2 | n0", cut.without("n1").write());
        assertTrue(cut.without("n2").isEmpty());
    }
}
