package bench.course;

import module java.base;
import bench.base.UsageException;
import bench.base.shell.Arguments;
import bench.program.BuildException;
import bench.run.TestOption;
import bench.run.TestOptions;
import bench.verify.TestSpec;

/**
 * What a program asks for at one level, in comments such as {@code // test 7c: --invariants raft -- 1740}. Any
 * option there but that one and {@code --power-loss} is ignored,
 * because a program must not change the test of its level.
 *
 * @param args           the arguments of the nodes
 * @param powerLossPlace the file and line that have {@code --power-loss}, if the header was read from a program
 */
public record LevelHeader(boolean checksRaft, boolean losesPower, List<String> args, Optional<String> powerLossPlace) {

    public static final LevelHeader NONE = new LevelHeader(false, false, List.of());

    private static final String OPTION = TestOption.INVARIANTS.toString();
    private static final String POWER_LOSS = TestOption.POWER_LOSS.toString();
    private static final String LINE = "\\s*(?://|#)\\s*(?i:test %s):\\s*(%s)";
    private static final String ONLY_ARGS = "--\\s.+";
    private static final String OPTIONS_FIRST = "-(?!-\\s).+";

    /** An option before any {@code --}. Other lines with options are not even split, so their quotes do not matter. */
    private static final Pattern WITH_OPTION =
            Pattern.compile("(?:(?!--\\s)\\S++\\s++)*?(?:" + OPTION + "|" + POWER_LOSS + ")(?:[=\\s].*)?");

    public LevelHeader(boolean checksRaft, boolean losesPower, List<String> args) {
        this(checksRaft, losesPower, args, Optional.empty());
    }

    /** The header that would ask for what this test has. */
    public static LevelHeader of(TestOptions test, List<String> args) {
        return new LevelHeader(test.checksRaft(), test.has(TestOption.POWER_LOSS), args);
    }

    public static LevelHeader read(String level, Path program) throws IOException {
        if (!Files.isRegularFile(program)) {
            return NONE;
        }
        boolean checksRaft = false;
        Optional<String> powerLossPlace = Optional.empty();
        List<String> args = new ArrayList<>();
        for (OwnTest.Line line : OwnTest.linesInHead(program, pattern(level, OPTIONS_FIRST))) {
            if (!WITH_OPTION.matcher(line.text()).matches()) {
                continue;
            }
            Arguments words = new Arguments(line.words());
            boolean namesPowerLoss = words.options().contains(POWER_LOSS);
            if (checksRaft(line) || namesPowerLoss) {
                checksRaft |= checksRaft(line);
                args.addAll(words.args());
            }
            if (namesPowerLoss) {
                powerLossPlace = Optional.of(line.place());
            }
        }
        args.addAll(new Arguments(OwnTest.argumentsInHead(program, pattern(level, ONLY_ARGS))).args());
        return new LevelHeader(checksRaft, powerLossPlace.isPresent(), List.copyOf(args), powerLossPlace);
    }

    private static Pattern pattern(String level, String content) {
        return Pattern.compile(LINE.formatted(level, content));
    }

    private static boolean checksRaft(OwnTest.Line line) {
        Arguments words = new Arguments(line.words());
        if (words.without(OPTION).equals(words)) {
            return false; // its name is only quoted
        }
        String value = words.value(OPTION).orElse("");
        if (!value.equals(TestOption.RAFT)) {
            throw new BuildException(
                    line.place()
                            + ": "
                            + Arguments.invalid(OPTION, value, UsageException.oneOf(value, List.of(TestOption.RAFT))));
        }
        return true;
    }

    /** The options that it adds to the level's command. */
    public List<String> options() {
        List<String> options = new ArrayList<>(checksRaft ? List.of(OPTION, TestOption.RAFT) : List.of());
        options.addAll(losesPower ? List.of(POWER_LOSS) : List.of());
        return options;
    }

    public TestOptions addTo(TestOptions test) {
        TestOptions checked = checksRaft ? test.with(TestOption.INVARIANTS, TestOption.RAFT) : test;
        return losesPower ? checked.with(TestOption.POWER_LOSS, true) : checked;
    }

    public TestSpec addTo(TestSpec spec) {
        requireKillsForPowerLoss(spec.options());
        return spec.withOptions(addTo(spec.options())).withArgs(args);
    }

    /**
     * Refuses a line that sets {@code --power-loss} for a test without kills. That is a mistake in the program, and not
     * in the command, so a command that tests several levels or programs goes on with the others.
     *
     * @throws BuildException with the file and line
     */
    public void requireKillsForPowerLoss(TestOptions test) {
        if (powerLossPlace.isPresent() && !test.allowsPowerLoss()) {
            throw new BuildException(
                    powerLossPlace.get()
                            + ": "
                            + POWER_LOSS
                            + " needs kills, and this level has "
                            + "none. Remove the option here, and set it for level 7d or 8");
        }
    }
}
