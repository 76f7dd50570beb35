import static org.junit.jupiter.api.Assertions.assertEquals;

import module java.base;
import bench.check.Status;
import bench.course.Catalogue;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A slice of a soak: the scripts pass every challenge, and each in one of its variants. */
class SweepTest extends ScriptPromise {

    SweepTest() {
        super("echo", "unique_ids", "broadcast", "counter", "kafka", "txn");
    }

    /** The first challenge in its first variant, the second in its second one, and so on; 5b and 5c are one command. */
    static Set<Command> commands() throws IOException {
        Set<Command> commands = new LinkedHashSet<>();
        int place = 0;
        for (Catalogue.Challenge challenge : Catalogue.challenges()) {
            List<Command> variants = Command.variants(challenge);
            commands.add(variants.getFirst());
            commands.add(variants.get(1 + place++ % (variants.size() - 1)));
        }
        return commands;
    }

    @ParameterizedTest
    @MethodSource("commands")
    void isValid(Command command) {
        Scripts.Run run = command.run(scripts, 1);
        assertEquals(Status.VALID, run.ending(), () -> run.complaints().toString());
    }
}
