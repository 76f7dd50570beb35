import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import module java.base;
import bench.history.format.Edn;
import org.junit.jupiter.api.Test;

/** The EDN that Jepsen and the bench write can be read. */
class EdnTest {

    @Test
    void whatIsWrittenIsReadAgain() {
        for (String edn : List.of("nil", "true", "-17", "0.25", ":read", "\"a \\\"quote\\\" and a \\\\ and a \\n\"",
                "[1 [2 nil] []]", "{:valid? true, \"key\" [:one {\"n1\" [\"n2\"]}], 0.5 12}", "{}",
                "123456789012345678901234567890", "[##Inf ##-Inf]")) {
            assertEquals(edn, Edn.write(Edn.read(edn)));
        }
    }

    /** People's scripts look for a name and take the lines below it. */
    @Test
    void aLargeValueIsPrintedWithALineForEachPart() {
        String quantiles = "{0 0, 0.5 " + "1".repeat(30) + ", 1 " + "2".repeat(30) + "}";
        String printed = Edn.print(Edn.read("{:workload {:latencies " + quantiles + ", :lost []}, :valid? true}"));
        assertEquals("""
                {:workload {:latencies {0 0,
                                        0.5 %s,
                                        1 %s},
                            :lost []},
                 :valid? true}""".formatted("1".repeat(30), "2".repeat(30)), printed);
        assertEquals("[" + "7".repeat(40) + "\n " + "8".repeat(40) + "]",
                Edn.print(Edn.read("[" + "7".repeat(40) + " " + "8".repeat(40) + "]")));
        assertEquals("{:valid? true}", Edn.print(Edn.read("{:valid? true}")));
    }

    @Test
    void nothingThatANodeSaysCannotBeStoredOrSteersATerminal() {
        for (String odd : List.of("half of a pair: \ud800", "\u001b[31mred", "\u009b", "\u0000", "\b\f")) {
            String edn = Edn.write(odd);
            assertTrue(edn.chars().allMatch(c -> c >= ' ' && c < 0x7f), edn);
            assertEquals(odd, Edn.read(edn));
        }
        assertEquals("\"\ud83d\ude00\"", Edn.write("\ud83d\ude00"));
    }

    @Test
    void jepsensOwnFormsAreUnderstood() {
        assertEquals(Set.of("n1", "n2"), Edn.read("#{\"n1\" \"n2\"}"));
        assertEquals(Map.of("a", 1L), Edn.read("#jepsen.history.Op{\"a\" 1}"));
        assertEquals(List.of(1L, 2L), Edn.read(" (1, 2)"));
        assertEquals(0.75, Edn.read("3/4"));
        assertEquals(List.of(Double.NaN, 1L), Edn.read("[##NaN 1]"));
        assertEquals("\u00e9", Edn.read("\"\\u00e9\""));
    }

    @Test
    void aTextThatBreaksOffIsRefused() {
        assertThrows(IllegalArgumentException.class, () -> Edn.read("[1 2"));
        assertThrows(IllegalArgumentException.class, () -> Edn.read("{:a }"));
        assertThrows(IllegalArgumentException.class, () -> Edn.read(""));
        assertThrows(IllegalArgumentException.class, () -> Edn.read("\"\\u00"));
    }

    @Test
    void twoValuesAreNotOne() {
        assertThrows(IllegalArgumentException.class, () -> Edn.read("1 2"));
        assertThrows(IllegalArgumentException.class, () -> Edn.read("[1]]"));
        assertEquals(1L, Edn.read("1 ,\n"));
    }

    @Test
    void aDiscardedValueIsLeftOut() {
        for (String edn : List.of("[1 #_ 2 3]", "[1 #_2 3]", "[1 3 #_[2]]", "[1 #_ #_ 2 {} 3]", "#_0 [1 3] #_ 2")) {
            assertEquals(List.of(1L, 3L), Edn.read(edn), edn);
        }
        assertThrows(IllegalArgumentException.class, () -> Edn.read("[1 #_]"));
    }

    @Test
    void onlyInputHasLimits() {
        for (String edn : List.of("7".repeat(1_001), "[".repeat(1_001) + "]".repeat(1_001))) {
            assertEquals(edn, Edn.write(Edn.read(edn)));
            assertThrows(IllegalArgumentException.class, () -> Edn.readWithinLimits(edn));
        }
        assertEquals(new BigInteger("7".repeat(1_000)), Edn.readWithinLimits("7".repeat(1_000)));
    }
}
