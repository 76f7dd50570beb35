import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import module java.base;
import bench.report.StoredRun;
import bench.report.html.RunIdentity;
import bench.run.storage.OwnedRun;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The runs that one test has stored know of each other, and so do their reports. */
class RunIdentityTest {

    @TempDir private Path folder;

    private static JsonNode identityOf(StoredRun run) throws IOException {
        String page = Files.readString(run.folder().resolve("report.html"));
        int from = page.indexOf("id=\"identity\">") + "id=\"identity\">".length();
        return JsonMapper.shared().readTree(page.substring(from, page.indexOf("</script>", from)));
    }

    /** Returns the level in a run's report, and the kind and verdict of each run that the report knows. */
    private static String describe(StoredRun run) throws IOException {
        JsonNode identity = identityOf(run);
        Stream<String> runs =
                identity.required("runs")
                        .valueStream()
                        .map(each -> each.required("kind").asString() + " " + each.required("verdict").asString());
        return identity.required("level").asString("none") + ": " + runs.collect(Collectors.joining(", "));
    }

    /** Runs a command that fails a node, and returns all stored runs, oldest first. */
    private List<StoredRun> runsAfter(String command) {
        Stream<String> words = Stream.of(command.split(" "));
        String[] arguments =
                words.map(word -> word.contains("/") ? Shell.home().resolve(word).toString() : word)
                        .toArray(String[]::new);
        Shell.Result result = MaelstromCommand.run(folder, arguments);
        assertEquals(1, result.status(), result::toString);
        return StoredRun.allIn(folder.resolve("store")).reversed();
    }

    @Test
    @Tag("slow")
    void aFailureOfTheSearchBelongsToAValidOfficialRunButIsNotShrunkFromIt() throws IOException {
        // The node gives up after 25 seconds, and no partition of the official run lasts that long.
        String retry = Files.readString(Shell.home().resolve("lib/examples/retry.java"));
        String impatient =
                retry.replace("while (true)", "for (int i = 0; i < 50; i++)")
                        .replace("../Maelstrom.java", Shell.home().resolve("lib/Maelstrom.java").toString());
        Files.writeString(folder.resolve("node.java"), impatient);

        List<StoredRun> runs = runsAfter("challenge 3c node.java --search-seed 1");
        assertEquals(2, runs.size());
        for (StoredRun run : runs) {
            assertEquals("3c: official valid, shrunk invalid", describe(run));
            assertEquals("invalid", identityOf(run).at("/runs/0/testVerdict").asString());
            assertTrue(identityOf(run).at("/runs/1/wholeRun").isNull());
            assertTrue(OwnedRun.ifOwned(run.folder()).isPresent(), "clean may still delete it");
        }
    }

    @Test
    @Tag("slow")
    void aFailingQuietRunFailsItsTestAndIsNoOfficialRun() throws IOException {
        StoredRun quiet = runsAfter("challenge 3b tests/broken/broadcast_before_its_topology.java --seed 1").getFirst();
        assertTrue(describe(quiet).startsWith("3b: quiet invalid"), describe(quiet));
        assertEquals("invalid", identityOf(quiet).at("/runs/0/testVerdict").asString());
    }

    @Test
    @Tag("slow")
    void whyAddsItsShrunkRunToTheTestThatItExplains() throws IOException {
        String test = "test --bin lib/examples/flooding.java --node-count 5 --time-limit 20 --nemesis partition";
        StoredRun whole = runsAfter(test + " --seed 4").getFirst();
        assertEquals("none: official invalid", describe(whole));

        StoredRun shrunk = runsAfter("why").getLast();
        assertEquals("none: official invalid, shrunk invalid", describe(whole));
        assertEquals(whole.place(), identityOf(shrunk).at("/runs/1/wholeRun").asString());

        StoredRun again = runsAfter(test + " --seed 4").getLast();
        assertEquals("none: official invalid", describe(again));
    }

    @Test
    void theNameOfAScriptStaysTextWhenAHeadingIsUpdated() throws IOException {
        String script = "<script>$1{{head}}<!--.java";
        StoredRun run = ReportSample.released(folder);
        Path test = run.folder().resolve("test.edn");
        Files.writeString(test, Files.readString(test).replace("forgetful.java", script));
        String before = Files.readString(run.report(Contexts.installation()));
        assertFalse(before.contains(script));

        RunIdentity.updateAll(run);
        assertEquals(script, identityOf(run).at("/runs/0/script").asString());
        assertEquals(before, Files.readString(run.folder().resolve("report.html")));
    }
}
