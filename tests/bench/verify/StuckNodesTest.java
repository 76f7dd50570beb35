import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import module java.base;
import bench.program.ShellWords;
import bench.report.explain.ExplanationFile;
import bench.report.explain.trace.Trace;
import bench.testkit.Levels;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Each command that requires recovery fails a stuck node, and shows why in a few steps. */
@Tag("slow")
class StuckNodesTest {

    private static final String TEST =
            "test -w g-counter --node-count 2 --concurrency 4n --time-limit 5 --rate 20 "
                    + "--nemesis loss --require liveness --bin ";

    @TempDir private Path folder;

    @BeforeEach
    void writeNodes() throws IOException {
        String stuck =
                Files.readString(Shell.home().resolve("lib/examples/locked_counter.java"))
                        .replace("../Maelstrom.java", Shell.home().resolve("lib/Maelstrom.java").toString());
        Files.writeString(folder.resolve("stuck.java"), stuck);
        Files.writeString(
                folder.resolve("fixed.java"),
                stuck.replaceFirst("node.linKv\\(\\).update.*", "try { $0 }")
                        .replace("isLocked = false;", "finally { isLocked = false; }"));
    }

    private Shell.Result run(int status, String command) {
        Shell.Result result = MaelstromCommand.run(folder, ShellWords.split(command).toArray(String[]::new));
        assertEquals(status, result.status(), result::toString);
        return result;
    }

    @Test
    void theShrunkRunHasTheFaultTheRequestAndOneRepetition() throws IOException {
        run(1, TEST + "stuck.java --seed 1 --shrink --shrink-time 3600");
        Files.copy(folder.resolve("store/latest/shrunk.scenario"), folder.resolve("small"));
        run(0, "test --scenario small --bin fixed.java");

        run(1, "test --scenario small --bin stuck.java");
        List<Trace.Step> steps = ExplanationFile.read(folder.resolve("store/latest")).firstTrace().steps();
        assertEquals(
                1,
                steps.stream()
                        .filter(step ->
                                step.wording().text().startsWith("add") && step.wording().actors().startsWith("bench"))
                        .count(),
                steps::toString);
        assertEquals(Trace.Role.FAILURE, steps.getLast().role());
        assertTrue(steps.size() < 15, steps::toString);
    }

    @Test
    void theHeadlineIsAboutTheRecovery() {
        JsonResult result = JsonResult.run(folder, (TEST + "stuck.java --seed 1").split(" "));
        assertEquals(List.of("failed-requests", "never-succeeded"), result.codes().subList(0, 2));
    }

    @Test
    void aSweepAndAPlainTestFailIt() {
        run(1, TEST + "stuck.java --seeds 1..3");
        String plain = run(1, TEST.replace("--require liveness ", "") + "stuck.java --seed 1").out();
        assertTrue(plain.contains("Invalid: never-succeeded, failed-requests\n"), plain);
    }

    @Test
    void aSoakFailsItWithACommandThatDoesSoToo() {
        String out = run(1, "soak 4 stuck.java --nemesis loss --runs 4").out();
        String command = out.lines().filter(line -> line.contains("maelstrom test")).findFirst().orElseThrow();
        assertTrue(run(1, command.replaceFirst(" *maelstrom ", "")).out().contains("Invalid: failed-requests"));
        run(0, "soak 4 fixed.java --nemesis loss --runs 12");
    }

    /** Reads are too high. Once an addition has failed, the next one starts a storm, or fails too. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aWrongAnswerCountsBeforeWhatHappensInThePhase(boolean hasStorm) throws IOException {
        String source = Files.readString(folder.resolve("stuck.java")).replace(".sum()", ".sum() + 100");
        Files.writeString(
                folder.resolve("wrong.java"),
                !hasStorm
                        ? source
                        : source.replace("record Read()", "record Ball() {}\nrecord Read()")
                                .replace(
                                        "node.on(Add",
                                        "node.hear(Ball.class, (ball, _) -> node.send(node.id(), ball));node.on(Add")
                                .replace("        throw new", "node.send(node.id(), new Ball());\nthrow new"));
        JsonResult result =
                JsonResult.run(
                        folder,
                        "test",
                        "--bin",
                        "wrong.java",
                        "--scenario",
                        Shell.home().resolve("lib/examples/scenarios/silent-store.scenario").toString());
        assertEquals(1, result.status(), result::toString);
        assertEquals("wrong-total", result.codes().getFirst());
        assertEquals(!hasStorm, result.codes().contains("failed-requests"));
    }

    @Tag("real")
    @Test
    void theTestKitFailsIt() {
        String node = Shell.home().resolve("tests/broken/claims/lists_with_a_key_that_stays_locked.java").toString();
        String message = assertThrows(AssertionError.class, () -> Levels.assertPasses("9", node)).getMessage();
        assertTrue(message.contains("makes no progress"), message);
    }

    /** Upstream Maelstrom has none. */
    @Test
    void starvationIsRefusedWhereThereIsNoRecoveryPhase() {
        assertTrue(
                run(254, "test -w echo --bin stuck.java --allow-starvation --engine jepsen")
                        .err()
                        .contains("--allow-starvation needs sim or live"));
    }
}
