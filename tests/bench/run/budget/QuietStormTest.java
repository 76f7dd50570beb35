import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import module java.base;
import bench.course.Catalogue;
import bench.history.Event;
import bench.history.Journal;
import bench.node.NodeFailure;
import bench.run.TestOption;
import bench.run.result.RunResult;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** In the quiet run a client waits nearly all the time. The budget still tells a storm from work for that client. */
class QuietStormTest {

    /** A counter whose reads ask all peers for their shares. In a storm, the peers then ask their peers, too. */
    private static final String NODE =
            """
            record Add(long delta) {} record AddOk() {}
            record Read() {} record ReadOk(long value) {}
            interface Store { record Read(String key) {} }
            record Share() {} record ShareOk(long value) {}
            record Ping(int left) {}

            Maelstrom.Node node;
            List<String> habits;
            long share;
            boolean isFirstRead = true;

            long ask(String dest, Object request, long timeoutMillis) {
                try {
                    return node.rpc(dest, request, ShareOk.class, timeoutMillis).value();
                } catch (Maelstrom.RpcError _) {
                    return 0;
                }
            }

            long total() {
                if (habits.contains("store")) {
                    ask("lin-kv", new Store.Read("missing"), 60_000);
                }
                long sum = share;
                for (String peer : node.peers()) {
                    sum += ask(peer, new Share(), Long.parseLong(habits.getFirst()));
                }
                return sum;
            }

            ReadOk read() {
                for (int i = 0; isFirstRead && habits.contains("polls") && i < 1_000; i++) {
                    total();
                }
                if (isFirstRead && habits.contains("pings")) {
                    node.send(node.peers().getFirst(), new Ping(4_000));
                    node.sleep(2_000);
                }
                isFirstRead = false;
                return new ReadOk(total());
            }

            void main(String[] args) {
                habits = List.of(args);
                Maelstrom.serve(node -> {
                    this.node = node;
                    node.on(Add.class, add -> { share += add.delta(); return new AddOk(); });
                    node.on(Read.class, _ -> read());
                    node.on(Share.class, _ -> new ShareOk(habits.contains("storm") ? total() : share));
                    node.hear(Ping.class, (ping, from) -> {
                        if (ping.left() > 0) {
                            node.send(from, new Ping(ping.left() - 1));
                        }
                    });
                });
            }
            """;

    private static Scripts scripts;

    @BeforeAll
    static void compile(@TempDir Path folder) throws IOException {
        scripts = Scripts.compile("shares", NODE, folder);
    }

    /** @param habits the first one is the timeout of a request to a peer, in milliseconds */
    private static RunResult run(String habits, Journal journal) {
        return scripts.run(
                        "shares",
                        Catalogue.require("4").test().withSeed(1).with(TestOption.QUIET_RUN, true),
                        List.of(habits.split(" ")),
                        journal)
                .outcome();
    }

    @Tag("slow")
    @ParameterizedTest
    @CsvSource({"50 storm store", "500 storm store", "60000 storm store", "500 storm", "60000 storm"})
    void questionsThatGoInCirclesAreAStorm(String habits) {
        AtomicLong sent = new AtomicLong();
        RunResult run = run(habits, (_, event) -> sent.addAndGet(event instanceof Event.Send ? 1 : 0));

        assertEquals(Optional.of(NodeFailure.Kind.STORM), run.failure().map(NodeFailure::kind));
        assertTrue(sent.get() < 30_000, sent + " messages");
    }

    @Tag("slow")
    @ParameterizedTest
    @ValueSource(strings = {"500 polls store", "500 pings"})
    void muchWorkForAWaitingClientPasses(String habits) {
        assertEquals("valid", run(habits, Journal.NOBODY).reason().toString());
    }
}
