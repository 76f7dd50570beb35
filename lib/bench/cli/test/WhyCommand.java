package bench.cli.test;

import module java.base;
import bench.base.UsageException;
import bench.base.io.LenientText;
import bench.base.shell.Arguments;
import bench.check.Status;
import bench.cli.PrintedInvestigation;
import bench.cli.Subcommand;
import bench.cli.print.Page;
import bench.program.ShellWords;
import bench.report.StoredRun;
import bench.report.cost.Profile;
import bench.report.cost.ProfileFile;
import bench.history.format.EdnMap;
import bench.run.result.Judge;
import bench.run.result.LimitStop;
import bench.run.storage.Store;
import bench.run.storage.Store.StoredCommand;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code maelstrom why}: takes the options of {@code test} and finds the moment when the run went wrong. */
@Command(name = "why", sortOptions = false, customSynopsis = "maelstrom why [--bin FILE] [OPTIONS]",
        description = {"Finds the step at which a failing run went wrong.",
            "It shrinks the run, tries many random continuations from each moment, and names the step after which they "
                    + "fail. Without --bin, it takes the last failing run in store/."})
public final class WhyCommand extends Subcommand {

    /** The options that say only how to explain a run, and not which. They also apply to the last failing run. */
    private static final Set<String> OPTIONS_FOR_ANY_RUN =
            Set.of("--shrink-time", "--debug", "--open", "--json", "--junit");

    @Mixin
    private TestFlags flags;

    @Override
    public Integer call() throws IOException, InterruptedException {
        boolean choosesRun = !flags.args.isEmpty() || !OPTIONS_FOR_ANY_RUN.containsAll(flags.parsedNames());
        if (choosesRun) {
            return explain(flags, typed(), Optional.empty());
        }
        return explainStoredRun(lastFailure(context().resolve("store")));
    }

    /**
     * Explains a stored run by repeating its command. A run that was stopped at a limit is explained from its
     * stored profile instead, unless an option asks for more: the whole run can take minutes.
     */
    private int explainStoredRun(StoredRun failed) throws IOException, InterruptedException {
        Optional<Profile> profile = ProfileFile.read(failed.folder());
        EdnMap results = failed.readableResults();
        Status onLimits = Status.of(results.child(Judge.LIMITS)); // valid if a stopped run has failed by a wrong answer
        boolean endsOnlyByStop = LimitStop.inResults(results).isPresent() && onLimits != Status.VALID;
        if (endsOnlyByStop && profile.isPresent() && typed().options().isEmpty()) {
            PrintedInvestigation.printStoppedRun(context().out(), failed.findings(), profile.get());
            return onLimits.status();
        }

        List<String> command = StoredCommand.read(failed.folder()).orElseThrow().command();
        Arguments stored = new Arguments(command.subList(1, command.size())); // without the subcommand
        Arguments arguments = stored.with(typed().options());
        TestFlags storedFlags = TestFlags.parseFile("the last failing run", arguments.all(), context());
        return explain(storedFlags, arguments, Optional.of(failed));
    }

    private int explain(TestFlags testFlags, Arguments arguments, Optional<StoredRun> stored)
            throws IOException, InterruptedException {
        String bin = testFlags.requireBin("why", "maelstrom why alone explains the last failing run. For another one, "
                + "give it the options of maelstrom test, with --bin", context());
        return new TestDispatcher(this, new TestInput(new TestInput.Why(stored), bin, testFlags, arguments)).run();
    }

    /** Returns the run that failed last in a store, and prints which run that is. */
    private StoredRun lastFailure(Path store) throws IOException {
        for (StoredRun run : StoredRun.allIn(store)) {
            if (run.isComplete() && run.ending().filter(Status.VALID::equals).isEmpty()) {
                try {
                    String command = ShellWords.join(requireSimulated(run).command());
                    String description = run.folder() + " (maelstrom " + command + ")";
                    Page.builder().verbatim("Run", description).print(context().out());
                    return run;
                } catch (LenientText.Unreadable e) {
                    String note = context().shown(e.getMessage()) + "; this run is skipped";
                    Page.builder().note(note).print(context().out());
                }
            }
        }
        throw new UsageException("There is no failing run in " + store
                + ": say which test to explain, with the options of maelstrom test");
    }

    /** Returns the command of a run. Throws unless a command has simulated it, as no other run can be repeated. */
    private static StoredCommand requireSimulated(StoredRun run) throws IOException {
        if (run.workload().equals(StoredRun.JUNIT_FOLDER)) {
            throw new UsageException("The last failing run was made by a JUnit test, and only that test can repeat its "
                    + "steps. Its trace is in " + run.folder().resolve(Store.REPORT));
        }
        Optional<StoredCommand> command = StoredCommand.read(run.folder());
        if (command.isEmpty() || !command.get().engine().equals("sim")) {
            throw new UsageException("The last failing run, " + run.folder()
                    + ", was not on sim: maelstrom why needs a reproducible run");
        }
        return command.get();
    }
}
