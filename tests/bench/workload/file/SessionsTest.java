import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import module java.base;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Clients that use their replies: in runs, in scenarios, and in the last session. */
@Tag("slow")
class SessionsTest {

    private static final String ACK = "AckOk ack(Ack request)";
    private static final String CLAIM = "ClaimOk claim(Claim request)";
    private static final String SOMETIMES = "sometimes(ack.reply(AckOk.class).deleted(), \"an ack deletes its job\");";
    private static final String SHORT_SEARCH = "--search-seed 1 --other-runs 3";

    private QueueSystem queue;

    @BeforeEach
    void writeFiles(@TempDir Path folder) throws IOException {
        queue = QueueSystem.in(folder);
    }

    private static void assertEnds(int status, JsonResult result, String... texts) {
        SumSystem.assertEnds(status, result.output(), texts);
    }

    /** Returns a scenario in which a job comes back after its ack, and leaves the node correct again. */
    private Path findRedelivery() throws IOException {
        queue.editNode("receiptsByJob.remove(job) != null", "receiptsByJob.remove(job) != null || true");
        assertEnds(1, queue.test(SHORT_SEARCH), "came back after its ack");
        queue.editNode(" || true", "");
        return queue.rememberedScenario();
    }

    // ---- sessions ----

    @Test
    void aRequireInASessionFailsTheRunWithItsLatestCall() throws IOException {
        queue.editWorkload(SOMETIMES, "require(!ack.reply(AckOk.class).deleted(), \"Deleted\", List.of());");

        JsonResult result = queue.test(SHORT_SEARCH);

        assertEnds(1, result, "operations to 3)", "Deleted (QueueWorkload.java:");
        assertTrue(result.output().out().lines().anyMatch(line -> line.matches("✗ +\\d.*ack.*")), result::toString);
    }

    @Test
    void neitherCatchNorFinallyDisturbsASession() throws IOException {
        String guarded =
                """
                public void session(Client client) {
                    try { work(client); } catch (Exception _) { } finally { client.call(new Enqueue(client.number())); }
                }
                void work(Client client) {
                """;
        queue.editWorkload("public void session(Client client) {", guarded);
        assertEnds(0, queue.test("--seed 1 --nemesis partition --nemesis-interval 2"), "an ack deletes its job");
    }

    @Test
    void aClientMayHaveNothingToDo() throws IOException {
        String start = "session(Client client) {";
        queue.editWorkload(start, start + " if (client.name().equals(\"n0\")) return;");
        assertEnds(0, queue.test("--seed 1"), "an ack deletes its job");
    }

    @Test
    void aSleepAtTheEndDelaysTheNextSession() throws IOException {
        queue.editWorkload("new Enqueue(client.number()));", "new Enqueue(client.number())); client.sleep(60_000);");
        assertEquals(2, queue.test("--seed 1").json().at("/stats/by-f/enqueue/count").asInt());
    }

    @Test
    void aRequestThatIsLeftOutEndsItsSession() {
        JsonResult result = queue.test("--seed 1 --without ack");

        assertEnds(0, result, "No run has reached \"an ack deletes its job\"");
        assertTrue(result.json().at("/stats/by-f/enqueue/count").asInt() > 10, result::toString);
    }

    @Test
    void theQuietRunMakesTheLaterCallsOfASession() throws IOException {
        queue.refusing(ACK, "true", "NOT_SUPPORTED");
        assertEnds(1, queue.test("--quiet-run --seed 1"), "ack", "error 10");
    }

    @Test
    void aNodeThatIsStuckInALaterCallShrinksToAScenarioThatACorrectOnePasses() throws IOException {
        queue.refusing(ACK, "true", "TEMPORARILY_UNAVAILABLE");
        assertEnds(1, queue.test(SHORT_SEARCH), "still fails a request \"ack\"");
        Path scenario = queue.rememberedScenario();
        assertTrue(Files.readAllLines(scenario).stream().filter(line -> line.contains("in session")).count() <= 3);

        assertEnds(0, QueueSystem.in(queue.folder()).replay(scenario));
    }

    @Tag("real")
    @Test
    void aSessionRunsInRealTime() throws IOException {
        queue.editWorkload("void finish(", "void unused(")
                .editWorkload("0, 0, 1_500", "0")
                .editWorkload("client.random().nextBoolean()", "client.number() == 1")
                .editWorkload(SOMETIMES, "require(false, \"Got \" + ack.request(), List.of());");
        assertEnds(1, queue.test("--engine live --node-count 1 --seed 1 --rate 100"), "Got Ack");
    }

    // ---- the last session ----

    @Test
    void finishFindsWhatIsLost() throws IOException {
        assertEnds(1, queue.withBug().test(SHORT_SEARCH), "is lost", "operations to 2)");
    }

    @ParameterizedTest
    @CsvSource({"90000, 0", "1000000, 1"})
    void finishIsStartedAgainForTwoMinutes(long refusingMillis, int status) throws IOException {
        String age = "node.now() - startMillis";
        queue.editNode("Maelstrom.Node node;", "Maelstrom.Node node; long startMillis;")
                .editNode("this.node = node;", "this.node = node; startMillis = node.now();")
                .refusing(CLAIM, age + " > 15000 && " + age + " < " + refusingMillis, "TEMPORARILY_UNAVAILABLE");

        JsonResult result = queue.test("--seed 1");

        assertEnds(status, result);
        assertEquals(status == 1, result.codes().contains("failed-final-request"), result::toString);
    }

    @Test
    void anEndlessFinishHasNoVerdict() throws IOException {
        queue.editWorkload("while (claim.job() != null) {", "while (claim != null) { client.call(new Claim()); } {");
        assertEnds(2, queue.test("--seed 1"), "finish() was stopped after very many calls");
    }

    // ---- scenarios ----

    @Test
    void aReplaySaysWhenItTakesAnotherCourse() throws IOException {
        Path scenario = findRedelivery();
        assertFalse(queue.replay(scenario).codes().contains("replay-deviates"));

        queue.editNode("Long.toHexString(", "\"new-\" + (");
        assertEnds(0, queue.replay(scenario), "the replay differs from its scenario", "\"receipt\":\"new-");

        queue.editNode("Long job = ready.poll();", "Long job = null;").editWorkload("void finish(", "void unused(");
        assertEnds(0, queue.replay(scenario), "skipped {\"type\":\"ack\"");
    }

    @Test
    void aReplayThatTakesAnotherCourseIsOnlyAFixIfTheSearchPasses() throws IOException {
        Path scenario = findRedelivery();
        queue.editNode("Long.toHexString(", "\"new-\" + (").editWorkload("sometimes(", "sometimes(false && ");
        assertEnds(2, queue.test(SHORT_SEARCH), "Maybe not fixed: the remembered scenario took another course");
        assertTrue(Files.exists(scenario));

        queue.editWorkload("false && ", "");
        assertEnds(0, queue.test(SHORT_SEARCH), "The remembered failure is fixed");
        assertFalse(Files.exists(scenario));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    {"type":"enqueue","job":9} in session 1 (number 1, key 0, seed 1) | this session now begins by
                    {"type":"claim"} to n7 in session 1 (number 1, key 0, seed 1)     | n7
                    {"type":"claim"} in session 1                                     | a call of a session ends as in
                    """)
    void aMistakeInALineOfASessionIsNamed(String line, String reason) throws IOException {
        Path scenario = queue.folder().resolve("a.scenario");
        Files.writeString(scenario, "test -w QueueWorkload.java --nodes n0\n----\n2 s n0 " + line);
        assertEnds(254, queue.replay(scenario), "a.scenario, line 3", reason);
    }

    // ---- what a pass has reached ----

    @Test
    void aSituationThatIsNeverReachedDrawsAWarning() throws IOException {
        queue.editWorkload(SOMETIMES, SOMETIMES + " if (claim.job() < 0) sometimes(true, \"a negative job\");");

        JsonResult result = queue.test(SHORT_SEARCH);

        assertEnds(0, result, "Reached \"an ack deletes its job\"", "No run has reached \"a negative job\"");
        assertTrue(result.codes().containsAll(List.of("reached", "never-reached")), result::toString);
    }

    @Test
    void aSearchThatReachesNoSituationHasNoVerdict() throws IOException {
        queue.editNode("request.receipt()", "\"never\"");

        JsonResult result = queue.test(SHORT_SEARCH);

        assertEnds(2, result);
        assertEquals("nothing-reached", result.codes().getFirst());
    }

    @Tag("real")
    @Test
    void aSweepSaysWhatAllItsSeedsHaveReached() throws IOException {
        queue.editWorkload(SOMETIMES, SOMETIMES + " sometimes(false, \"never\");");
        String sweep = "test -w QueueWorkload.java --bin queue.java --time-limit 5 --seeds 1..3";

        Shell.Result result = MaelstromCommand.runWithProcesses(Shell.in(queue.folder()), sweep.split(" "));

        SumSystem.assertEnds(0, result, "Reached \"an ack deletes its job\"", "No run has reached \"never\"");
    }
}
