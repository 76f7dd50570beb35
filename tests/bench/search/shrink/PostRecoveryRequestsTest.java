import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import module java.base;
import bench.engine.sim.Player;
import bench.history.Journal;
import bench.run.TestOptions;
import bench.run.result.Reason;
import bench.scenario.Scenario;
import bench.search.RecordedRun;
import bench.search.shrink.ScenarioRepair;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A failure of liveness shrinks to a scenario that the correct twin passes, although that fails requests, too. */
@Tag("slow")
class PostRecoveryRequestsTest {

    private static final int MAX_SEED = 30;

    /** Lets a correct node ping its peers before each request. It has two statements before that. */
    private static final String PINGS =
            """
            record Ping() {}
            record PingOk() {}
            boolean answersPings;
            boolean hasMissedPing;
            Maelstrom.RpcError busy = new Maelstrom.RpcError(Maelstrom.Code.TEMPORARILY_UNAVAILABLE, "busy");
            <M> void afterPings(Maelstrom.Node node, Class<M> type, Maelstrom.Handler<M> handler) {
                if (!answersPings) node.on(Ping.class, _ -> new PingOk());
                answersPings = true;
                node.on(type, request -> {
                    %s;
                    %s;
                    try {
                        node.peers().forEach(peer -> node.rpc(peer, new Ping(), PingOk.class, 200));
                    } catch (Maelstrom.RpcError _) {
                        hasMissedPing = true;
                        throw busy;
                    }
                    return handler.handle(request);
                });
            }
            """;

    private static final Map<String, String> CORRECT =
            Map.of(
                    "unique-ids",
                    "tests/good/ids_from_the_oracle.java",
                    "broadcast",
                    "tests/good/gossip_everything.java",
                    "g-counter",
                    "tests/good/counter_in_lin_kv.java",
                    "kafka",
                    "tests/good/logs_in_lin_kv.java",
                    "lin-kv",
                    "tests/good/lin_kv_by_itself.java",
                    "txn-rw-register",
                    "tests/good/transactions_in_one_cell.java",
                    "txn-list-append",
                    "lib/examples/list_append.java");
    private static final Set<String> WITH_LEADER = Set.of("lin-kv", "txn-rw-register", "txn-list-append");
    private static final Map<String, String> BUGS =
            Map.of(
                    "stays silent",
                    "if (hasMissedPing) return null",
                    "stays busy",
                    "if (hasMissedPing) throw busy",
                    "never serves",
                    "if (true) throw busy");

    @TempDir private Path folder;

    private Player player(String name, String workload, String bug) throws IOException {
        String follower = WITH_LEADER.contains(workload) ? "if (!node.id().equals(\"n0\")) throw busy" : "";
        String script =
                Files.readString(Shell.home().resolve(CORRECT.get(workload)))
                                .replaceAll("node\\.on\\((?!Topology)", "afterPings(node, ")
                        + PINGS.formatted(follower, bug);
        return Scripts.compile(name, script, Files.createDirectory(folder.resolve(name))).player(name);
    }

    private static TestOptions test(String workload, String options, long seed) {
        String all = "-w %s --node-count 3 --concurrency 2n --rate 10 --time-limit 60 %s";
        return Scripts.parse(List.of(all.formatted(workload, options).split(" ")), seed);
    }

    private static String shrink(RecordedRun large, Player player) {
        return new Scenario("", Shrinks.by(player).shrink(large).orElseThrow().after(), List.of(), "").write();
    }

    @ParameterizedTest
    @CsvSource(
            textBlock =
"""
unique-ids,      stays silent, never-succeeded, --nemesis partition
unique-ids,      stays busy,   unavailable,     --nemesis partition --availability 0.3
broadcast,       stays silent, never-succeeded, --nemesis partition
g-counter,       stays busy,   never-succeeded, --nemesis partition
g-counter,       stays silent, no-answers,      --nemesis kill --require liveness
kafka,           stays busy,   never-succeeded, --nemesis partition
kafka,           stays silent, no-answers,      --nemesis pause --require liveness
lin-kv,          stays silent, never-succeeded, --nemesis partition
lin-kv,          stays busy,   never-succeeded, --nemesis loss
lin-kv,          never serves, never-succeeded, ''
txn-rw-register, stays busy,   failed-requests, --nemesis partition --nemesis-interval 25 --require liveness
txn-rw-register, stays silent, never-succeeded, --nemesis partition
txn-list-append, stays busy,   never-succeeded, --nemesis pause
""")
    void theTwinPasses(String workload, String bug, String anomaly, String options) throws IOException {
        Player buggy = player("buggy", workload, BUGS.get(bug));
        Player twin = player("twin", workload, "");
        RecordedRun large =
                LongStream.rangeClosed(1, MAX_SEED)
                        .mapToObj(seed -> RecordedRun.of(test(workload, options, seed), buggy))
                        .filter(run -> run.result().reason().anomalies().indexOf(anomaly) == 0)
                        .filter(run -> twin.play(run.test(), Journal.NOBODY).reason().isValid())
                        .findFirst()
                        .orElseThrow();
        String stored = shrink(large, buggy);
        TestOptions small = Scripts.parse(Scripts.scenario(stored));
        assertTrue(small.plan().calls().size() < large.result().operations(), stored);
        assertTrue(ScenarioRepair.isFair(small, large.test().settings().nodes()), stored);
        assertTrue(large.result().failsLike(buggy.play(small, Journal.NOBODY)), stored);
        assertEquals(Reason.valid(), twin.play(small, Journal.NOBODY).reason(), stored);
    }
}
