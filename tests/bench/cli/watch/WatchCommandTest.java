import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import module java.base;
import bench.report.StoredRun;
import bench.run.storage.Store;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code maelstrom watch} as a participant sees it in a real terminal. */
class WatchCommandTest {

    @TempDir
    private Path folder;

    @Test
    void aParticipantPassesALevelAndResumesAfterMishaps() throws IOException {
        MaelstromCommand.install(folder.resolve("maelstrom"));
        MaelstromCommand.run(folder, "new", "echo.java");
        Path file = folder.resolve("echo.java");
        String correct = Files.readString(Shell.home().resolve("echo.java"));
        Path foreignRun = Store.create(folder, "echo").folder();
        try (Terminal terminal = Terminal.open(folder)) {
            terminal.type("sh -c 'trap : INT; ./maelstrom watch; echo ended with $?'");
            terminal.await("echo.java does not pass level 1 yet");
            terminal.press("s");
            terminal.await("Pass level 1 first");
            terminal.press("h");
            terminal.await("Hint 1 of");

            Files.writeString(file, correct.replace("new EchoOk(request.echo())", "{ while (true) { } }"));
            terminal.await("Engine: sim");
            Files.writeString(file, correct.replace("new EchoOk(request.echo())",
                    "{ IO.println(\"got \" + request.echo()); return new EchoOk(request.echo()); }"));
            terminal.await("Press n for level 2");
            terminal.press("p");
            terminal.await("got Please echo");
            Files.writeString(file, correct.substring(0, correct.indexOf("node.on")));
            terminal.await("reached end of file");
            terminal.press("h");
            terminal.await("Fix the first error above");
            terminal.press("p");
            terminal.await("This run is of an earlier version");
            Files.delete(file);
            terminal.await("echo.java is missing");
            terminal.press("s");
            assertTrue(terminal.await("yours     ours").contains("new EchoOk(request.echo())"));
            terminal.press("c");
            terminal.await("echo.java was created");
            terminal.press("n");
            terminal.await("Level 2, watching unique_ids.java");
            terminal.type("l3b");
            assertTrue(terminal.await("Level 3b, watching broadcast.java").contains("✓ 1 "));

            terminal.press("C-c");
            terminal.await("ended with 130");
            terminal.type("clear; stty -a; echo modes $?");
            String modes = terminal.await("modes 0");
            assertFalse(modes.contains("-icanon") || modes.contains("-echo "), modes);
            terminal.type("./maelstrom watch; echo ended with $?");
            terminal.await("Level 3b, watching broadcast.java");
            terminal.press("l");
            terminal.await("✓ 1 ");
            terminal.press("q");
            terminal.await("ended with 0");
        }
        assertEquals(List.of(foreignRun), StoredRun.allIn(folder.resolve("store")).stream().map(StoredRun::folder)
                .filter(run -> !Store.isDisposable(run)).toList());
    }

    @Test
    void aNewcomerIsToldHowToBegin() {
        for (Shell.Result result : List.of(MaelstromCommand.run(folder), MaelstromCommand.run(folder, "watch"),
                MaelstromCommand.run(Shell.home(), "watch"))) {
            assertEquals(254, result.status());
            assertTrue(result.err().contains("maelstrom init my-glomers"), result.err());
        }
    }
}
