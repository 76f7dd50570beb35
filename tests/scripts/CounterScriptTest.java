import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import module java.base;
import bench.history.History;
import bench.history.Op;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What counter.java promises beyond the challenge: negative deltas, fresh reads, and memory across a kill. */
class CounterScriptTest extends CounterPromise {

    CounterScriptTest() {
        super("counter");
    }

    @Test
    void takesFewMessages() throws IOException {
        assertFewMessages("4", "8");
    }

    @Tag("slow")
    @Test
    void costsNoMoreInALongRun() {
        assertCostDoesNotGrow("counter", "-w g-counter --node-count 3 --rate 20");
    }

    @Tag("slow")
    @ParameterizedTest
    @ValueSource(strings = {"--node-count 30", "--node-count 3 --concurrency 10n"})
    void answersEveryRequestAtTenTimesTheSize(String size) {
        double bytes = bytesPerOperation("counter",
                "-w g-counter --rate 1000 --latency 10 --time-limit 3 --availability total " + size);
        assertTrue(bytes < 4_000, () -> bytes + " bytes per operation");
    }

    @Test
    void anAddTakesFourMessagesAndAReadTwoMoreThanTwoPerNode() {
        assertEquals(4, serverMessages("counter", "-w g-counter --node-count 5", "2 s n0 add 1").size());
        assertEquals(12, serverMessages("counter", "-w g-counter --node-count 5", "2 s n0 read nil").size());
    }

    @Test
    void everyClientGetsAnErrorInTimeIfTheStoreDoesNotAnswer() {
        HandHeldNode node = HandHeldNode.running(scripts.script("counter")::run).initialized();
        IntStream.rangeClosed(1, 3).forEach(i -> node.receive("c" + i, "{'type': 'add', 'msg_id': 1, 'delta': 1}"));
        node.receive("c4", "{'type': 'read', 'msg_id': 1}");
        node.pass(3_400);
        assertEquals(List.of("c1", "c2", "c3", "c4"), node.sent().stream()
                .filter(each -> each.matches(".*'code': (0|13),.*")).map(each -> each.split(" ")[0]).sorted().toList());
        node.pass(10_000);
        assertEquals(List.of(), node.sent());
    }

    @Test
    void anAddCountsOnceIfTheRefusalOfItsDuplicateArrivesFirst() {
        HandHeldNode node = HandHeldNode.running(scripts.script("counter")::run).initialized();
        node.receive("c1", "{'type': 'add', 'msg_id': 1, 'delta': 5}");
        node.receive("seq-kv", "{'type': 'error', 'in_reply_to': 1, 'code': 20}");
        String stored = node.sent().getLast().replaceFirst(".*'to': (\\{.*?}).*", "$1");
        node.receive("seq-kv", "{'type': 'error', 'in_reply_to': 2, 'code': 22}");
        node.pass(500);
        node.receive("seq-kv", "{'type': 'read_ok', 'in_reply_to': 3, 'value': " + stored + "}");
        String retry = node.sent().getLast();
        assertTrue(retry.contains("'to': " + stored), retry);
    }

    @Test
    void aNodeMakesOneAddAtATimeHoweverLongThatTakes() {
        HandHeldNode node = HandHeldNode.running(scripts.script("counter")::run).initialized();
        IntStream.rangeClosed(1, 2).forEach(i -> node.receive("c" + i, "{'type': 'add', 'msg_id': 1, 'delta': 1}"));
        node.pass(1_900);
        node.receive("seq-kv", "{'type': 'error', 'in_reply_to': 1, 'code': 20}");
        node.pass(1_900);
        assertEquals(1, node.sent().stream().filter(each -> each.contains("'read'")).count());
    }

    /** An add that was acknowledged before a read begins is in it, also if its node was killed in the meantime. */
    @Tag("slow")
    @ParameterizedTest
    @ValueSource(strings = {"--node-count 3 --nemesis partition", "--node-count 3 --latency 20 --nemesis kill",
        "--node-count 5 --latency 10 --nemesis kill,partition",
        "--node-count 3 --concurrency 4n --latency 10 --nemesis kill,duplicate,reorder"})
    void aReadSeesEveryAddBeforeIt(String options) {
        List<String> words = List.of(("-w g-counter --rate 50 --time-limit 20 --nemesis-interval 3 " + options)
                .split(" "));
        for (int seed = 1; seed <= 5; seed++) {
            History history = scripts.run("counter", words, seed).outcome().history();
            List<Op> adds = history.ops().stream().filter(op -> op.isOk() && op.f().equals("add")).toList();
            List<Op> reads = history.ops().stream().filter(op -> op.isOk() && op.f().equals("read")).toList();
            assertFalse(adds.isEmpty() || reads.isEmpty(), "seed " + seed + ": nothing succeeded");
            for (Op read : reads) {
                long begin = history.invocationOf(read).time();
                long before = adds.stream().filter(add -> add.time() < begin)
                        .mapToLong(add -> (long) add.value()).sum();
                assertTrue((long) read.value() >= before,
                        "seed " + seed + ": " + read + " misses some of the " + before + " added before it");
            }
        }
    }
}
