import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import module java.base;
import bench.check.Phrases;
import bench.history.OpError;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** With a workload file, a correct node passes even if it is slow or refuses requests, and a buggy one does not. */
@Tag("slow")
class FileVerdictsTest {

    private static final String READ = "return new ReadOk(sum);";
    private static final String ADD = "sum += add.amount();";

    private SumSystem system;

    @BeforeEach
    void writeFiles(@TempDir Path folder) throws IOException {
        system = SumSystem.in(folder);
    }

    private static String errorIf(String condition, String code) {
        return "if (%s) throw new Maelstrom.RpcError(Maelstrom.Code.%s, \"no\");".formatted(condition, code);
    }

    @Test
    void aNodeThatLagsGetsTimeToCatchUp() throws IOException {
        system.editNode("node.after(0,", "node.after(35_000,");
        SumSystem.assertEnds(0, system.test("--seed 1"));
    }

    @Test
    void aNodeThatNeverCatchesUpFailsAtTheLineOfTheCheck() throws IOException {
        SumSystem.assertEnds(1, system.withBug().test("--seed 1"), "failed-check", "(SumWorkload.java:16)");
    }

    @Test
    void aFinalRequestIsRepeatedUntilItIsServed() throws IOException {
        system.editNode(READ, errorIf("age < 60", "TEMPORARILY_UNAVAILABLE") + READ);
        SumSystem.assertEnds(0, system.test("--seed 1 --require liveness"));
    }

    @Test
    void aFinalRequestThatIsNeverServedFails() throws IOException {
        system.editNode(READ, errorIf("node.id().equals(\"n1\")", "TEMPORARILY_UNAVAILABLE") + READ);
        SumSystem.assertEnds(1, system.test("--seed 1"), "n1 never served the final request \"read\"");
    }

    @Test
    void withAModelAFollowerMayLeaveTheFinalRequestToItsLeader() throws IOException {
        String model =
                """
                public Long initial() { return 0L; }
                public Step<Long> step(Long sum, Record request) {
                    return request instanceof Add(long amount) ? new Step<>(sum + amount, new AddOk())
                            : new Step<>(sum, new ReadOk(sum));
                }
                """;
        system.editWorkload("implements WorkloadSpec {", "implements bench.spec.LinearizableSpec<Long> {" + model);
        String asFollower = errorIf("node.id().equals(\"n1\")", "TEMPORARILY_UNAVAILABLE");
        system.editNode(READ, asFollower + READ).editNode(ADD, asFollower + ADD);
        SumSystem.assertEnds(0, system.test("--seed 1"));

        String isMember = "public boolean isMember(String node, List<Call> calls) { return !node.equals(\"n0\"); }";
        system.editWorkload("record AddOk() {}", "record AddOk() {} " + isMember);
        SumSystem.assertEnds(0, system.test("--seed 1 --node-count 3 --rate 1"));
    }

    @ParameterizedTest
    @CsvSource({"PRECONDITION_FAILED, 0", "ABORT, 0", "TEMPORARILY_UNAVAILABLE, 1", "NOT_SUPPORTED, 1"})
    void onlySomeDefiniteErrorsAreAnswers(String code, int status) throws IOException {
        system.editNode(ADD, errorIf("node.id().equals(\"n1\")", code) + ADD);
        SumSystem.assertEnds(status, system.test("--seed 1 --time-limit 30 --require liveness"));
    }

    @Test
    void aNodeThatAnswersNothingButErrorsDoesNotPass() throws IOException {
        system.editNode(ADD, errorIf("true", "PRECONDITION_FAILED") + ADD);
        SumSystem.assertEnds(1, system.test("--seed 1"), "never-succeeded");
    }

    @Test
    void aReplyThatDoesNotFitItsRecordIsTheFaultOfTheNode() throws IOException {
        system.editNode("ReadOk(long sum)", "ReadOk(long total)");
        SumSystem.assertEnds(1, system.test("--seed 1"), "the field \"sum\" is missing for ReadOk(long sum)");
    }

    @ParameterizedTest
    @CsvSource({"Txn", "Assign"})
    void aRequestMayHaveTheNameOfABuiltInOne(String name) throws IOException {
        system.withBug().editNode("Add", name).editWorkload("Add", name);
        system.editNode(ADD, errorIf("add.amount() == 3", "TEMPORARILY_UNAVAILABLE") + ADD);
        Shell.Result result = system.test("--seed 1 --require liveness");
        SumSystem.assertEnds(1, result, "failed-check", "request \"" + name.toLowerCase(Locale.ROOT) + "\"");
        assertFalse(result.out().contains("checker failed"), result::toString);
    }

    @Test
    void aScenarioGetsTheFinalRequestsThatItLacks() throws IOException {
        Files.writeString(
                system.folder().resolve("a.scenario"),
                "test -w SumWorkload.java --nodes n0,n1\n----\n2 s n0 {\"type\":\"add\",\"amount\":7}");
        String command = "test --scenario a.scenario --bin sum.java --require liveness";
        SumSystem.assertEnds(0, system.run(command));
        SumSystem.assertEnds(1, system.withBug().run(command), "The sum is not 7");
    }

    @Tag("real")
    @Test
    void aNodeThatServesAlmostNothingHasNoVerdict() throws IOException {
        system.editNode(ADD, errorIf("add.amount() > 2", "ABORT") + ADD);
        SumSystem.assertEnds(2, system.test("--seed 1 --rate 100"), "the nodes served only 2 of");
        SumSystem.assertEnds(2, system.test("--seeds 1..2 --rate 100"), "the nodes served only 4 of");
    }

    @Test
    void aTypeThatOnlyFallsIntoFaultsFailsNoNode() throws IOException {
        String oneRead = "return client.number() == 20 ? new Read() : new Add(";
        system.editWorkload("return new Add(", oneRead)
                .editWorkload("return List.of(new Read());", "return List.of();")
                .editWorkload("long sum =", "require(true, \"\", calls); if (true) return; long sum =");
        system.editNode(READ, errorIf("age < 10", "CRASH") + READ);

        SumSystem.assertEnds(1, system.test("--seed 1 --rate 20"), "never-succeeded");
        SumSystem.assertEnds(0, system.test("--seed 1 --rate 20 --nemesis pause --nemesis-interval 0.1"));
    }

    @Test
    void aFrequentTypeThatIsOnlyServedAfterTheRunStillFails() throws IOException {
        system.editWorkload("return new Add(", "return client.number() % 2 == 0 ? new Read() : new Add(");
        system.editNode(ADD, errorIf("age < 10", "TEMPORARILY_UNAVAILABLE") + ADD);
        system.editWorkload("call.outcome() == Outcome.OK", "call.reply() instanceof AddOk");
        SumSystem.assertEnds(1, system.test("--seed 1 --rate 50"), "never-succeeded");
    }

    @Test
    void anUnknownErrorCodeIsExplained() {
        String sentence = Phrases.because(new OpError.Reply(40, "no"));

        assertTrue(sentence.contains("counts as an unknown outcome"), sentence);
        assertEquals(", which got error 13: no", Phrases.because(new OpError.Reply(OpError.CRASH, "no")));
    }

    @Test
    void aNodeThatIsNoMemberNeedNotServe() throws IOException {
        String onN1 = errorIf("node.id().equals(\"n1\")", "TEMPORARILY_UNAVAILABLE");
        system.editNode(READ, onN1 + READ).editNode(ADD, onN1 + ADD);
        String isMember = "public boolean isMember(String node, List<Call> calls) { return node.equals(\"n0\"); }";
        system.editWorkload("record AddOk() {}", "record AddOk() {} " + isMember);

        SumSystem.assertEnds(0, system.test("--time-limit 30 --require liveness --search-seed 1 --other-runs 2"));
    }

    @ParameterizedTest
    @CsvSource({"contains(0L), 0", "getFirst() > 0, 1"})
    void aNullInACollectionFailsTheNodeOnlyIfTheWorkloadTripsOverIt(String use, int status) throws IOException {
        String record = "ReadOk(long sum, List<Long> parts)";
        system.editNode("ReadOk(long sum)", record).editNode("ReadOk(sum)", "ReadOk(sum, Arrays.asList(null, 1L))");
        system.editWorkload("ReadOk(long sum)", record)
                .editWorkload("require(", "boolean _ = read.reply(ReadOk.class).parts()." + use + "; require(");

        Shell.Result result = system.test("--seed 1");

        SumSystem.assertEnds(status, result);
        assertEquals(status == 1, result.out().contains("\"parts\":[null,1]"), result::toString);
    }

    @Test
    void aRequireThatIsNeverCalledDrawsAWarning() throws IOException {
        system.editWorkload("require(", "if (sum < 0) require(");
        SumSystem.assertEnds(0, system.test("--seed 1"), "the workload's require at SumWorkload.java:16");
    }

    // ---- keys ----

    @Test
    void aLockServiceThatForgetsOldLocksFails() throws IOException {
        Path example = Shell.home().resolve("lib/examples/lock");
        String forgetting =
                "new LinkedHashMap<>() { protected boolean removeEldestEntry(Map.Entry<Long, String> e) {"
                        + " return size() > 100; } }";
        String node = Files.readString(example.resolve("lock_fixed.java")).replace("new HashMap<>()", forgetting);
        Files.writeString(system.folder().resolve("lock.java"), node.replace("../../", "lib/"));

        String test = "test --bin lock.java --node-count 2 --search-seed 1 --shrink-time 1 -w ";
        SumSystem.assertEnds(1, system.run(test + example.resolve("LockWorkload.java")), "unlike-model");
    }

    @Tag("real")
    @Test
    void aCheckThatIsSlowWithManyKeysOnlyLeavesThatRunWithoutAVerdict() throws IOException {
        String slowWithManyKeys = "while (calls.stream().map(Call::request).distinct().count() > 300) {}";
        system.editWorkload("client.number()", "client.key()")
                .editWorkload("long sum =", slowWithManyKeys + " long sum =");
        SumSystem.assertEnds(0, system.test("--search-seed 1 --other-runs 12"), "runs with hundreds of keys");
    }

    // ---- shrinking ----

    @Test
    void anExceptionInACandidateOnlyRejectsThatCandidate() throws IOException {
        system.withBug().editWorkload("long sum =", "calls.get(2); long sum =");
        SumSystem.assertEnds(1, system.test("--search-seed 1"), "operations to 3)");
    }

    @Test
    void shrinkingKeepsTheRequireThatHasFailed() throws IOException {
        system.withBug().editWorkload("long sum =", "require(calls.size() > 2, \"Too few\", finals); long sum =");
        SumSystem.assertEnds(1, system.test("--search-seed 1"), "operations to 3)", "The sum is not");
    }

    @Test
    void shrinkingKeepsAllNodesAndLeavesEachRequestOnItsNode() throws IOException {
        system.editNode(ADD, ADD + ADD)
                .editWorkload("client.number()", "client.nodes().indexOf(client.node()) == 2 ? 5 : 0");
        SumSystem.assertEnds(1, system.test("--node-count 3 --search-seed 1"));

        List<String> lines = Files.readAllLines(system.rememberedScenario());
        List<String> requests =
                lines.stream().filter(line -> line.contains("{")).map(line -> line.split(" +")[2]).toList();
        assertEquals(List.of("n2", "n0", "n1", "n2"), requests, lines::toString);
    }

    @Test
    void aCorrectNodePassesTheShrunkScenarioOfOneThatServesTooLittle() throws IOException {
        system.editWorkload(
                "long sum =",
                "require(calls.stream().map(Call::request).distinct().count() == calls.size(), "
                        + "\"A request was sent twice\", calls); long sum =");
        Path correct = Files.copy(system.folder().resolve("sum.java"), system.folder().resolve("correct.java"));
        system.editNode(ADD, errorIf("true", "NOT_SUPPORTED") + ADD);
        SumSystem.assertEnds(1, system.test("--search-seed 1 --nemesis partition --nemesis-interval 0.2"));

        String scenario = system.rememberedScenario().toString();
        SumSystem.assertEnds(0, system.run("test --scenario " + scenario + " --bin " + correct));
    }
}
