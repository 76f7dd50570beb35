import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import module java.base;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** No option that names an output changes a file of the user's, or leaves an earlier result in its own. */
@Tag("slow")
class OutputFileTest {

    private static final int REFUSED = 254;

    private static final String TEST = "test -w echo --node-count 1 --time-limit 1 --seed 1 --bin ECHO";

    /** Files that a user may name by mistake. Some look a little like a result. */
    private static final List<String> OWN_TEXTS =
            List.of(
                    "class EchoTest {}\n",
                    "\nmy notes\n",
                    "{\"name\":\"glomers\",\"test\":\"maelstrom test\",\"load\":1}\n",
                    "<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n<project/>\n");

    @TempDir private Path folder;

    private static String[] arguments(String command) {
        String echo = Shell.home().resolve("echo.java").toString();
        return Stream.of(command.split(" ")).map(word -> word.equals("ECHO") ? echo : word).toArray(String[]::new);
    }

    private Shell.Result run(String command) {
        return MaelstromCommand.run(folder, arguments(command));
    }

    private void assertRefusedAndKept(String command, Path file) throws IOException {
        String before = Files.readString(file);
        Shell.Result result = run(command);
        assertEquals(REFUSED, result.status(), result::toString);
        assertEquals(1, result.err().lines().count(), result::toString);
        assertTrue(result.err().contains(file.getFileName().toString()), result::toString);
        assertEquals(before, Files.readString(file));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                TEST + " --json mine",
                TEST + " --junit mine",
                "challenge 1 ECHO --json mine",
                "challenge 1 ECHO --junit mine",
                "why -w echo --bin ECHO --json mine",
                "scorecard --junit mine",
                "soak 1 --runs 1 --out mine",
                "build ECHO -o mine"
            })
    void aUsersFileIsRefusedBeforeAnythingRuns(String command) throws IOException {
        for (String text : OWN_TEXTS) {
            assertRefusedAndKept(command, Files.writeString(folder.resolve("mine"), text));
        }
        assertFalse(Files.exists(folder.resolve("store")));
    }

    @Test
    void aLinkToAUsersFileIsRefused() throws IOException {
        Path file = Files.writeString(folder.resolve("mine"), OWN_TEXTS.getFirst());
        assertRefusedAndKept(TEST + " --json link", Files.createSymbolicLink(folder.resolve("link"), file));
    }

    @ParameterizedTest
    @ValueSource(strings = {"--json", "--junit"})
    void aScenarioCannotNameAUsersFileEither(String option) throws IOException {
        Files.writeString(folder.resolve("a.scenario"), "test -w echo " + option + " mine\n----\n1.1 s  n0 echo 1\n");
        Path file = Files.writeString(folder.resolve("mine"), OWN_TEXTS.getFirst());
        assertRefusedAndKept("test --scenario a.scenario --bin ECHO", file);
    }

    @ParameterizedTest
    @CsvSource({"--json, --junit", "--junit, --json"})
    void anEmptyFileOrAResultOfTheSameKindIsReplaced(String option, String otherOption) throws IOException {
        Path file = Files.createFile(folder.resolve("result"));
        assertEquals(REFUSED, run("test -w echo --bin missing.java " + option + " result").status());
        assertTrue(Files.readString(file).contains("missing.java"));

        for (int repetition = 0; repetition < 2; repetition++) {
            assertEquals(0, run(TEST + " " + option + " result").status());
            assertTrue(Files.readString(file).contains("echo.java"));
        }
        assertRefusedAndKept(TEST + " " + otherOption + " result", file);
    }

    private void writeEarlierPass() {
        assertEquals(0, run(TEST + " --json r.json --junit r.xml").status());
    }

    private void assertFilesHold(String verdict) throws IOException {
        String json = Files.readString(folder.resolve("r.json"));
        assertTrue(json.contains("\"verdict\" : \"" + verdict + "\""), json);
        assertEquals(!verdict.equals("valid"), Files.readString(folder.resolve("r.xml")).contains("<error "));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                TEST + " --no-such-option",
                TEST + " --seed 1vx",
                TEST + " --test-count many",
                "test -w echo --bin ECHO --seeds 1..2",
                "test -w echo",
                "test -w echo --bin missing.java",
                "challenge 3z ECHO",
                "why --rate 5",
                "soak 1",
                "scorecard --patience 0"
            })
    void aRefusalReplacesAnEarlierPass(String command) throws IOException {
        writeEarlierPass();
        assertEquals(REFUSED, run(command + " --junit=r.xml --json r.json").status());
        assertFilesHold("refused");
    }

    @Test
    void theRefusalOfOneFileLeavesNoPassInTheOther() throws IOException {
        writeEarlierPass();
        Path file = Files.writeString(folder.resolve("mine"), OWN_TEXTS.getFirst());
        assertRefusedAndKept(TEST + " --junit mine --json r.json", file);
        assertTrue(Files.readString(folder.resolve("r.json")).contains("\"refused\""));
    }

    @Test
    void theHelpLeavesAResultAlone() throws IOException {
        writeEarlierPass();
        assertEquals(0, run(TEST + " --json r.json --junit r.xml --help").status());
        assertFilesHold("valid");
    }

    @Tag("real")
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aSignalLeavesNoEarlierPass(boolean isKill) throws Exception {
        writeEarlierPass();
        String endless =
                "test -w echo --seed 1 --rate 1000 --time-limit 1000000 --bin ECHO --json r.json --junit r.xml";
        Process bench = MaelstromCommand.start(folder, arguments(endless));
        try {
            Await.until("the second test runs", () -> !bench.isAlive() || countStoredRuns() >= 2);
            if (isKill) {
                bench.destroyForcibly();
            } else {
                bench.destroy();
            }
            bench.waitFor();
        } finally {
            bench.destroyForcibly();
        }
        assertFilesHold("broken");
        assertTrue(Files.readString(folder.resolve("r.json")).contains(isKill ? "killed" : "interrupted"));
    }

    private long countStoredRuns() throws IOException {
        try (Stream<Path> runs = Files.list(folder.resolve("store/echo"))) {
            return runs.filter(run -> Character.isDigit(run.getFileName().toString().charAt(0))).count();
        }
    }

    @Test
    void twoResultsCanShareADeviceButNotAFile() {
        assertEquals(REFUSED, run(TEST + " --json result --junit ./result").status());
        assertFalse(Files.exists(folder.resolve("result")));
        assertEquals(0, run(TEST + " --json /dev/null --junit /dev/null").status());
    }

    /** The command ends with a redirection of its stdout, to a pipe or to a file that has content already. */
    @Tag("real")
    @ParameterizedTest
    @ValueSource(strings = {"| cat >>log", ">>log"})
    void stdoutGetsTheResultAndKeepsWhatItHas(String redirection) throws IOException {
        Path log = Files.writeString(folder.resolve("log"), "an earlier step\n");
        MaelstromCommand.install(folder.resolve("maelstrom"));
        String command = "./maelstrom " + TEST.replace("ECHO", "\"$0\"") + " --json /dev/stdout " + redirection;

        Shell.Result result = Shell.in(folder).run("", "sh", "-c", command, Shell.home().resolve("echo.java"));

        assertEquals(0, result.status(), result::toString);
        String text = Files.readString(log);
        assertTrue(text.startsWith("an earlier step\n") && text.contains("\"verdict\" : \"valid\""), text);
    }
}
