import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import module java.base;
import bench.base.Context;
import bench.base.term.TerminalStream;
import bench.base.term.Tty;
import bench.cli.test.TestCommand;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;
import picocli.CommandLine.Model.OptionSpec;

/** The help of test, challenge and why begins with what a learner needs, loses no option, and fits the window. */
class OptionListingTest {

    private static final Pattern OPTION = Pattern.compile("(?m)^(?: {6}|  -\\w, )(--[\\w-]+)");

    @TempDir private Path folder;

    private String help(String command, int columns) {
        return help(command, "--help", columns);
    }

    private String help(String command, String option, int columns) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        Context context =
                Contexts.of(Shell.in(folder), out, out, 1, Context.NodeLimits.DEFAULT)
                        .withStdoutAndStderr(
                                TerminalStream.of(out, false, Map.of()).withWindowSize(new Tty.Size(24, columns)));
        assertEquals(0, Bench.run(context, null, command, option), out::toString);
        return out.toString(StandardCharsets.UTF_8);
    }

    private static List<String> options(String text) {
        return OPTION.matcher(text).results().map(option -> option.group(1)).sorted().toList();
    }

    @ParameterizedTest
    @CsvSource({"test,--bin", "challenge,--watch"})
    void tenOptionsComeFirst(String command, String needed) {
        String[] sections = help(command, 80).split("\\R{2}");
        assertTrue(sections[0].lines().count() <= 10, sections[0]);
        assertEquals(10, options(sections[1]).size(), sections[1]);
        assertTrue(options(sections[1]).containsAll(List.of(needed, "--seed", "--log-stderr")), sections[1]);
    }

    @ParameterizedTest
    @ValueSource(strings = {"test", "challenge", "why"})
    void theBriefHelpHasTheMainOptionsOnOneScreen(String command) {
        String brief = help(command, "-h", 80);
        assertTrue(brief.lines().count() <= 24, brief);
        assertEquals(options(help(command, 80).split("\\R{2}")[1]), options(brief));
        assertTrue(brief.replaceAll("\\s+", " ").contains("maelstrom " + command + " --help"), brief);
    }

    @Test
    void eachOptionIsEitherInTheHelpOfTestOrOnThePageOfRepeatCommands() {
        List<OptionSpec> all =
                new CommandLine(new TestCommand()).getCommandSpec().mixinStandardHelpOptions(true).options();
        assertEquals(
                all.stream().filter(option -> !option.hidden()).map(OptionSpec::longestName).sorted().toList(),
                options(help("test", 80) + help("help", "repeat", 80)));
    }

    @ParameterizedTest
    @CsvSource({"test,--stress", "challenge,--node-count", "challenge,--aim", "why,--other-runs", "why,--watch"})
    void aCommandLeavesOutWhatDoesNotServeIt(String command, String option) {
        assertFalse(options(help(command, 80)).contains(option));
    }

    @ParameterizedTest
    @ValueSource(strings = {"test", "challenge", "why", "soak"})
    void completionOffersWhatTheHelpLists(String command) {
        Pattern completed = Pattern.compile("_from " + command + "'(?: -s \\w)? -l (\\S+)");
        String script = help("completion", "fish", 80);
        assertEquals(
                options(help(command, 80)),
                completed.matcher(script).results().map(option -> "--" + option.group(1)).sorted().toList());
    }

    @ParameterizedTest
    @CsvSource({"test,60", "test,80", "challenge,60", "challenge,80", "why,60"})
    void itFitsTheWindow(String command, int columns) {
        assertEquals(List.of(), help(command, columns).lines().filter(line -> line.length() > columns).toList());
    }
}
