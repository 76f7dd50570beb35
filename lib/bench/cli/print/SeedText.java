package bench.cli.print;

import module java.base;
import bench.run.TestOption;
import bench.run.TestOptions;

/** Names a simulated run by its seed. The same seed gives another run with another {@code --sim-version}. */
final class SeedText {

    private SeedText() {
    }

    /** What to add to the command of a test to get this run. */
    static List<String> arguments(TestOptions run) {
        String seed = Long.toString(run.seed());
        return run.has(TestOption.SIM_VERSION)
                ? List.of("--sim-version", Integer.toString(run.get(TestOption.SIM_VERSION)), "--seed", seed)
                : List.of("--seed", seed);
    }

    /** What follows the word "seed" in a sentence. */
    static String describe(TestOptions run) {
        return run.seed() + (run.has(TestOption.SIM_VERSION)
                ? " with --sim-version " + run.get(TestOption.SIM_VERSION) : "");
    }
}
