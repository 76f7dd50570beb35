package bench.course;

import module java.base;
import bench.base.UsageException;
import bench.base.shell.Arguments;
import bench.program.BuildException;
import bench.run.TestOption;

/**
 * Reads a {@link LevelHeader} from the comments at the top of a program, such as
 * {@code // test 7c: --invariants raft -- 1740}. The <em>content</em> of such a comment is what follows the colon.
 */
final class LevelHeaderReader {

    private static final String INVARIANTS = TestOption.INVARIANTS.toString();
    private static final String POWER_LOSS = TestOption.POWER_LOSS.toString();

    /** The regex for a comment {@code // test LEVEL: CONTENT}, or the same after {@code #}. Group 1 is the content. */
    private static final String COMMENT_FORMAT = "\\s*(?://|#)\\s*(?i:test %s):\\s*(%s)";

    /** Content that has only arguments for the nodes, such as {@code -- 1740}. */
    private static final String ONLY_NODE_ARGS = "--\\s.+";

    /** Content that begins with an option, such as {@code --power-loss -- 1740}. */
    private static final String BEGINS_WITH_OPTION = "-(?!-\\s).+";

    /** Any number of words, each with the space after it, none of which is the separator {@code --}. */
    private static final String WORDS_BEFORE_SEPARATOR = "(?:(?!--\\s)\\S++\\s++)*?";

    private static final String SUPPORTED_OPTION = "(?:" + INVARIANTS + "|" + POWER_LOSS + ")";

    /** What may follow the name of an option: nothing, or "=" or a space and then anything. */
    private static final String REST_AFTER_OPTION = "(?:[=\\s].*)?";

    /**
     * Matches content that mentions one of the two supported options before any {@code --}. For example, it matches
     * {@code --rate 5 --power-loss}, but not {@code --rate 5 -- --power-loss}, where the option is meant for the nodes.
     */
    private static final Pattern MENTIONS_SUPPORTED_OPTION =
            Pattern.compile(WORDS_BEFORE_SEPARATOR + SUPPORTED_OPTION + REST_AFTER_OPTION);

    private LevelHeaderReader() {}

    /** Reads and combines the comments for one level in a source file. */
    static LevelHeader read(String level, Path program) throws IOException {
        boolean checksRaft = false;
        Optional<String> powerLossPlace = Optional.empty();
        List<String> nodeArgs = new ArrayList<>();
        for (OwnTest.Line line : OwnTest.linesInHead(program, commentPattern(level, BEGINS_WITH_OPTION))) {
            // Skip an irrelevant line before splitting it into arguments, so that bad quoting in it is not an error.
            if (!MENTIONS_SUPPORTED_OPTION.matcher(line.text()).matches()) {
                continue;
            }

            Arguments arguments = new Arguments(line.words());
            boolean asksForRaft = asksForRaft(arguments, line.place());
            boolean asksForPowerLoss = arguments.options().contains(POWER_LOSS);
            if (asksForRaft) {
                checksRaft = true;
            }
            if (asksForPowerLoss) {
                powerLossPlace = Optional.of(line.place());
            }
            if (asksForRaft || asksForPowerLoss) {
                nodeArgs.addAll(arguments.args());
            }
        }

        // A comment without options, such as "// test 3d: -- 100", can supply further arguments for the nodes.
        List<String> withoutOptions = OwnTest.argumentsInHead(program, commentPattern(level, ONLY_NODE_ARGS));
        nodeArgs.addAll(new Arguments(withoutOptions).args());
        return new LevelHeader(checksRaft, powerLossPlace.isPresent(), List.copyOf(nodeArgs), powerLossPlace);
    }

    private static Pattern commentPattern(String level, String contentRegex) {
        return Pattern.compile(COMMENT_FORMAT.formatted(level, contentRegex));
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
            return false; // the line may still mention the option, inside a quoted argument
        }

        String value = arguments.value(INVARIANTS).orElse("");
        if (!value.equals(TestOption.RAFT)) {
            String allowedValues = UsageException.describeAllowedValues(value, List.of(TestOption.RAFT));
            throw new BuildException(place + ": " + Arguments.invalid(INVARIANTS, value, allowedValues));
        }
        return true;
    }
}
