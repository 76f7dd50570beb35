package bench.cli.test;

import module java.base;
import bench.base.UsageException;
import bench.base.io.LenientText;
import bench.base.shell.Arguments;
import bench.check.Status;
import bench.cli.Subcommand;
import bench.cli.print.series.WhyPrinter;
import bench.program.ShellWords;
import bench.report.StoredRun;
import bench.report.cost.Profile;
import bench.report.cost.ProfileFile;
import bench.run.result.LimitStop;
import bench.run.storage.Store.StoredCommand;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code maelstrom why}: takes the options of {@code test} and finds the moment when the run went wrong. */
@Command(name = "why", sortOptions = false, customSynopsis = "maelstrom why [--bin FILE [OPTIONS]]",
        description = {"Finds the step at which a failing run went wrong.",
            "It shrinks the run, tries many random continuations from each moment, and names the step after which they "
                    + "fail. Without options, it takes the last failing run in store/."})
public final class WhyCommand extends Subcommand {

    @Mixin
    private TestFlags flags;

    @Override
    public Integer call() throws IOException, InterruptedException {
        if (!typed().all().isEmpty()) {
            return explain(flags, typed());
        }

        StoredRun failed = lastFailure(context().resolve("store"));
        Optional<Profile> profile = ProfileFile.read(failed.folder());
        if (LimitStop.inResults(failed.readableResults()).isPresent() && profile.isPresent()) {
            // Its stored command would make the whole run, which can take minutes, and has the same profile.
            WhyPrinter.printStoppedRun(context().out(), failed.findings(), profile.get());
            return Status.INVALID.status();
        }

        List<String> command = StoredCommand.read(failed.folder()).orElseThrow().command();
        Arguments words = new Arguments(command.subList(1, command.size()));
        return explain(TestFlags.parse("the last failing run", words.all(), context()), words);
    }

    private int explain(TestFlags given, Arguments words) throws IOException, InterruptedException {
        String bin = given.requireBin("why", "maelstrom why alone explains the last failing run. For another one, "
                + "give it the options of maelstrom test, with --bin", context());
        TestInvocation invocation = new TestInvocation(this, new TestInput(given, bin, words));
        return invocation.reportingErrors(invocation::name, invocation::explain);
    }

    /** The run that failed last in a store; prints which run it was. */
    private StoredRun lastFailure(Path store) throws IOException {
        for (StoredRun run : StoredRun.allIn(store)) {
            if (run.isComplete() && run.ending().filter(Status.VALID::equals).isEmpty()) {
                try {
                    StoredCommand test = StoredCommand.read(run.folder()).filter(each -> each.engine().equals("sim"))
                            .orElseThrow(() -> new UsageException("The last failing run, " + run.folder()
                            + ", was not on "
                                    + "sim: maelstrom why needs a reproducible run"));
                    context().out().println("Run         " + run.folder() + " (maelstrom "
                            + ShellWords.join(test.command())
                            + ")");
                    return run;
                } catch (LenientText.Unreadable e) {
                    context().out().println("Note        " + context().shown(e.getMessage())
                            + "; this run is skipped");
                }
            }
        }
        throw new UsageException("There is no failing run in " + store
                + ": say which test to explain, with the options of "
                + "maelstrom test");
    }
}
