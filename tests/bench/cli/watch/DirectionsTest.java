import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import module java.base;
import bench.base.Context;
import bench.base.term.Tty;
import bench.cli.watch.ScreenJob;
import bench.cli.watch.ScreenJob.Account;
import bench.course.Catalogue;
import bench.course.Directions;
import bench.verify.TestSpec;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which sentence of {@code directions.txt} a failure gets in {@code watch}. */
@Tag("slow")
class DirectionsTest {

    /** A counter in one key of seq-kv. The placeholder stands for the statement that adds. */
    private static final String COUNTER =
            """
            record Add(long delta) {}
            record AddOk() {}
            record Read() {}
            record ReadOk(long value) {}
            boolean tryAdd(Maelstrom.Node node, long delta) {
                long old = node.seqKv().readOr("sum", 0L);
                try {
                    node.seqKv().casOrCreate("sum", old, old + delta);
                    return true;
                } catch (RuntimeException refused) {
                    return false;
                }
            }
            void main() {
                Maelstrom.serve(node -> {
                    node.on(Read.class, _ -> new ReadOk(node.seqKv().readOr("sum", 0L)));
                    node.on(Add.class, add -> { %s return new AddOk(); });
                });
            }
            """;

    /** Nodes that overwrite each other's keys. The placeholder stands for the type of the keys. */
    private static final String UNVERSIONED_STORE =
            """
            record Txn(List<List<Object>> txn) {}
            record TxnOk(List<List<Object>> txn) {}
            record Gossip(Map<%1$s, Object> all) {}
            Map<%1$s, Object> store = new HashMap<>();
            List<Object> apply(List<Object> op) {
                if (op.get(0).equals("w")) store.put((%1$s) op.get(1), op.get(2));
                return Arrays.asList(op.get(0), op.get(1), store.get(op.get(1)));
            }
            void main() {
                Maelstrom.serve(node -> {
                    node.on(Txn.class, request -> new TxnOk(request.txn().stream().map(this::apply).toList()));
                    node.hear(Gossip.class, (gossip, _) -> store.putAll(gossip.all()));
                    node.every(500, () -> node.sendAll(node.peers(), new Gossip(store)));
                });
            }
            """;

    @TempDir private Path folder;

    @ParameterizedTest
    @CsvSource({
        "2, counter_ids, two parts",
        "3c, flooding, can be lost",
        "3b, one_set, all other nodes",
        "5b, one_log, the same place",
        "3e, retry, many values",
        "4, overwriting_counter, compare-and-set",
        "6b, last_arrival, can be lost"
    })
    void aWrongTurnGetsItsTechniqueOnlyInTheBriefResult(String level, String example, String technique)
            throws Exception {
        Account account = failure(level, Shell.home().resolve("lib/examples/" + example + ".java"));
        assertTrue(account.direction().orElse("").contains(technique), account::toString);
        boolean isPrintedByView = !account.findings().ranked().isEmpty();
        assertEquals(!isPrintedByView, account.briefText().contains("Next: "), account.briefText());
        assertFalse(account.text().contains("Next: "), account.text());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "tryAdd(node, add.delta());            | A cas that fails",
                "node.seqKv().casOrCreate(\"sum\", 0L, add.delta());" + " | A cas that fails",
                "while (!tryAdd(node, add.delta())) {} | from the past"
            })
    void theSameLevelGetsADirectionByWhatItsRunShows(String adding, String technique) throws Exception {
        Account account = failure("4", script(COUNTER.formatted(adding)));
        assertTrue(account.direction().orElse("").contains(technique), account::toString);
    }

    @Test
    void aCasThatIsRepeatedIsNotBlamedForAWrongSum() throws Exception {
        Account account = failure("4", script(COUNTER.formatted("while (!tryAdd(node, 2 * add.delta())) {}")));
        assertEquals(Optional.empty(), account.direction());
    }

    @Test
    void replicasThatDifferWithoutALossAreToldAboutVersions() throws Exception {
        Account account = failure("6b", script(UNVERSIONED_STORE.formatted("Integer")));
        assertTrue(account.direction().orElse("").contains("same winner"), account::toString);
    }

    @Test
    void aFailureWithAdviceOfItsOwnGetsNone() throws Exception {
        Account account = failure("6b", script(UNVERSIONED_STORE.formatted("Object")));
        assertTrue(account.text().contains("arrived at") || account.findings().toString().contains("arrived at"));
        assertEquals(Optional.empty(), account.direction());
    }

    @Test
    void aMissedLatencyLimitGetsItsOwnDirection() throws Exception {
        String hub = Files.readString(Shell.home().resolve("lib/examples/hub.java"));
        Account account = failure("3e", script(hub.replaceAll("(?m)^//.*\n", "").replace(": 240;", ": 3_000;")));
        assertTrue(account.briefText().contains("Next: Shorten"), account.briefText());
    }

    @Test
    void anRpcThatNobodyAnswersIsToldAboutHandlersThatReply() throws Exception {
        String flooding = Files.readString(Shell.home().resolve("lib/examples/flooding.java"));
        String waiting =
                flooding.replaceAll("(?m)^//.*\n", "")
                        .replace(
                                "node.send(peer, new News(request.message()))",
                                "node.rpc(peer, new News(1), News.class)");
        Account account = failure("3b", script(waiting));
        assertTrue(account.direction().orElse("").contains("node.on, not node.hear"), account::toString);
    }

    @Test
    void aTransactionThatWaitsForItsPeerIsToldToReplyFirst() throws Exception {
        String waiting =
                UNVERSIONED_STORE
                        .formatted("Integer")
                        .replace("request -> new TxnOk(", "request -> afterPeers(node, new TxnOk(")
                        .replace(".toList()));", ".toList())));");
        String afterPeers =
                """
                TxnOk afterPeers(Maelstrom.Node node, TxnOk reply) {
                    node.peers().forEach(peer -> node.rpc(peer, new Gossip(store), Gossip.class));
                    return reply;
                }
                """;
        Account account = failure("6b", script(waiting + afterPeers));
        assertTrue(account.direction().orElse("").startsWith("Reply without waiting"), account::toString);
    }

    @Test
    void anExceptionWithoutAMessageIsExplained() throws Exception {
        Account account =
                failure("6a", script(UNVERSIONED_STORE.formatted("Integer").replace("Arrays.asList", "List.of")));
        assertTrue(account.findings().errors().getFirst().hint().toString().contains("List.of"), account::toString);
    }

    @Test
    void aLevelBeyondFlyIoGetsNone() throws Exception {
        Account account = failure("3c", Shell.home().resolve("lib/examples/flooding.java"));
        assertEquals(Optional.empty(), Directions.after(account.findings().errors().getFirst(), "8"));
    }

    @Test
    void aMessageWithoutAHandlerNamesTheMethodsThatAddOne() throws Exception {
        String flooding = Files.readString(Shell.home().resolve("lib/examples/flooding.java"));
        String deaf = flooding.replaceAll("(?m)^//.*\n", "").replace("node.hear(", "if (false) node.hear(");
        Account account = failure("3b", script(deaf));
        assertTrue(account.findings().errors().getFirst().lines().toString().contains("node.hear("), account::toString);
        assertEquals(Optional.empty(), account.direction());
    }

    @Test
    void duplicateIdsAreNotBlamedOnMissingMessages() throws Exception {
        Account account = failure("2", Shell.home().resolve("lib/examples/counter_ids.java"));
        assertEquals(
                List.of(),
                account.findings().errors().getFirst().lines().stream()
                        .filter(line -> line.contains("never sent"))
                        .toList());
    }

    private Path script(String code) throws IOException {
        Path helper = Shell.home().resolve("lib/Maelstrom.java");
        String header = "//DEPS tools.jackson.core:jackson-databind:3.2.4\n//SOURCES " + helper + "\n";
        return Files.writeString(folder.resolve("attempt.java"), header + code);
    }

    private Account failure(String level, Path script) throws Exception {
        Context context = Contexts.in(folder);
        TestSpec spec = Catalogue.require(level).benchSpec(context, script.toString(), 1);
        List<Object> updates = Collections.synchronizedList(new ArrayList<>());
        assertTrue(new ScreenJob(spec, new Tty.Size(35, 100)).run(context, updates::add).ending().isFailure());
        return (Account) updates.getLast();
    }
}
