import static org.junit.jupiter.api.Assertions.assertEquals;

import module java.base;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** "Before" compares with an earlier command on the same engine. */
class RunSummaryTest {

    private static final Pattern MESSAGES =
            Pattern.compile("(\\S+) server messages per operation(?: \\(before: (\\S+)\\))?");

    @RegisterExtension static final Workplace WORKPLACE = new Workplace();

    private final Path folder = WORKPLACE.folder();

    /** @param before null if the run was compared with none */
    private record Messages(String now, String before) {}

    /** Returns the line of the last run, which alone gets a summary. */
    private Messages test(int seed, int runs) {
        Shell.Result result =
                MaelstromCommand.run(
                        folder,
                        "test",
                        "-w",
                        "broadcast",
                        "--engine",
                        "sim",
                        "--bin",
                        Shell.home().resolve("lib/examples/flooding.java").toString(),
                        "--node-count",
                        "5",
                        "--time-limit",
                        "2",
                        "--rate",
                        "10",
                        "--seed",
                        String.valueOf(seed),
                        "--test-count",
                        Integer.toString(runs));
        List<Messages> printed =
                MESSAGES.matcher(result.out())
                        .results()
                        .map(line -> new Messages(line.group(1), line.group(2)))
                        .toList();
        assertEquals(1, printed.size(), result.out() + result.err());
        return printed.getFirst();
    }

    @Test
    void aRunIsComparedWithTheEarlierCommandAndNotWithARunOfItsOwn() {
        Messages first = test(1, 2);
        assertEquals(null, first.before());
        assertEquals(first.now(), test(3, 2).before());
    }

    @Test
    void aRunOnAnotherEngineIsSkipped() throws IOException {
        String simulated = test(1, 1).now();
        test(2, 1);
        Path command = folder.resolve("store/latest/test.edn");
        Files.writeString(command, Files.readString(command).replace(":engine \"sim\"", ":engine \"live\""));
        assertEquals(simulated, test(3, 1).before());
    }
}
