import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import module java.base;
import bench.report.StoredRun;
import bench.report.explain.ExplanationFile;
import bench.report.explain.trace.Trace;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Whichever step of a test finds a failure, that is shrunk before it is explained. */
class ShrinkingTest {
    private static final String NEVER_RETRIES = Shell.home().resolve("lib/examples/flooding.java").toString();

    @TempDir private Path folder;

    private String run(int status, String command, String file) {
        Shell.Result result =
                MaelstromCommand.run(
                        folder,
                        Stream.concat(Stream.of(command.split(" ")), Stream.of("--bin", file)).toArray(String[]::new));
        assertEquals(status, result.status(), result::toString);
        return result.out();
    }

    private Trace trace() throws IOException {
        return ExplanationFile.read(folder.resolve("store/latest")).firstTrace();
    }

    @Tag("slow")
    @Test
    void theOfficialRunIsShrunkAndStaysStored() throws IOException {
        String out = run(1, "challenge 3c --engine sim --seed 1", NEVER_RETRIES);
        assertTrue(out.matches("(?s).*✗ Invalid: lost.*shrunk from \\d+ operations to 2\\).*"), out);
        assertTrue(out.contains("bench → n0,n1 "), out);
        assertEquals(1, out.lines().filter(line -> line.contains("per operation")).count(), out);
        assertEquals(Trace.Extent.WHOLE, trace().extent());
        assertEquals(2, StoredRun.allIn(folder.resolve("store")).stream().filter(StoredRun::isComplete).count());
        List<String> sentences =
                out.substring(out.indexOf("✗ Invalid")).lines().filter(line -> !line.isBlank()).toList();
        assertEquals(sentences.stream().distinct().toList(), sentences);
    }

    @Tag("slow")
    @Test
    void theHeadlineAndTheCommandComeBeforeShrinking() {
        String out = run(1, "challenge 3c --engine sim --seed 1", NEVER_RETRIES);
        String beforeShrinking = out.substring(0, out.indexOf("Shrinking this run"));
        assertTrue(beforeShrinking.matches("(?s).*✗ The value \\d+ is lost.*"), out);
        assertEquals(out.lines().toList().getLast(), beforeShrinking.lines().toList().getLast());
    }

    /** A limit of 0 s is over at once on any machine. Without it, shrinking leaves two operations. */
    @Tag("slow")
    @Test
    void theTimeLimitAlsoEndsTheShrinkingThatATestStartsByItself() {
        String command = "challenge 3c --engine sim --search-seed 1 --shrink-time ";
        String hurried = run(1, command + "0", NEVER_RETRIES);
        assertTrue(hurried.contains("✗ Invalid: lost") && hurried.contains("--shrink-time"), hurried);
        assertFalse(hurried.contains("operations to 2)"), hurried);

        String patient = run(1, command + "3600", NEVER_RETRIES);
        assertTrue(patient.contains("operations to 2)"), patient);
        assertFalse(patient.contains("--shrink-time"), patient);
    }

    @Tag("slow")
    @Test
    void aSeedWithoutALevelShowsItsOwnRunAndSaysThatStepsAreSelected() throws IOException {
        String out = run(1, "test -w broadcast --nemesis partition --time-limit 20 --rate 10 --seed 1", NEVER_RETRIES);
        assertFalse(out.contains("Shrunk"), out);
        assertTrue(out.contains("the rest"), out);
        assertEquals(Trace.Extent.SELECTION, trace().extent());
    }

    @Tag("slow")
    @Test
    void theQuietRunKeepsOneChangeAndTheReadThatMissesIt() throws IOException {
        String out =
                run(
                        1,
                        "challenge 3b --engine sim",
                        Shell.home().resolve("tests/broken/broadcast_to_itself.java").toString());
        assertTrue(out.matches("(?s).*\\d+ operations to 2\\).*expected: .*got: .*bench → n0,n1 .*"), out);
        assertEquals(Trace.Extent.WHOLE, trace().extent());
    }

    @Tag("slow")
    @Tag("go")
    @Tag("real")
    @Test
    void aGoroutineThatTheBenchHoldsUpIsAStep() {
        Shell.assumeThereIs("go");
        String out =
                run(
                        1,
                        "test -w kafka --node-count 1 --concurrency 2n --time-limit 2 --engine sim --search-seed 1 "
                                + "--other-runs 30",
                        Shell.home().resolve("tests/broken/kafka_appends_in_two_steps.go").toString());
        assertTrue(
                out.matches("(?s).*[AB]'s goroutine [^\n]* [\\d.]+ ms +kafka_appends_in_two_steps" + "\\.go:\\d+.*"),
                out);
    }
}
