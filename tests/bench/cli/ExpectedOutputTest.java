import static org.junit.jupiter.api.Assertions.assertEquals;

import module java.base;
import bench.base.io.FileTree;
import bench.base.shell.Arguments;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Each file in tests/expected shows commands, and all that they print. This writes the output anew, to be read in the
 * diff:
 *
 * <pre>REWRITE=1 lib/bin/jbang tests/AllTests.java ExpectedOutputTest</pre>
 *
 * <p>{@code EXPECTED='soak|why'} checks, or rewrites, only the files with that in their names.
 *
 * <p>The commands of a file run one after the other in one folder, which has the scripts of this repository. A command
 * that is not {@code maelstrom} is for the shell. Lines that begin with {@code >} belong to the command above them,
 * those with {@code 2>} are from stderr, and a number in brackets is an exit status other than 0. If all that a command
 * says is one line on stderr, its status stands in front of that. Fake programs belong
 * into {@code bin}, and a fake of the real Maelstrom into {@code jepsen}.
 *
 * <p>A line that begins with {@code maelstrom} runs in this JVM, together with its workers and other nested commands.
 * If it ends with {@code # with processes}, those are real processes.
 *
 * <p>Commands must work with the tools of GNU, BSD and BusyBox. One that ends with {@code # Linux only} is skipped
 * elsewhere. The line {@code $ # needs git perl} skips the rest of a file where one of those tools is missing.
 */
@Order(1)
@Execution(ExecutionMode.CONCURRENT)
@Tag("real")
class ExpectedOutputTest {

    private static final Path EXPECTED = Shell.home().resolve("tests/expected");
    private static final Pattern CHOSEN = Pattern.compile(System.getenv().getOrDefault("EXPECTED", ""));
    private static final String COMMAND = "$ ";
    private static final String NEEDS = "# needs ";
    private static final String LINUX_ONLY = " # Linux only";
    private static final String WITH_PROCESSES = " # with processes";

    /** A command's first line, its other lines, and what it is expected to print. */
    private static final Pattern COMMANDS = Pattern.compile("(?m)^\\$ (.*)((?:\n> .*)*)\n((?s:.*?))(?=^\\$ |\\z)");

    /** One that needs no process of its own, and where its output goes. */
    private static final Pattern MAELSTROM = Pattern.compile("(maelstrom [^|>;]*)( [|>].*)?");

    private Path folder;
    private Shell shell;

    /** JUnit's own temporary folder would warn of the links to the repository when it is deleted. */
    @BeforeEach
    void createFolder() throws IOException {
        folder = Files.createTempDirectory("workplace").toRealPath();
        shell =
                Shell.in(folder)
                        .with("MAELSTROM_HOME", folder.resolve("jepsen"))
                        .with("PATH", folder.resolve("bin") + ":" + Shell.path())
                        .with("BROWSER", folder.resolve("bin/browser"));
    }

    @AfterEach
    void deleteFolder() {
        FileTree.delete(folder);
    }

    static List<String> files() {
        return FileTree.children(EXPECTED)
                .map(file -> file.getFileName().toString())
                .sorted()
                .filter(name -> CHOSEN.matcher(name).find())
                .toList();
    }

    @Tag("slow")
    @ParameterizedTest(allowZeroInvocations = true)
    @MethodSource("files")
    void commandsPrintWhatIsExpected(String file) throws IOException {
        try (Stream<Path> all = Files.list(Shell.home())) {
            for (Path part : all.filter(each -> each.toString().matches(".*(\\.java|\\.md|/lib|/tests)")).toList()) {
                Files.createSymbolicLink(folder.resolve(part.getFileName()), part);
            }
        }
        MaelstromCommand.install(folder.resolve(".maelstrom")); // on the PATH, it would be taken for the real one
        String expected = Files.readString(EXPECTED.resolve(file));
        StringBuilder printed = new StringBuilder(expected.substring(0, expected.indexOf(COMMAND)));
        Matcher commands = COMMANDS.matcher(expected);
        while (commands.find()) {
            String command = commands.group(1) + commands.group(2).replace("\n> ", "\n");
            printed.append(expected, commands.start(), commands.start(3));
            if (command.startsWith(NEEDS)) {
                check(file, expected, printed + expected.substring(commands.start(3))); // what has run so far
                Stream.of(command.substring(NEEDS.length()).split(" ")).forEach(ExpectedOutputTest::assumeTool);
            } else {
                boolean isSkipped = command.endsWith(LINUX_ONLY) && !OS.LINUX.isCurrentOs();
                printed.append(isSkipped ? commands.group(3) : run(command.replace(LINUX_ONLY, "")));
            }
        }
        check(file, expected, printed.toString());
    }

    private static void assumeTool(String tool) {
        if (tool.equals("python3")) {
            Python.assumeInstalled(); // checks the version, too
        } else {
            Shell.assumeThereIs(tool);
        }
    }

    private static void check(String file, String expected, String printed) throws IOException {
        if (TestSwitch.REWRITE.isOn()) {
            Files.writeString(EXPECTED.resolve(file), printed);
        } else {
            assertEquals(expected, printed);
        }
    }

    private String run(String command) {
        Matcher ours = MAELSTROM.matcher(command.replace(WITH_PROCESSES, ""));
        Shell.Result result =
                ours.matches()
                        ? runHere(ours.group(1), command.endsWith(WITH_PROCESSES))
                        : shell.run("", "sh", "-c", "maelstrom() { ./.maelstrom \"$@\"; }\n" + command);
        String printed = result.out().replaceAll(Shell.Result.PROGRESS_LINE, ""); // a filter may count lines
        String out =
                ours.matches() && ours.group(2) != null
                        ? shell.run(printed, "sh", "-c", "cat" + ours.group(2)).out()
                        : printed;
        String err = everywhereAlike(result.err());
        String status = result.status() == 0 ? "" : "[" + result.status() + "]";
        return !status.isEmpty() && out.isEmpty() && err.lines().count() == 1
                ? status + " " + err
                : everywhereAlike(out) + err.replaceAll("(?m)^(?=.)", "2> ") + status + (status.isEmpty() ? "" : "\n");
    }

    private Shell.Result runHere(String command, boolean withProcesses) {
        String[] arguments = Arguments.pasted(command).toArray(String[]::new);
        return withProcesses
                ? MaelstromCommand.runWithProcesses(shell, arguments)
                : MaelstromCommand.run(shell, arguments);
    }

    /** Without what depends on the day and on the machine. */
    private String everywhereAlike(String output) {
        return output.replaceAll("\\d{8}T\\d{6}\\.\\d{3}", "TIME")
                .replaceAll("\\d{4}-\\d\\d-\\d\\d", "DATE")
                .replaceAll("(runs? in )[\\d.]+ s, .*", "$1…")
                .replaceAll(Shell.Result.PROGRESS_LINE, "")
                .replaceAll(MaelstromCommand.INCIDENTAL + "+", "")
                .replace(folder + "/", "")
                .replace(folder.relativize(Shell.home()).toString(), "CLONE");
    }
}
