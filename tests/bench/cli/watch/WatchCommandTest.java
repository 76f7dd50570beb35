import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import module java.base;
import bench.course.Lesson;
import bench.report.StoredRun;
import bench.run.storage.Store;
import bench.scenario.SeedText;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code maelstrom watch} as a participant sees it in a real terminal. */
@Order(1)
@Tag("real")
class WatchCommandTest {

    @TempDir private Path folder;

    @Tag("slow")
    @Test
    void aParticipantPassesALevelAndResumesAfterMishaps() throws IOException {
        MaelstromCommand.install(folder.resolve("maelstrom"));
        MaelstromCommand.run(folder, "new", "echo.java");
        Path file = folder.resolve("echo.java");
        String correct = Files.readString(Shell.home().resolve("echo.java"));
        Path foreignRun = Store.create(folder, "echo").folder();
        try (Terminal terminal = Terminal.open(folder)) {
            terminal.type("sh -c 'trap : INT; ./maelstrom watch; echo ended with $?'");
            terminal.await("not started");
            terminal.press("s");
            terminal.await("Pass level 1 first");
            terminal.press("h");
            terminal.await("Hint 1 of");

            Files.writeString(
                    file,
                    correct.replace(
                            "new EchoOk(request.echo())", "{ while (true) { Arrays.sort(new int[100_000]); } }"));
            terminal.await("one request at a time");
            Files.writeString(
                    file,
                    correct.replace(
                            "new EchoOk(request.echo())",
                            "{ IO.println(\"got \" + request.echo()); return new EchoOk(request.echo()); }"));
            terminal.await("Press n for level 2");
            terminal.press("p");
            terminal.await("got Please echo");
            Files.writeString(file, correct.substring(0, correct.indexOf("node.on")));
            terminal.await("reached end of file");
            terminal.press("h");
            terminal.await("Fix the first error");
            terminal.press("p");
            terminal.await("This run is from an earlier save");
            Files.delete(file);
            terminal.await("echo.java is missing");
            terminal.press("s");
            assertTrue(terminal.await("yours     ours").contains("new EchoOk(request.echo())"));
            terminal.press("c");
            terminal.await("not started");
            terminal.press("r");
            terminal.await("✗ echo.java fails now; an earlier save passed");
            terminal.press("n");
            terminal.await("Level 2 │ 1/14 done");
            terminal.type("l3b");
            terminal.await("Level 3b │");

            terminal.press("C-c");
            terminal.await("ended with 130");
            assertFalse(terminal.isTaken());
            terminal.type("clear; stty -a; echo modes $?");
            String modes = terminal.await("modes 0");
            assertFalse(modes.contains("-icanon") || modes.contains("-echo "), modes);
            terminal.type("./maelstrom watch; echo ended with $?");
            terminal.await("Level 3b │");
            terminal.press("l");
            terminal.await("✓ 1 ");
            terminal.press("q");
            terminal.await("ended with 0");
        }
        assertEquals(
                List.of(foreignRun),
                StoredRun.allIn(folder.resolve("store")).stream()
                        .map(StoredRun::folder)
                        .filter(run -> !Store.isDisposable(run))
                        .toList());
    }

    @Tag("slow")
    @Test
    void aSavedFileOfAnotherLevelShowsTheWayThere() throws IOException {
        try (Terminal terminal = watch("echo.java", "./maelstrom watch")) {
            terminal.await("not started");
            saveExample("one_set");
            terminal.await("broadcast.java belongs to level 3a");
            terminal.type("l3a");
            terminal.await("Level 3a │");
        }
    }

    @Tag("slow")
    @Test
    void theLastHintOffersTheSolution() throws IOException {
        try (Terminal terminal = watch("echo.java", "./maelstrom watch")) {
            terminal.await("q quit");
            Lesson.of("1").hints().forEach(_ -> terminal.press("h"));
            assertShows(terminal, "s solution", "Press s for our solution");
            terminal.press("s");
            terminal.await("Our solution for level 1");
        }
    }

    @Tag("slow")
    @Test
    void aPassNamesTheExceptionOfItsWarning() throws IOException {
        try (Terminal terminal = watch("echo.java", "./maelstrom watch")) {
            terminal.await("q quit");
            Files.writeString(
                    folder.resolve("echo.java"),
                    Files.readString(Shell.home().resolve("echo.java"))
                            .replace("node.on(", "{ node.after(500, () -> List.of().getFirst()); node.on(")
                            .replace("echo())));", "echo())); });"));
            String pass = terminal.await("Press n for level 2");
            assertTrue(pass.contains("NoSuchElementException"), pass);
        }
    }

    @Tag("slow")
    @Test
    void aPassWithoutAnEditLeadsWithItsLessonAndLeavesNoKeyInTheShell() throws IOException {
        Lesson lesson = Lesson.of("6c");
        try (Terminal terminal = watch("txn.java", "")) {
            Files.writeString(folder.resolve("txn.java"), Files.readString(Shell.home().resolve("txn.java")));
            terminal.type("./maelstrom watch 6c");
            String pass = terminal.await("Press n for level 7a").replaceAll("\\s+", " ");
            assertTrue(pass.contains("is passed. " + lesson.remarkOnPass().orElseThrow()), pass);
            assertTrue(pass.contains(lesson.closingQuestion()), pass);

            terminal.press("q");
            String shell = terminal.await("Level 6c: ✓ txn.java passes");
            assertTrue(shell.contains("Question") && !shell.contains("Press n"), shell);
        }
    }

    @Tag("slow")
    @Test
    void aFailureInAPipeIsBriefUntilTheKeyForDetails() throws IOException {
        try (Terminal terminal = watch("broadcast.java", "./maelstrom watch 3c 2>&1 | cat")) {
            terminal.resize(120, 200);
            terminal.await("q quit");
            saveExample("flooding");
            String screen = terminal.await("node.send(peer, new News(request.message())));");
            int shrinking = screen.lastIndexOf("Shrinking this run");
            assertTrue(screen.substring(screen.indexOf("broadcast.java saved"), shrinking).contains("Repeat"), screen);
            String brief = screen.substring(shrinking);
            assertTrue(Stream.of("init ⇒", "Messages", "Repeat").noneMatch(brief::contains), brief);
            assertTrue(brief.contains("Next: A message was lost"), brief);
            terminal.press("r");
            assertShows(terminal, "init ⇒ ok", "server messages per operation", "Repeat");
        }
    }

    @Test
    void aNewcomerIsToldHowToBegin() {
        for (Shell.Result result :
                List.of(
                        MaelstromCommand.run(folder),
                        MaelstromCommand.run(folder, "watch"),
                        MaelstromCommand.run(Shell.home(), "watch"))) {
            assertEquals(254, result.status());
            assertTrue(result.err().contains("maelstrom init my-glomers"), result.err());
        }
    }

    private Terminal watch(String script, String command) throws IOException {
        Shell.assumeThereIs("bash");
        MaelstromCommand.install(folder.resolve("maelstrom"));
        MaelstromCommand.run(folder, "new", script);
        Terminal terminal = Terminal.open(folder, 80, 24);
        terminal.type("bash --norc");
        terminal.type(command);
        return terminal;
    }

    private void saveExample(String name) throws IOException {
        Files.writeString(folder.resolve("broadcast.java"), example(name));
    }

    /**
     * Saves a node that misses both limits on latency with any seed: its values wait for anti-entropy, every 4 s.
     * Unlike the limit on messages, these do not stop the run.
     */
    private void saveSlowHub() throws IOException {
        Files.writeString(folder.resolve("broadcast.java"), example("hub").replace(": 240;", ": 12_000;"));
    }

    private static String example(String name) throws IOException {
        Path file = Shell.home().resolve("lib/examples/" + name + ".java");
        return Files.readString(file).replace("../Maelstrom", "lib/Maelstrom");
    }

    private static void assertShows(Terminal terminal, String last, String... texts) {
        String screen = terminal.await(last);
        assertTrue(Stream.of(texts).allMatch(screen::contains), screen);
    }

    private static int linesBelow(Terminal terminal) {
        return Integer.parseInt(terminal.await("more lines").replaceFirst("(?s).*↓ (\\d+) more.*", "$1"));
    }

    @Tag("slow")
    @Test
    void aFailureScrollsIsRedrawnAndStaysAfterCtrlC() throws IOException {
        try (Terminal terminal = watch("broadcast.java", "./maelstrom watch 3c")) {
            assertShows(terminal, "not started", "Level 3c, Broadcast", "In Java:");
            saveExample("flooding");
            terminal.await("is lost");
            List<String> rows = terminal.await("fails\n").lines().toList();
            assertTrue(rows.get(1).matches("✗ The value.* [A-Z] \\(n\\d's client.*"), rows::toString);

            String brief = String.join("\n", rows);
            assertTrue(Stream.of("init ⇒", "topology {", "Messages", "Repeat").noneMatch(brief::contains), brief);
            assertTrue(brief.contains("Next: A message was lost"), brief);

            terminal.press("w");
            terminal.await("init ⇒ ok");
            int below = linesBelow(terminal);
            terminal.press("Down");
            assertFalse(terminal.await("↑ 1  ↓ " + (below - 1) + " more").contains("✗ The value"));
            terminal.press("Up");
            terminal.await("✗ The value");
            for (String key : List.of("Space", "PageDown")) {
                Stream.of(key, key).forEach(terminal::press);
                assertShows(terminal, "↑ " + below + " more lines", "Level 3c │", "Repeat");
                Stream.of("PageUp", "PageUp").forEach(terminal::press);
                terminal.await("↓ " + below + " more");
            }

            terminal.resize(120, 70);
            assertShows(terminal, "? keys\n", "dropped", "node.send(peer, new News(request.message())));", "Repeat");
            terminal.press("C-c");
            assertShows(terminal, "Level 3c: ✗ broadcast.java fails", "./maelstrom watch 3c", "is lost");
            assertFalse(terminal.isTaken());
        }
    }

    @Tag("slow")
    @Test
    void aLongFailureOpensWithItsHeadlineAndFailingStepAndWShowsTheListing() throws IOException {
        String manyChanges = "counts.put(counts.size(), 1);\n".repeat(110);
        String wrong =
                Files.readString(Shell.home().resolve("echo.java"))
                        .replace("void main()", "final Map<Integer, Integer> counts = new TreeMap<>();\nvoid main()")
                        .replace(
                                "new EchoOk(request.echo())",
                                "{\n" + manyChanges + "return new EchoOk(counts.size() < 200 ? request.echo() : 0); }");
        try (Terminal terminal = watch("echo.java", "./maelstrom watch 1")) {
            terminal.await("not started");
            Files.writeString(folder.resolve("echo.java"), wrong);
            List<String> rows = terminal.await("⇒ ok 0").lines().toList();
            assertTrue(rows.get(1).matches("✗ .*got 0 back.*"), rows::toString);
            assertTrue(rows.stream().anyMatch(row -> row.matches("✗ +\\d+ .* echo .*")), rows::toString);
            int below = linesBelow(terminal);
            terminal.press("End");
            terminal.await("Press w for all steps");
            terminal.press("w");
            terminal.await("init ⇒ ok");
            assertTrue(linesBelow(terminal) > below + 100);
            terminal.press("End");
            assertShows(terminal, "Repeat", "trace.txt");
        }
    }

    @Tag("slow")
    @Test
    void aLimitShowsDuringTheSearchAndASaveEndsThat() throws IOException {
        String withWholeSearch = "MAELSTROM_OTHER_RUNS= ./maelstrom watch 3e";
        try (Terminal terminal = watch("broadcast.java", withWholeSearch)) {
            terminal.await("not started");
            saveSlowHub();
            assertShows(terminal, "a limit is exceeded; searching", "the limit is 1000 ms");
            saveExample("hub");
            terminal.await("the official test passes; searching");
            String pass = terminal.await("(ours: ");
            assertTrue(pass.contains("bytes per operation") && pass.contains("Question    "), pass);
            assertFalse(pass.contains("Unchecked") || pass.contains("more line"), pass);
            terminal.press("r");
            String details = terminal.await("Engine: sim");
            assertFalse(details.contains("[K"), details);
            assertTrue(details.contains("--seed " + SeedText.of(1)), "the variable CI fixes the seed: " + details);
            terminal.press("s");
            assertShows(terminal, "largest latency (ms)", "Our solution for level 3e");
            terminal.press("d");
            terminal.await("+++ lib/examples/hub.java");
            saveSlowHub();
            terminal.await("a limit is exceeded");
            terminal.press("C-c");
            assertFalse(terminal.await("./maelstrom watch 3e").contains("passes"));
        }
    }

    @Tag("slow")
    @Test
    void aRunThatIsStoppedAtItsLimitShowsItsProfileAndADirection() throws IOException {
        try (Terminal terminal = watch("broadcast.java", "./maelstrom watch 3e")) {
            terminal.await("not started");
            saveExample("retry");
            assertShows(terminal, "Next: Count the messages", "The run was stopped", "bytes/op", "q quit");
        }
    }

    @Tag("slow")
    @Test
    void ctrlZGivesTheTerminalBackUntilTheJobGoesOn() throws IOException {
        try (Terminal terminal = watch("echo.java", "./maelstrom watch")) {
            terminal.await("q quit");
            terminal.press("C-z");
            terminal.await("Stopped");
            assertFalse(terminal.isTaken());
            terminal.type("fg");
            terminal.await("q quit");
            terminal.press("h");
            assertFalse(terminal.await("Hint 1 of").contains("Stopped"));
        }
    }

    @Tag("slow")
    @Test
    void keysNeedNoEnterAfterAStopFromOutside() throws IOException {
        try (Terminal terminal = watch("echo.java", "./maelstrom watch")) {
            terminal.await("not started");
            terminal.signal("TSTP");
            terminal.await("Stopped");
            assertFalse(terminal.isTaken());
            terminal.type("fg");
            terminal.await("q quit");
            terminal.press("h");
            terminal.await("Hint 1 of");

            terminal.signal("STOP");
            terminal.await("Stopped");
            terminal.type("fg");
            terminal.await("Level 1 │");
            terminal.press("h");
            terminal.await("Hint 2 of");
        }
    }

    @Tag("slow")
    @Test
    void aProgramsTextCannotMoveTheCursor() throws IOException {
        try (Terminal terminal = watch("echo.java", "./maelstrom watch")) {
            terminal.await("not started");
            Path file = folder.resolve("echo.java");
            String starter = Files.readString(file);
            for (String statement : List.of("throw new Error(\"%sthrown\");", "no such code // %scompiled")) {
                Files.writeString(file, starter.replace("throw todo();", statement.formatted("\033[?1049l\033[H")));
                assertShows(terminal, "[H" + (statement.startsWith("no") ? "compiled" : "thrown"), "Level 1 │");
                assertTrue(terminal.isTaken());
            }
        }
    }

    @Tag("slow")
    @ParameterizedTest
    @ValueSource(
            strings = {"TERM=dumb ./maelstrom watch", "./maelstrom watch 2>&1 | cat", "./maelstrom watch --log-stderr"})
    void otherwiseOutputIsAppendedAndAFailingSaveDoesNotSayPassed(String command) throws IOException {
        MaelstromCommand.run(folder, "challenge", "1", Shell.home().resolve("echo.java").toString(), "--seed", "1");
        try (Terminal terminal = watch("echo.java", command)) {
            assertShows(terminal, "q quit", "Level 1 is not started");
            Path file = folder.resolve("echo.java");
            Files.writeString(file, Files.readString(file).replace("throw todo();", "return new EchoOk(null);"));
            assertShows(terminal, "This save fails; an earlier one passed.", "does not pass level 1 yet");
            assertFalse(terminal.isTaken());
            terminal.press("l");
            terminal.await("~ 1   Echo (passed without a search)");
        }
    }
}
