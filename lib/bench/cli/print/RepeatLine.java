package bench.cli.print;

import bench.run.TestOptions;
import bench.verify.TestSpec;

/** Builds the line of output that tells the user how to repeat one run with {@code maelstrom test}. */
final class RepeatLine {

    private RepeatLine() {}

    /**
     * Returns the command with its label, as in {@code Repeat      maelstrom test -w echo ... --bin echo.java}.
     *
     * @param spec    the test to which the run belongs. It has the program, and the arguments of the nodes
     * @param options those of the run, which may differ from those of the test
     */
    static String of(TestSpec spec, TestOptions options) {
        return "Repeat      " + spec.commandFor(options);
    }
}
