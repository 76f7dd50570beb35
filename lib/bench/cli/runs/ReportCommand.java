package bench.cli.runs;

import static bench.base.UsageException.require;

import module java.base;
import bench.base.os.Browser;
import bench.cli.Subcommand;
import bench.report.StoredRun;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Parameters;

/** {@code maelstrom report}: makes the report of a run again, and opens it. */
@Command(name = "report", description = "Rebuilds the report of a run from its journal, and opens it in a browser.")
public final class ReportCommand extends Subcommand {

    @Parameters(arity = "0..1", paramLabel = "RUN",
            description = "The folder of the run. Default: store/latest, the last run that finished.")
    private Path folder;

    @Override
    public Integer call() throws IOException {
        StoredRun run = folder == null ? latest() : existing(folder);
        require(run.isComplete(), context().shown(run.folder())
                + " has no history: the run was interrupted, or is still running");
        require(run.has("journal.jsonl"), run.folder() + " has no journal.jsonl, which a report is made from");
        Browser.open(context(), run.report(context().installation()).toUri().toString());
        return ExitCode.OK;
    }

    private StoredRun latest() throws IOException {
        Path store = context().resolve("store");
        Path current = store.resolve("current");
        boolean isNewerIncomplete = Files.isDirectory(current) && !new StoredRun(current).isComplete();
        Optional<StoredRun> latest = StoredRun.latest(store);
        if (isNewerIncomplete && latest.isPresent()) {
            context().out().println("The last run, " + context().shown(current.toRealPath())
                    + ", was interrupted or is still running; this is the previous run.");
        }
        return latest.isPresent() ? latest.get() : existing(isNewerIncomplete ? current : store.resolve("latest"));
    }

    private StoredRun existing(Path given) throws IOException {
        require(Files.isDirectory(given), "There is no run in " + given + ": give the folder of one, such as "
                + "store/broadcast/latest");
        return new StoredRun(given.toRealPath());
    }
}
