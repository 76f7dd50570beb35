import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import module java.base;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Users commit a copy of the helper with their scripts. That copy keeps running when the bench is upgraded. */
@Tag("slow")
class StoredHelperTest {

    private static final String LOST_MESSAGE =
            """
            test -w broadcast --nodes n0,n1 --seed 1
            ----
            1.1 s  cut n1 | n0
            1.2 s  n1 broadcast 1
            1.3 s  heal
            12 s  n0 read nil :final?
            """;

    @Tag("real")
    @Test
    void aBuggyScriptRunsInProcessAndGetsATraceWithSourceLines(@TempDir Path folder) throws IOException {
        StoredFiles.copy("workshop", folder);
        Files.writeString(folder.resolve("lost.scenario"), LOST_MESSAGE);

        JsonResult result = JsonResult.run(folder, "test", "--scenario", "lost.scenario", "--bin", "flooding.java");

        assertEquals(1, result.status(), result::toString);
        assertEquals("lost", result.codes().getFirst());
        String out = result.output().out();
        assertTrue(out.contains("Engine: sim (in this JVM"), out);
        assertHasStep(out, "n1.messages: +1", "flooding.java:36");
        assertHasStep(out, "news message=1", "flooding.java:37");
        assertHasStep(out, "messages=[]", "flooding.java:41");
        assertTrue(out.contains("node.send(peer, new News(request.message()))"), out);
    }

    /** The oldest copies do not tell their host of failures. */
    @Test
    void aCopyThatIsTooOldGetsOneLineThatSaysToReplaceIt(@TempDir Path folder) throws IOException {
        Path helper = StoredFiles.copy("workshop", folder).resolve("lib/Maelstrom.java");
        Files.writeString(helper, Files.readString(helper).replace("fails(", "other("));

        Shell.Result result = MaelstromCommand.run(folder, "challenge", "3c", "flooding.java");

        assertEquals(254, result.status(), result::toString);
        assertEquals(1, result.err().lines().count(), result::toString);
        assertTrue(result.err().startsWith("lib/Maelstrom.java is from an earlier version. Replace"), result::toString);
    }

    private static void assertHasStep(String out, String text, String place) {
        assertTrue(out.lines().anyMatch(step -> step.contains(text) && step.endsWith(place)), out);
    }
}
