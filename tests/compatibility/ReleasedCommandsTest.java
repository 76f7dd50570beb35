import static org.junit.jupiter.api.Assertions.assertTrue;

import module java.base;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.JsonNode;

/** The commands of the table give programs what each recorded release gave them, except for listed corrections. */
@Tag("slow")
class ReleasedCommandsTest {

    private static CommandSandbox sandbox;

    /** The bench trusts the libraries on its own class path, and that of the tests has Guava. */
    private static CommandSandbox outsideThisJvm;

    private static List<ReleaseRecord> releases;

    @BeforeAll
    static void prepare(@TempDir Path folder, @TempDir Path other) throws IOException {
        sandbox = new CommandSandbox(folder, Shell.home(), MaelstromCommand::run);
        outsideThisJvm =
                new CommandSandbox(
                        other,
                        Shell.home(),
                        (shell, arguments) ->
                                shell.run(
                                        "",
                                        Stream.concat(
                                                        Stream.of(Shell.home().resolve("lib/bin/maelstrom")),
                                                        Stream.of(arguments))
                                                .toArray()));
        releases = ReleaseRecord.all();
    }

    static Stream<TableRow> portableCommands() throws IOException {
        return TableRow.allCommands().stream().filter(command -> !command.needsPreloadedLibrary());
    }

    static Stream<TableRow> preloadedCommands() throws IOException {
        return TableRow.allCommands().stream().filter(TableRow::needsPreloadedLibrary);
    }

    @ParameterizedTest
    @MethodSource("portableCommands")
    void aCommandGivesWhatItGave(TableRow command) throws IOException {
        compareWithReleases(command, sandbox.observe(command));
    }

    @EnabledOnOs(OS.LINUX)
    @ParameterizedTest
    @MethodSource("preloadedCommands")
    void otherJavaProgramsRunAsTheyRan(TableRow command) throws IOException {
        Shell.assumeThereIs("cc");
        compareWithReleases(command, (command.hasAny("guava.java") ? outsideThisJvm : sandbox).observe(command));
    }

    private static void compareWithReleases(TableRow command, JsonNode now) throws IOException {
        List<String> complaints = new ArrayList<>();
        for (ReleaseRecord release : releases) {
            complaints.addAll(release.complaints(command, now, Correction.all()));
        }
        assertTrue(complaints.isEmpty(), () -> command + "\n" + String.join("\n", complaints));
    }
}
