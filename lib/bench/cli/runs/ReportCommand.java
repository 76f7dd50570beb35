package bench.cli.runs;

import static bench.cli.UsageException.require;

import module java.base;
import bench.base.os.Browser;
import bench.base.term.ShownPath;
import bench.cli.Subcommand;
import bench.report.StoredRun;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code maelstrom report}: makes the report of a run again, and opens it. */
@Command(name = "report", description = "Makes the report of a run again, from its journal, and opens it in a browser.")
public final class ReportCommand extends Subcommand {

    private static final Path STORE = Path.of("store");
    private static final Path CURRENT = STORE.resolve("current");

    @Parameters(arity = "0..1", paramLabel = "RUN",
            description = "The folder of the run. Default: store/latest, the last run that finished.")
    private Path folder;

    @Option(names = "--open", hidden = true, description = "Does nothing: the report is opened anyway.")
    private boolean open;

    @Override
    public Integer call() throws IOException {
        StoredRun run = folder == null ? latest() : existing(folder);
        require(run.isComplete(), ShownPath.of(run.folder())
                + " has no history: the run was interrupted, or is not over");
        require(run.has("journal.jsonl"), run.folder() + " has no journal.jsonl, which a report is made from");
        Browser.open(run.report().toUri().toString());
        return ExitCode.OK;
    }

    private StoredRun latest() throws IOException {
        boolean isNewerIncomplete = Files.isDirectory(CURRENT) && !new StoredRun(CURRENT).isComplete();
        Optional<StoredRun> latest = StoredRun.latest(STORE);
        if (isNewerIncomplete && latest.isPresent()) {
            System.out.println("The last run, " + ShownPath.of(CURRENT.toRealPath())
                    + ", was interrupted or is not over; this is the one before.");
        }
        return latest.isPresent() ? latest.get() : existing(isNewerIncomplete ? CURRENT : STORE.resolve("latest"));
    }

    private StoredRun existing(Path given) throws IOException {
        require(Files.isDirectory(given), "There is no run in " + given + ": give the folder of one, such as "
                + "store/broadcast/latest");
        return new StoredRun(given.toRealPath());
    }
}
