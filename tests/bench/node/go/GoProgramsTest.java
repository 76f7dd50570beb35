import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import module java.base;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Programs in Go live in virtual time without a C compiler, on Linux and on macOS. */
@Tag("slow")
@Tag("go")
@Tag("real")
class GoProgramsTest {

    private static final List<String> ECHO =
            List.of("-w", "echo", "--node-count", "1", "--time-limit", "10", "--rate", "4", "--engine", "sim");

    @RegisterExtension static final Workplace WORKPLACE = new Workplace();

    private final Path folder = WORKPLACE.folder();
    private Shell shell = Shell.in(folder);

    @BeforeAll
    static void thereIsGo() {
        Shell.assumeThereIs("go");
    }

    /** Runs it with a PATH that has Go and the usual commands, but no compiler. */
    private Shell.Result valid(String bin, List<String> options, String... more) throws IOException {
        Path tools = Files.createDirectories(folder.resolve("tools"));
        for (String tool : List.of("go", "sh")) {
            Path link = tools.resolve(tool);
            if (Files.notExists(link)) {
                Files.createSymbolicLink(
                        link,
                        Path.of(Shell.in(folder).run("", "sh", "-c", "command -v " + tool).out().strip()).toRealPath());
            }
        }
        List<String> words = new ArrayList<>(List.of("test", "--bin", bin));
        words.addAll(options);
        words.addAll(List.of(more));
        Shell.Result result = MaelstromCommand.run(shell.with("PATH", tools), words.toArray(String[]::new));
        assertEquals(0, result.status(), () -> result.out() + result.err());
        return result;
    }

    private String journal() throws IOException {
        return Files.readString(folder.resolve("store/latest/journal.jsonl"));
    }

    /** The program itself says what is wrong: see tests/programs/time.go. */
    @Test
    void clocksTimersAndRandomNumbersAreTheSimulators() throws IOException {
        String bin = Shell.home().resolve("tests/programs/time.go").toString();
        valid(bin, ECHO, "--seed", "1");
        String journal = journal();
        assertTrue(journal.contains("\"drawn\""), "it has drawn no random numbers");
        valid(bin, ECHO, "--seed", "1");
        assertTrue(journal.equals(journal()), "the same seed gives another run"); // too long to be printed
        valid(bin, ECHO, "--seed", "2");
        assertFalse(journal.equals(journal()), "another seed gives the same run");
    }

    @Test
    void aChildProcessGetsItsInputFromAnotherGoroutine() throws IOException {
        Files.copy(Shell.home().resolve("tests/programs/garbage.go"), folder.resolve("main.go"));
        Files.writeString(
                folder.resolve("child.go"),
                """
                package main

                import ("os/exec"; "strings")

                func init() {
                    child := exec.Command("sh", "-c", "read line")
                    child.Stdin = strings.NewReader("hello\\n")
                    if err := child.Run(); err != nil {
                        panic(err)
                    }
                }
                """);
        valid("go run main.go child.go", ECHO, "--seed", "1");
    }

    @Test
    void aSeedRepeatsItsRunInAnyEnvironment() throws IOException {
        String bin = Shell.home().resolve("tests/programs/garbage.go").toString();
        valid(bin, ECHO, "--seed", "1");
        String journal = journal();
        assertTrue(journal.contains("collections: 3,"), "garbage is not collected");

        shell =
                shell.with("GOGC", "off")
                        .with("GOMEMLIMIT", "12MiB")
                        .with("GODEBUG", "gcstoptheworld=1")
                        .with("TZ", "Asia/Tokyo");
        for (int i = 0; i < 500; i++) {
            shell = shell.with("PADDING_" + i, "x".repeat(i));
        }
        valid(bin, ECHO, "--seed", "1");
        assertTrue(journal.equals(journal()), "another environment gives another run");
    }
}
