import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import module java.base;
import bench.testkit.Cluster;
import bench.testkit.RequestFailedException;
import bench.testkit.SentMessage;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The faults, errors and repeatability of a cluster that a test controls. */
class TestKitTest extends ScriptPromise {

    record Broadcast(long message) {}

    record Read() {}

    record ReadOk(Set<Long> messages) {}

    record Unknown() {}

    TestKitTest() {
        super("broadcast");
    }

    @Test
    void partitionsAddUpUntilTheyAreHealed() {
        try (var cluster = cluster("broadcast").nodes(3).start()) {
            cluster.partition("n0", "n2");
            cluster.partition("n1", "n2");
            cluster.request("n0", new Broadcast(7));
            cluster.advance(Duration.ofSeconds(2));
            assertEquals(Set.of(), cluster.request("n2", new Read(), ReadOk.class).messages());
            cluster.heal();
            cluster.advance(Duration.ofSeconds(2));
            assertEquals(Set.of(7L), cluster.request("n2", new Read(), ReadOk.class).messages());
        }
    }

    @Test
    void onlyTheRestartedNodeComesBackAndItHasLostItsMemory() {
        try (var cluster = cluster("broadcast").nodes(2).start()) {
            cluster.request("n0", new Broadcast(7));
            cluster.nodes().forEach(cluster::kill);
            cluster.restart("n0");
            assertEquals(Set.of(), cluster.request("n0", new Read(), ReadOk.class).messages());
            assertEquals(
                    RequestFailedException.TIMEOUT,
                    assertThrows(RequestFailedException.class, () -> cluster.request("n1", new Read())).code());
        }
    }

    @Test
    void errorsAndMistakesInTheTestAreExceptions() {
        try (var cluster = cluster("broadcast").start()) {
            assertEquals(
                    10, assertThrows(RequestFailedException.class, () -> cluster.request("n0", new Unknown())).code());
            assertThrows(AssertionError.class, () -> cluster.request("n0", new Broadcast(7), ReadOk.class));
            String refusal = assertThrows(IllegalArgumentException.class, () -> cluster.kill("n1")).getMessage();
            assertTrue(refusal.contains("n1") && refusal.contains("[n0]"), refusal);
        }
    }

    @Test
    void aFailedAssertionOfANodeFailsTheTest(@TempDir Path folder) throws IOException {
        Scripts script =
                Scripts.compile(
                        "asserting",
                        """
                        void main() {
                            Maelstrom.serve(node -> node.every(100, () -> { assert false : "broken"; }));
                        }
                        """,
                        folder);
        var cluster = Cluster.of(folder.resolve("asserting.java"), script.script("asserting")).start();
        cluster.advance(Duration.ofSeconds(1));
        String failure = assertThrows(AssertionError.class, cluster::close).getMessage();
        assertTrue(failure.contains("broken") && failure.contains("asserting.java:"), failure);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "node.withLock(1, () -> check(1))",
                "node.together(List.of(0, 1), this::check)",
                "node.together(List.of(0, 1), n -> n == 0 ? 1 / n : check(n))",
                "node.together(List.of(0, 1), n -> n == 0 ? node.waitUntil(() -> false, 9_000) : check(n))",
                "node.gather(List.of(0, 1), n -> { node.sleep(100 * n); return check(n); }, some -> !some.isEmpty())"
            })
    void aFailedAssertionOfATaskFailsTheTest(String call, @TempDir Path folder) throws IOException {
        Scripts script =
                Scripts.compile(
                        "asserting",
                        """
                        int check(int number) { assert number == 0 : "broken"; return number; }
                        void main() { Maelstrom.serve(node -> node.after(10, () -> %s)); }
                        """
                                .formatted(call),
                        folder);
        var cluster = Cluster.of(folder.resolve("asserting.java"), script.script("asserting")).start();
        cluster.advance(Duration.ofSeconds(1));
        String failure = assertThrows(AssertionError.class, cluster::close).getMessage();
        assertTrue(failure.contains("broken") && failure.contains("asserting.java:1"), failure);
    }

    @Test
    void theSeedDecidesTheMessages() {
        assertEquals(messages(1), messages(1));
        assertNotEquals(messages(1), messages(2));
    }

    private List<SentMessage> messages(long seed) {
        try (var cluster = cluster("broadcast").nodes(3).seed(seed).start()) {
            cluster.request("n1", new Broadcast(7));
            cluster.advance(Duration.ofSeconds(1));
            return cluster.messages();
        }
    }
}
