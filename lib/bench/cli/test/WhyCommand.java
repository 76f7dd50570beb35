package bench.cli.test;

import static bench.base.UsageException.require;

import module java.base;
import bench.base.UsageException;
import bench.base.io.LenientText;
import bench.base.shell.Words;
import bench.check.Status;
import bench.engine.Engine.Request;
import bench.engine.Engine;
import bench.program.ShellWords;
import bench.report.StoredRun;
import bench.run.storage.Store.StoredCommand;
import bench.search.seeds.Tally;
import bench.search.seeds.Variants;
import picocli.CommandLine.Command;

/** {@code maelstrom why}: takes the options of {@code test} and finds the moment when the run went wrong. */
@Command(name = "why", sortOptions = false, description = "Finds the step at which a failing run went wrong. It "
        + "shrinks the run, continues it from each moment in many random ways (futures), and names the step after "
        + "which they fail. Takes the options of 'test'.")
public final class WhyCommand extends TestCommand {

    @Override
    public Integer call() throws IOException, InterruptedException {
        if (typed().all().isEmpty()) {
            List<String> failing = lastFailure(context().resolve("store"));
            add("the last failing run", failing);
            typed = new Words(failing);
        }
        return super.call();
    }

    @Override
    String complaintWithoutBin() {
        return "maelstrom why alone explains the last failing run. For another one, give it the options of maelstrom "
                + "test, with --bin";
    }

    @Override
    Optional<String> simOnly() {
        return Optional.of("why");
    }

    @Override
    int run(Request request, Engine chosen) throws IOException, InterruptedException {
        require(hunt.exhaustive().isEmpty(),
                "why explains one run: test --exhaustive finds it and keeps its scenario");
        printFallback(request);
        Request failing = request;
        if (hunt.seeds().isPresent()) {
            Variants runs = runs(request);
            List<Tally.Failure> failures = sweep(runs).tally().failures();
            if (failures.isEmpty()) {
                return Status.VALID.status();
            }
            failing = request.withOptions(runs.test(failures.getFirst().seed()));
        }
        long begin = System.nanoTime();
        Engine.Result result = investigate(failing).explain();
        handOn(chosen, result, Optional.empty(), begin);
        return result.ending().status();
    }

    /** The words of the test that failed last in a store; prints which run it was. */
    private List<String> lastFailure(Path store) throws IOException {
        for (StoredRun run : StoredRun.allIn(store)) {
            if (run.isComplete() && run.ending().filter(Status.VALID::equals).isEmpty()) {
                try {
                    StoredCommand test = StoredCommand.read(run.folder()).filter(each -> each.engine().equals("sim"))
                            .orElseThrow(() -> new UsageException("The last failing run, " + run.folder()
                            + ", was not on "
                                    + "sim: only sim can repeat a run, and so explain it"));
                    context().out().println("Run         " + run.folder() + " (maelstrom "
                            + ShellWords.join(test.command())
                            + ")");
                    return test.command().subList(1, test.command().size());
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
