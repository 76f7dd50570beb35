package bench.cli;

import static bench.cli.Refusal.require;

import module java.base;
import bench.base.TextFile;
import bench.check.Ending;
import bench.engine.Engine.Request;
import bench.engine.Engine;
import bench.hunt.Tally;
import bench.hunt.Variants;
import bench.run.Store.StoredCommand;
import bench.scripts.ShellWords;
import bench.scripts.Words;
import bench.story.StoredRun;
import picocli.CommandLine.Command;

/** {@code maelstrom why}: takes the options of {@code test} and finds the moment when the run went wrong. */
@Command(name = "why", sortOptions = false, description = "Says when a failing run went wrong: shrinks it, continues "
        + "it from each moment in many ways, and names the step after which they all fail. "
        + "Takes the options of 'test'.")
final class WhyCommand extends TestCommand {

    @Override
    public Integer call() throws IOException, InterruptedException {
        if (typed().all().isEmpty()) {
            List<String> failing = lastFailure(Path.of("store"));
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
                return Ending.VALID.status();
            }
            failing = request.withOptions(runs.test(failures.getFirst().seed()));
        }
        long begin = System.nanoTime();
        Engine.Result result = investigate(failing).explain();
        handOn(chosen, result, begin);
        return result.ending().status();
    }

    /** The words of the test that failed last in a store; prints which run it was. */
    private static List<String> lastFailure(Path store) throws IOException {
        for (StoredRun run : StoredRun.allIn(store)) {
            if (run.isComplete() && run.ending().filter(Ending.VALID::equals).isEmpty()) {
                try {
                    StoredCommand test = StoredCommand.read(run.folder()).filter(each -> each.engine().equals("sim"))
                            .orElseThrow(() -> new Refusal("The last failing run, " + run.folder() + ", was not on "
                                    + "sim: only sim can repeat a run, and so explain it"));
                    System.out.println("Run         " + run.folder() + " (maelstrom " + ShellWords.join(test.command())
                            + ")");
                    return test.command().subList(1, test.command().size());
                } catch (TextFile.Unreadable e) {
                    System.out.println("Note        " + e.getMessage() + "; this run is passed over");
                }
            }
        }
        throw new Refusal("There is no failing run in " + store + ": say which test to explain, with the options of "
                + "maelstrom test");
    }
}
