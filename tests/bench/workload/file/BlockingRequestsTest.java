import static org.junit.jupiter.api.Assertions.assertFalse;

import module java.base;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A request may wait for another client, and the last session tells that from a deadlock. */
@Tag("slow")
class BlockingRequestsTest {

    private static final String WORKLOAD =
            """
            import module java.base;
            class MutexWorkload implements bench.spec.WorkloadSpec {
                record Enter(String owner) implements Blocking {}
                record EnterOk() {}
                record Leave(String owner) {}
                record LeaveOk() {}
                public void session(Client client) {
                    Call enter = client.call(new Enter(client.name()));
                    enter.reply(EnterOk.class);
                    sometimes(enter.ended() - enter.began() > 5_000_000_000L, "a client waits beyond the timeout");
                    client.sleep(client.oneOf(List.of(0, 0, 0, 6_000)));
                    client.call(new Leave(client.name()));
                }
                public void finish(Client client, List<Call> calls) {
                    long entered = calls.stream().filter(c -> c.request() instanceof Enter && !c.isOpen()).count();
                    long left = calls.stream().filter(c -> c.reply() instanceof LeaveOk).count();
                    for (Call call : calls) {
                        require(!call.isOpen() || entered > left, "Nobody is inside, but one waits", List.of(call));
                    }
                }
            }
            """;

    /** The first in the line is inside. */
    private static final String NODE =
            """
            //DEPS tools.jackson.core:jackson-databind:3.3.1
            //SOURCES lib/Maelstrom.java
            record Enter(String owner) implements Maelstrom.Blocking {}
            record EnterOk() {}
            record Leave(String owner) {}
            record LeaveOk() {}
            List<Object> line = new ArrayList<>();
            void main() {
                Maelstrom.serve(node -> {
                    node.on(Enter.class, _ -> {
                        Object ticket = new Object();
                        line.add(ticket);
                        node.waitUntil(() -> line.indexOf(ticket) == 0, 100_000_000);
                        return new EnterOk();
                    });
                    node.on(Leave.class, _ -> {
                        if (!line.isEmpty()) line.removeFirst();
                        return new LeaveOk();
                    });
                });
            }
            """;

    private static final String TEST =
            "test -w MutexWorkload.java --bin mutex.java --node-count 1 --concurrency 3n --time-limit 20 ";

    private SumSystem system;

    @BeforeEach
    void writeFiles(@TempDir Path folder) throws IOException {
        system = SumSystem.in(folder);
        Files.writeString(folder.resolve("MutexWorkload.java"), WORKLOAD);
        Files.writeString(folder.resolve("mutex.java"), NODE);
    }

    @Test
    void aCorrectMutexPasses() {
        Shell.Result result = system.run(TEST + "--search-seed 1 --other-runs 10 --require liveness");

        SumSystem.assertEnds(0, result, "Reached \"a client waits beyond the timeout\"");
        assertFalse(result.out().contains("Warning"), result::toString);
    }

    @Test
    void aMutexThatWakesNobodyFailsAndACorrectOnePassesItsScenario() throws IOException {
        system.edit("mutex.java", "line.removeFirst();", "{ line.removeFirst(); line.replaceAll(_ -> 0); }");
        Shell.Result failure = system.run(TEST + "--search-seed 1");
        SumSystem.assertEnds(1, failure, "Nobody is inside", "operations to 3)", "still waits for the reply of n0");

        Files.writeString(system.folder().resolve("mutex.java"), NODE);
        SumSystem.assertEnds(0, system.run("test --bin mutex.java --scenario " + system.rememberedScenario()));
    }

    @Test
    void aKillEndsTheWaitSoThatNoClientLooksStuck() {
        SumSystem.assertEnds(0, system.run(TEST + "--seed 1 --nemesis kill --nemesis-interval 2"));
    }

    @Test
    void aRunInWhichEveryClientWaitsFromTheStartIsLeftToTheWorkload() throws IOException {
        system.edit("mutex.java", "new ArrayList<>()", "new ArrayList<>(List.of(\"an earlier owner\"))");
        system.edit("MutexWorkload.java", "entered > left", "entered >= left");
        SumSystem.assertEnds(0, system.run(TEST + "--seed 1"), "No enter succeeded");
    }

    @Test
    void withoutTheMarkTheScreenNamesIt() throws IOException {
        system.edit("MutexWorkload.java", " implements Blocking", "");
        SumSystem.assertEnds(1, system.run(TEST + "--search-seed 1"), "let its record implement Blocking");
    }
}
