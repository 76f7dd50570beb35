package bench.cli.test;

import module java.base;
import bench.base.Context;
import bench.check.Status;
import bench.base.shell.Arguments;
import bench.cli.RootCommand;
import bench.cli.Subcommand;
import bench.cli.options.Validation;
import bench.cli.test.InputCompleter.Purpose;
import bench.program.ShellWords;
import bench.verify.TestResult;
import bench.verify.TestService;
import bench.verify.TestSpec;
import bench.verify.UserFacingError;

/**
 * The entry point of one {@code test}, {@code challenge} or {@code why} command. It checks and completes the options,
 * and hands them to a {@link TestDispatcher} or a {@link WhyCommand}. An error still reaches the result files.
 */
final class TestInvocation {

    /** The options that do not belong in a test's name: the program, result files, and the seed of the search. */
    private static final Set<String> NOT_IN_NAME = Set.of("--bin", "--junit", "--json", "--search-seed");

    private final RootCommand cli;
    private final Context context;
    private final TestService service;
    private final Validation validation;
    private final TestInput input;

    /** The body of a command. It returns the exit status. */
    interface Action {
        int run() throws IOException, InterruptedException;
    }

    TestInvocation(Subcommand command, TestInput input) {
        this.cli = command.cli;
        this.context = cli.context;
        this.service = new TestService(cli.engines);
        this.validation = new Validation(command.spec, context);
        this.input = input;
    }

    /**
     * Returns the name of the test, which consists of its arguments. The name is the same each time the command runs,
     * so that a CI pipeline can compare the results.
     */
    String name() {
        Arguments defining = input.typedArguments.without(NOT_IN_NAME, validation::takesValue);
        String name = ShellWords.join(defining.all());
        return name.isEmpty() ? "test" : name;
    }

    /**
     * Checks the options, runs an action, and returns its exit status. If the action throws, this still writes the
     * files of {@code --junit} and {@code --json}, so that a CI pipeline can show the error.
     *
     * @param name supplies the name of the test in those files
     */
    int reportingErrors(Supplier<String> name, Action action) throws IOException, InterruptedException {
        input.flags.search.ofMany().ifPresent(input.flags.output::refuseResultFilesWith);
        input.flags.output.checkResultFiles();
        try {
            return action.run();
        } catch (IOException | RuntimeException e) {
            input.flags.output.writeResultFiles(context, resultOfError(name.get(), e));
            throw e;
        }
    }

    /** Returns the result of a test that was aborted, as by a full disk, or else of one that was refused. */
    private TestResult resultOfError(String name, Exception cause) {
        Optional<UserFacingError> error = UserFacingError.of(cause, context);
        if (error.isPresent() && error.get().status() == Status.BROKEN) {
            return TestResult.unfinished(name, input.bin, Status.BROKEN, error.get().message(), Duration.ZERO);
        }
        return TestResult.refused(name, input.bin, cause);
    }

    /**
     * Runs the command {@code test} or {@code challenge}, and returns its exit status.
     *
     * @param grading adds to the test what a level requires beyond its options
     */
    int test(UnaryOperator<TestSpec> grading) throws IOException, InterruptedException {
        return new TestDispatcher(completeWithDefaults(Purpose.TEST), service, grading).run();
    }

    CompletedCommand completeWithDefaults(Purpose purpose) throws IOException {
        InputCompleter.Completed completed = new InputCompleter(input, validation, purpose).complete();
        input.flags.output.checkResultFiles(); // a scenario or a test line may have named further files
        return new CompletedCommand(cli, validation, name(), completed);
    }
}
