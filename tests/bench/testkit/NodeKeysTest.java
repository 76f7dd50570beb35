import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import module java.base;
import bench.testkit.NodeState;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.node.JsonNodeFactory;

/** An invariant finds a key, an index or a member, whichever type the node and the test give it. */
class NodeKeysTest {

    private static final List<Object> THREES =
            List.of(3, 3L, (short) 3, (byte) 3, JsonNodeFactory.instance.numberNode(3));

    private enum Role {
        LEADER
    }

    private record Script(Object field) {}

    private record Slot(long index) {}

    private record SlotOfTest(int index) {}

    private static NodeState nodeWith(Object field) throws ReflectiveOperationException {
        Constructor<NodeState> constructor = NodeState.class.getDeclaredConstructor(String.class, Optional.class);
        constructor.setAccessible(true);
        return constructor.newInstance("n0", Optional.of(new Script(field)));
    }

    @Test
    void aNumberFindsItsKeyInEveryType() throws ReflectiveOperationException {
        for (Object key : List.of(3, 3L, (short) 3, (byte) 3, "3", BigInteger.valueOf(3))) {
            for (Map<Object, String> map : List.of(Map.of(key, "a"), new TreeMap<>(Map.of(key, "a")))) {
                for (Object three : THREES) {
                    assertEquals("a", nodeWith(map).get("field", three).asString());
                    assertEquals(3, nodeWith(map.keySet()).get("field", three).asInt());
                }
                assertTrue(nodeWith(map).get("field", 4).isNull());
                assertTrue(nodeWith(map).get("field", (1L << 32) + 3).isNull(), "a long is not truncated");
                assertTrue(nodeWith(map.keySet()).get("field", 4).isNull());
            }
        }
    }

    @Test
    void anIndexMayHaveAnyType() throws ReflectiveOperationException {
        for (Object three : THREES) {
            assertEquals(8, nodeWith(List.of(5, 6, 7, 8)).get("field", three).asInt());
            assertEquals(8, nodeWith(new long[] {5, 6, 7, 8}).get("field", three).asInt());
        }
    }

    @Test
    void aKeyOfTheScriptsOwnTypeIsFoundByItsJson() throws ReflectiveOperationException {
        assertEquals(1, nodeWith(Map.of(Role.LEADER, 1)).get("field", "LEADER").asInt());
        assertEquals(1, nodeWith(Map.of(new Slot(3), 1)).get("field", new SlotOfTest(3)).asInt());
    }
}
