import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import module java.base;
import bench.report.explain.Explanation;
import bench.report.explain.ExplanationFile;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A mistake is the headline only if the proof depends on it. The trace of the violation follows either way. */
class BlameTest {
    private static final String SEND = "node.send(\"n1\", copy);";
    private static final String IGNORE = "node.hear(Copy.class, (_, _) -> { });";
    private static final String FAILING_TIMER = "node.every(900, () -> List.of().getFirst());";

    @TempDir private Path folder;

    private String assertFindings(String codes, String onBroadcast, String setup) throws IOException {
        String screen = LostValue.run(folder, onBroadcast, setup).out();
        List<Explanation> problems = ExplanationFile.read(folder.resolve("store/latest")).problems();
        assertEquals(
                codes, problems.stream().map(each -> each.finding().code()).collect(Collectors.joining(" ")), screen);
        assertTrue(screen.lines().anyMatch(line -> line.matches("✗ +\\d+ .*messages=\\[].*")), screen);
        return screen;
    }

    @Tag("slow")
    @Test
    void aTimerThatThrowsLeadsOnlyIfTheValueWasNotPassedOn() throws IOException {
        assertFindings("exception lost", "", FAILING_TIMER);
        assertFindings("lost exception", SEND, IGNORE + FAILING_TIMER);
    }

    @Tag("slow")
    @Test
    void aTimerThatThrowsWhileItSendsLeadsUnlessItHasSentTheValue() throws IOException {
        String timer = "node.every(900, () -> { %s; List.of().getFirst(); });";
        assertFindings(
                "exception lost",
                "",
                "node.on(Copy.class, _ -> new CopyOk());"
                        + timer.formatted("node.rpc(\"n1\", new Copy(7), CopyOk.class)"));
        assertFindings("exception lost", "", IGNORE + timer.formatted("node.send(\"n1\", new Copy(7))"));
        assertFindings(
                "lost exception",
                "",
                IGNORE + timer.formatted("seen.forEach(value -> node.send(\"n1\", new Copy(value)))"));
    }

    @Tag("slow")
    @Test
    void anUnsentReplyLeadsOnlyIfTheValueWasNotPassedOn() throws IOException {
        assertFindings(
                "misuse lost",
                "",
                "node.on(Pull.class, _ -> new ReadOk(seen)); node.after(900, () -> node.send(\"n0\", new Pull()));");
        assertFindings("lost misuse", SEND, "node.on(Copy.class, _ -> new CopyOk());");
    }

    @Tag("slow")
    @Test
    void aMisreadReplyIsAnExceptionAtItsLine() throws IOException {
        String refuse = "node.on(Copy.class, _ -> new Busy());";
        String screen = LostValue.run(folder, "node.rpc(\"n1\", copy, CopyOk.class);", refuse).out();
        assertTrue(screen.lines().anyMatch(line -> line.matches("✗ .*the reply is Busy, not CopyOk.*")), screen);
        assertTrue(screen.lines().anyMatch(line -> line.matches(".*\\d+ \\| .*node.rpc.*CopyOk.class.*")), screen);
    }

    @Tag("slow")
    @Test
    void aBlockingSleepIsToldOnlyIfAFailureFollows() throws IOException {
        String screen =
                assertFindings(
                        "blocking-sleep lost",
                        "node.after(0, () -> { Thread.sleep(60_000); " + SEND + " });",
                        IGNORE + "node.every(500, () -> node.send(\"n0\", new Copy(0)));");
        assertTrue(
                screen.lines().anyMatch(line -> line.matches("✗ .*Thread.sleep.*node.java:12.*"))
                        && screen.contains("node.sleep"),
                screen);

        String earlySleep = "node.after(1_050 - node.now(), () -> Thread.sleep(1_500));";
        assertFindings("lost", SEND, IGNORE + earlySleep);
        Shell.Result pass =
                LostValue.run(folder, SEND, earlySleep + "node.hear(Copy.class, (copy, _) -> seen.add(copy.value()));");
        assertEquals(0, pass.status(), pass.out());
        assertFalse(pass.out().contains("Warning"), pass.out());
    }

    @Tag("slow")
    @Test
    void aPrintedExceptionLeadsOnlyIfItCostsARequestEachTime() throws IOException {
        String print = "new IllegalStateException().printStackTrace();";
        String screen = LostValue.run(folder, print + "node.sleep(60_000);", "").out();
        assertTrue(screen.contains("✗ n0 logged: "), screen);
        screen = LostValue.run(folder, "node.sleep(60_000);", "node.every(900, () -> { " + print + " });").out();
        assertTrue(screen.lines().anyMatch(line -> line.matches(" *Also: n1\\D+1\\D+IllegalStateException.*")), screen);
    }

    @Tag("slow")
    @Test
    void anExceptionThatAServedRequestHasPrintedDoesNotLead() throws IOException {
        LostValue.run(
                folder,
                "node.sleep(60_000);",
                "node.on(Read.class, _ -> { new Error().printStackTrace(); " + "return new ReadOk(seen); });");
        Path script = folder.resolve("node.java");
        Files.writeString(script, Files.readString(script).replace("node.on(Read.class, _ -> new ReadOk(seen));", ""));
        Path scenario = folder.resolve("run.scenario");
        Files.writeString(scenario, Files.readString(scenario).replace("12 s  n1 read nil :final?", "2 s n1 read nil"));
        String screen = MaelstromCommand.run(folder, "test", "--scenario", "run.scenario", "--bin", "node.java").out();
        assertTrue(screen.contains("Also: n1 logged: "), screen);
    }
}
