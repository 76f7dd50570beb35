package bench.testkit;

import module java.base;
import bench.base.shell.Arguments;
import bench.program.ShellWords;
import bench.run.TestOptions;
import bench.scenario.CommandReader;
import bench.verify.TestSpec;
import bench.verify.WorkloadLoader;

/**
 * JUnit assertions that run the same test as {@code maelstrom test}, in the simulator. For example,
 * {@code Tests.assertPasses("-w BankWorkload.java --node-count 3 --nemesis partition", "bank.java")}.
 */
public final class Tests {

    private Tests() {}

    /**
     * Asserts that a program passes the official run and the randomized runs, and keeps these invariants in each.
     *
     * @param options the options that define the test, as on a command line. Their {@code --seed}, by default 1,
     *     decides the randomized runs, too
     */
    public static void assertPasses(String options, String program, Invariant... invariants) {
        List<String> arguments = ShellWords.split(options);
        TestAssertion.SpecFactory factory =
                builder -> {
                    TestOptions given = CommandReader.parseUnchecked(arguments);
                    TestOptions test = WorkloadLoader.withBuild(given, builder).validated();
                    test.requireKillsForPowerLoss();
                    return TestSpec.of(program, test).withArgs(new Arguments(arguments).args());
                };
        TestAssertion.assertPasses(factory, List.of(invariants), "%s does not pass %s.".formatted(program, options));
    }
}
