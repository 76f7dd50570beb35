import static org.junit.jupiter.api.Assertions.assertEquals;

import module java.base;
import bench.check.Status;
import bench.course.Catalogue;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;
import org.junit.jupiter.params.provider.MethodSource;

/** A slice of a soak: the scripts pass every level, and each in one of its variants. */
class SweepTest extends ScriptPromise {

    /** The levels of the short part: one for each script. */
    private static final List<String> SAMPLE = List.of("1", "2", "3c", "4", "5c", "6c");

    SweepTest() {
        super("echo", "unique_ids", "broadcast", "counter", "kafka", "txn");
    }

    /** The first challenge in its first variant, the second in its second one, and so on. */
    static Set<Command> commands() throws IOException {
        Set<Command> commands = new LinkedHashSet<>();
        int place = 0;
        for (Catalogue.Challenge challenge : Catalogue.challenges()) {
            List<Command> variants = Command.variants(challenge);
            commands.add(variants.get(1 + place++ % (variants.size() - 1)));
        }
        return commands;
    }

    static Stream<String> levels() throws IOException {
        return Catalogue.challenges().stream().map(Catalogue.Challenge::level);
    }

    @Tag("slow")
    @ParameterizedTest
    @MethodSource("levels")
    void passesItsLevel(String level, @TempDir Path folder) {
        assertPasses(level, folder, "--other-runs", "1");
    }

    @ParameterizedTest
    @FieldSource("SAMPLE")
    void passesAShortRunOfItsLevel(String level, @TempDir Path folder) {
        assertPasses(level, folder, "--once", "--time-limit", "3", "--rate", "30");
    }

    private static void assertPasses(String level, Path folder, String... options) {
        String script = Shell.home().resolve(Catalogue.require(level).script()).toString();
        Stream<String> command = Stream.of("challenge", level, script, "--engine", "sim");
        Shell.Result result = MaelstromCommand.run(folder,
                Stream.concat(command, Stream.of(options)).toArray(String[]::new));
        assertEquals(0, result.status(), result::toString);
    }

    @Tag("slow")
    @ParameterizedTest
    @MethodSource("commands")
    void isValid(Command command) {
        Scripts.Run run = command.run(scripts, 1);
        assertEquals(Status.VALID, run.ending(), () -> run.complaints().toString());
    }
}
