package bench.run;

import module java.base;
import bench.base.shell.Arguments;

/**
 * The number of the simulator, which labels the seeds in printed commands and stored files, as the 8 in {@code 17v8}.
 *
 * <p>A seed repeats its run only on the simulator that it came from. There is only one simulator, so a label never
 * selects a behaviour. It lets the bench tell the user when a seed may now give another run.
 */
public final class SimVersion {

    /** Rises once between two releases, if a run that {@code RecordedRunsTest} has recorded changes. */
    public static final int CURRENT = 8;

    /** Simulator 1 stored no number. All later ones always store theirs. */
    public static final int OF_UNLABELLED_FILES = 1;

    private SimVersion() {}

    /** Returns the number of the simulator that has stored these options. */
    public static int ofStored(TestOptions stored) {
        return Objects.requireNonNullElse(stored.get(TestOption.SIM_VERSION), OF_UNLABELLED_FILES);
    }

    /** Returns the number of the simulator that has stored this command. */
    public static int ofStored(List<String> command) {
        String flag = TestOption.SIM_VERSION.flag;
        Optional<String> label = new Arguments(command).value(flag);
        return label.isEmpty() ? OF_UNLABELLED_FILES : ofStored(TestOptions.parse(Map.of(flag, List.of(label.get()))));
    }

    /** Returns a command that is to be stored, with this simulator's number in place of any other. */
    public static Arguments labelled(Arguments command) {
        String flag = TestOption.SIM_VERSION.flag;
        return command.without(flag).with(List.of(flag, Integer.toString(CURRENT)));
    }

    /** Returns the note for a seed with this label, or empty if the seed came from this simulator. */
    public static Optional<String> noteOn(int label) {
        if (label == CURRENT) {
            return Optional.empty();
        }
        return Optional.of(
                "Note: the seed is from simulator %d, and this is simulator %d, so the run may differ."
                        .formatted(label, CURRENT));
    }
}
