package bench.course;

import module java.base;
import bench.base.UsageException;
import bench.base.shell.Arguments;
import bench.base.text.Misspelling;
import bench.program.BuildException;
import bench.run.TestOption;

/**
 * Reads a {@link LevelHeader} from the comments at the top of a program, such as
 * {@code // test 7c: --invariants raft -- 1740}. The <em>content</em> of such a comment is what follows the colon.
 */
final class LevelHeaderReader {

    private static final String INVARIANTS = TestOption.INVARIANTS.toString();
    private static final String POWER_LOSS = TestOption.POWER_LOSS.toString();

    /**
     * The regex for a comment {@code // test LEVEL: CONTENT}, or the same after {@code #}. Group 1 is the content. It
     * must begin with a hyphen, which tells it from prose. Before an option, the colon may be missing.
     */
    private static final String COMMENT_FORMAT = "\\s*(?://|#)\\s*(?i:test\\s*%s)\\s*(?::|(?=--\\w))\\s*(-[-a-zA-Z].*)";

    private LevelHeaderReader() {}

    /**
     * Reads and combines the comments for one level in a source file.
     *
     * @throws BuildException if a comment has anything but the two options and the nodes' arguments
     */
    static LevelHeader read(String level, Path program) throws IOException {
        requireKnownLevels(program);
        boolean checksRaft = false;
        Optional<String> powerLossPlace = Optional.empty();
        List<String> nodeArgs = new ArrayList<>();
        for (OwnTest.Line line : OwnTest.linesInHead(program, Pattern.compile(COMMENT_FORMAT.formatted(level)))) {
            Arguments arguments = new Arguments(line.words());
            checksRaft |= asksForRaft(arguments, line.place());
            for (String option : arguments.without(INVARIANTS).options()) {
                requirePowerLoss(option, line.place());
                powerLossPlace = Optional.of(line.place());
            }
            nodeArgs.addAll(arguments.args());
        }
        return new LevelHeader(checksRaft, powerLossPlace.isPresent(), List.copyOf(nodeArgs), powerLossPlace);
    }

    /** Refuses a comment such as {@code // test 7: --power-loss}, which no level would ever read. */
    private static void requireKnownLevels(Path program) throws IOException {
        String levels = Catalogue.levels().stream().map(Catalogue.Challenge::level).collect(Collectors.joining("|"));
        String unknownLevel = "(?!(?:" + levels + ")\\b)\\d\\w?";
        List<OwnTest.Line> lines =
                OwnTest.linesInHead(program, Pattern.compile(COMMENT_FORMAT.formatted(unknownLevel)));
        if (!lines.isEmpty()) {
            String advice = "Name one level, as in: // test 7c: " + lines.getFirst().text();
            throw new BuildException(lines.getFirst().place() + ": there is no such level. " + advice);
        }
    }

    private static void requirePowerLoss(String option, String place) {
        if (option.equals(POWER_LOSS)) {
            return;
        }
        String rule =
                "a level's header may have only --invariants raft, --power-loss, and the nodes' arguments after --";
        String advice =
                Misspelling.nearest(option, List.of(INVARIANTS, POWER_LOSS))
                        .map("Did you mean %s?"::formatted)
                        .orElse("For other options, use maelstrom test");
        throw new BuildException("%s: %s is not allowed; %s. %s".formatted(place, option, rule, advice));
    }

    /**
     * Whether the arguments of a comment include {@code --invariants raft}.
     *
     * @param place the file and line of the comment
     * @throws BuildException if {@code --invariants} has any other value
     */
    private static boolean asksForRaft(Arguments arguments, String place) {
        boolean hasOption = !arguments.without(INVARIANTS).equals(arguments);
        if (!hasOption) {
            return false;
        }

        String value = arguments.value(INVARIANTS).orElse("");
        if (!value.equals(TestOption.RAFT)) {
            String allowedValues = UsageException.describeAllowedValues(value, List.of(TestOption.RAFT));
            throw new BuildException(place + ": " + Arguments.invalid(INVARIANTS, value, allowedValues));
        }
        return true;
    }
}
