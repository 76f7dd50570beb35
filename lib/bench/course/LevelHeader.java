package bench.course;

import module java.base;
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

    /** Creates a header that does not come from a file. */
    public LevelHeader(boolean checksRaft, boolean losesPower, List<String> args) {
        this(checksRaft, losesPower, args, Optional.empty());
    }

    /** Returns the header that would request the settings of an existing test. */
    public static LevelHeader of(TestOptions options, List<String> args) {
        return new LevelHeader(options.checksRaft(), options.has(TestOption.POWER_LOSS), args);
    }

    /** Reads and combines a program's comments for one level. Returns {@link #NONE} if the path is not a file. */
    public static LevelHeader read(String level, Path program) throws IOException {
        if (!Files.isRegularFile(program)) {
            return NONE;
        }

        return LevelHeaderReader.read(level, program);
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
