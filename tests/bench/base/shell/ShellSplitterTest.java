import static org.junit.jupiter.api.Assertions.assertEquals;

import module java.base;
import bench.base.os.UserShell;
import bench.base.shell.Arguments;
import bench.base.shell.ShellSplitter;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.Test;

/** Commands are split in the same way, wherever they are written. */
class ShellSplitterTest {

    @Test
    void splittingReversesQuoting() {
        Random random = new Random(1);
        String alphabet = "a '\"\\$#~|\né";
        for (int i = 0; i < 500; i++) {
            List<String> arguments =
                    Stream.generate(() ->
                                    random.ints(random.nextInt(6), 0, alphabet.length())
                                            .mapToObj(at -> alphabet.substring(at, at + 1))
                                            .collect(Collectors.joining()))
                            .limit(3)
                            .toList();
            assertEquals(arguments, ShellSplitter.split(UserShell.POSIX.join(arguments), Assertions::fail));
        }
    }

    @Test
    void unsupportedSyntaxIsReportedAndKept() {
        List<String> reported = new ArrayList<>();
        assertEquals(List.of("$A", "|", "it's"), ShellSplitter.split("\"$A\" | it's", reported::add));
        assertEquals(List.of("$", "|", "'"), reported);
    }

    @Test
    void aPastedCommandMayHaveEscapesAndVariables() {
        assertEquals(
                List.of("test", "--bin", "$HOME/my node"),
                Arguments.pasted("$ ./maelstrom test --bin $HOME/my\\ node \\"));
    }
}
