package bench.cli.test;

import static bench.base.UsageException.require;

import module java.base;
import bench.base.Context;
import bench.base.UsageException;
import bench.base.shell.Arguments;
import bench.base.term.TerminalStream;
import bench.cli.DebugLauncher;
import bench.cli.RootCommand;
import bench.cli.options.Validation;
import bench.cli.print.Page;
import bench.run.SimVersion;
import bench.verify.TestSpec;
import bench.verify.TestSpec.Policy;
import bench.verify.plan.TestPlan;

/**
 * A {@code test}, {@code challenge} or {@code why} command whose input has been completed with its defaults. Its
 * methods are the steps that {@link TestDispatcher} and {@link WhyCommand} have in common.
 */
final class CompletedCommand {

    final RootCommand cli;
    final TestInput input;

    /** Lines to print before the test. They say where the defaults come from, and what may be a mistake. */
    final String notes;

    private final Context context;
    private final Validation validation;
    private final String name;
    private final Set<String> ineffectiveOptions;

    /** @param name the name of the test in result files */
    CompletedCommand(RootCommand cli, Validation validation, String name, InputCompleter.Completed completed) {
        this.cli = cli;
        this.input = completed.input();
        this.notes = completed.notes();
        this.context = cli.context;
        this.validation = validation;
        this.name = name;
        this.ineffectiveOptions = completed.ineffective();
    }

    /** Whether the user has asked for {@code --debug}, but this JVM was started without the debug agent. */
    boolean needsRestartForDebugger(TestPlan plan) {
        return plan.spec().policy() == Policy.DEBUG && !context.isDebugged();
    }

    /** Starts the command again, in a JVM that waits for a debugger. Returns that JVM's exit status. */
    int restartForDebugger(String command, TestPlan plan) throws IOException, InterruptedException {
        require(plan.engine().isRepeatable(), "--engine", plan.engine().name(), "--debug needs --engine sim");
        UsageException.throwIfPresent(plan.request().host().inProcessRefusal());
        Arguments arguments = input.flags.test.withNodesListed(input.typedArguments);
        return new DebugLauncher(context).run(arguments.startingWith(command), plan.request().program().file());
    }

    /**
     * Returns the specification of the test, with its name.
     *
     * @param simOnly the option or command that needs the simulator, if there is one
     */
    TestSpec buildSpec(Optional<String> simOnly) throws IOException {
        return input.toSpec(simOnly, context).withName(name);
    }

    ManyRuns manyRuns(TestPlan plan) {
        Arguments stored = SimVersion.labelled(argumentsOfOneRun().startingWith("test"));
        return new ManyRuns(cli, plan, input.flags.search, stored);
    }

    /** Prints the notes on the options. The stdout of {@code --shard} must be JSON, so a shard only warns on stderr. */
    void printNotes() {
        if (input.flags.search.isShard()) {
            input.noteOnOtherSimulator().ifPresent(context.err()::println);
        } else {
            context.out().print(notes);
        }
    }

    /**
     * Prints the fallbacks: the notes that the nodes run in a weaker or slower way than the bench prefers. A single
     * test prints them with its run. {@code why} and options such as {@code --seeds} do not print each run, and so need
     * this method.
     */
    void printFallbacks(TestPlan plan) {
        TerminalStream out = input.flags.search.isShard() ? context.err() : context.out();
        Page.builder().notices(plan.engine().fallbacks(plan.request())).print(out);
    }

    /** Returns the {@code maelstrom why} command that explains a run of this test, once a seed is added. */
    Arguments whyCommand() {
        return argumentsOfOneRun("--seed", "--sim-version", "--watch", "--junit", "--json", "--test-count")
                .startingWith("maelstrom", "why");
    }

    /**
     * Returns the typed arguments that define a single run. That leaves out the options that choose among runs or
     * investigate one (except {@code --scenario}), the engine, and the options without effect.
     *
     * @param alsoOmitted further options to leave out
     */
    private Arguments argumentsOfOneRun(String... alsoOmitted) {
        Set<String> omitted = new HashSet<>(input.flags.search.names());
        omitted.remove("--scenario");
        omitted.add("--engine");
        omitted.addAll(List.of(alsoOmitted));
        omitted.addAll(input.flags.ignored.givenNames());
        omitted.addAll(ineffectiveOptions); // such as a level's faults beside a scenario
        return input.flags.test.withNodesListed(input.typedArguments).without(omitted, validation::takesValue);
    }
}
