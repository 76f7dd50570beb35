package bench.course;

import module java.base;
import bench.base.UsageException;
import bench.base.shell.Arguments;
import bench.base.text.Misspelling;
import bench.program.BuildException;
import bench.run.TestOption;
import bench.run.TestOptions;
import bench.verify.TestSpec;

/**
 * The settings that a program requests for one level, in comments at the top of its source file. For example:
 *
 * <pre>
 * // test 7c: --invariants raft -- 1740
 * </pre>
 *
 * <p>Such a comment can add {@code --invariants raft} and {@code --power-loss} to the level's test, and pass arguments
 * to the nodes after {@code --}. All other options are refused, because a program must not change its level's test.
 *
 * @param checksRaft     whether the header has {@code --invariants raft}
 * @param losesPower     whether the header has {@code --power-loss}
 * @param args           the command-line arguments for the nodes
 * @param powerLossPlace the file and line that have {@code --power-loss}, for an error message. Empty if no line has
 *                       that option, or if the header was not read from a file
 */
public record LevelHeader(boolean checksRaft, boolean losesPower, List<String> args, Optional<String> powerLossPlace) {

    /** The header of a program that requests nothing. */
    public static final LevelHeader NONE = new LevelHeader(false, false, List.of());

    private static final String INVARIANTS = TestOption.INVARIANTS.toString();
    private static final String POWER_LOSS = TestOption.POWER_LOSS.toString();

    /**
     * The regex for a comment {@code // test LEVEL: OPTIONS}, or the same after {@code #}. Group 1 has the options. It
     * must begin with a hyphen, which tells it from prose. Before an option, the colon may be missing.
     */
    private static final String COMMENT_FORMAT = "\\s*(?://|#)\\s*(?i:test\\s*%s)\\s*(?::|(?=--\\w))\\s*(-[-a-zA-Z].*)";

    /** Creates a header that does not come from a file. */
    public LevelHeader(boolean checksRaft, boolean losesPower, List<String> args) {
        this(checksRaft, losesPower, args, Optional.empty());
    }

    /** Returns the header that would request the settings of an existing test. */
    public static LevelHeader of(TestOptions options, List<String> args) {
        return new LevelHeader(options.checksRaft(), options.has(TestOption.POWER_LOSS), args);
    }

    /**
     * Reads and combines a program's comments for one level. Returns {@link #NONE} if the path is not a file.
     *
     * @throws BuildException if a comment has anything but the two options and the nodes' arguments
     */
    public static LevelHeader read(String level, Path program) throws IOException {
        if (!Files.isRegularFile(program)) {
            return NONE;
        }
        requireKnownLevels(program);
        boolean checksRaft = false;
        Optional<String> powerLossPlace = Optional.empty();
        List<String> nodeArgs = new ArrayList<>();
        Pattern comment = Pattern.compile(COMMENT_FORMAT.formatted(Pattern.quote(level)));
        for (HeaderComments.Line line : HeaderComments.read(program, comment)) {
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
        List<HeaderComments.Line> lines =
                HeaderComments.read(program, Pattern.compile(COMMENT_FORMAT.formatted(unknownLevel)));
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

    /** Returns the options that this header adds to the level's command. */
    public List<String> options() {
        List<String> options = new ArrayList<>();
        if (checksRaft) {
            options.addAll(List.of(INVARIANTS, TestOption.RAFT));
        }
        if (losesPower) {
            options.add(POWER_LOSS);
        }
        return options;
    }

    /** Returns a test's options together with those of this header. */
    public TestOptions addTo(TestOptions options) {
        TestOptions withRaft = checksRaft ? options.with(TestOption.INVARIANTS, TestOption.RAFT) : options;
        return losesPower ? withRaft.with(TestOption.POWER_LOSS, true) : withRaft;
    }

    /** Returns a test with this header's options added, and with this header's arguments for the nodes. */
    public TestSpec addTo(TestSpec spec) {
        requireKillsForPowerLoss(spec.options());
        return spec.withOptions(addTo(spec.options())).withArgs(args);
    }

    /**
     * Rejects a comment that sets {@code --power-loss} for a test that never kills a node.
     *
     * @throws BuildException with the comment's file and line. It is not a {@code UsageException}, because the error is
     *     in the program and not in the command: a command that tests several levels or programs continues with the
     *     others
     */
    public void requireKillsForPowerLoss(TestOptions options) {
        if (powerLossPlace.isPresent() && !options.allowsPowerLoss()) {
            String problem = POWER_LOSS + " needs kills, and this level has none.";
            String advice = "Remove the option here, and set it for level 7d or 8";
            throw new BuildException(powerLossPlace.get() + ": " + problem + " " + advice);
        }
    }
}
