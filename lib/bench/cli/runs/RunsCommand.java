package bench.cli.runs;

import static bench.base.UsageException.require;

import module java.base;
import bench.base.text.Csv;
import bench.base.text.Printable;
import bench.cli.Subcommand;
import bench.history.format.Json;
import bench.history.format.Keyword;
import bench.report.RunSummary;
import bench.report.StoredRun;
import bench.run.result.Figures;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Option;

/** {@code maelstrom runs}: the list that {@code maelstrom serve} shows, for a terminal, a spreadsheet or a script. */
@Command(name = "runs", description = "Lists the runs in store/ with their verdicts and metrics, newest first.")
public final class RunsCommand extends Subcommand {

    private static final List<String> COLUMNS =
            List.of(
                    "began",
                    "level",
                    "workload",
                    "script",
                    "engine",
                    "verdict",
                    "messages",
                    "median",
                    "max",
                    "story",
                    "folder");
    private static final String ROW = "%-19s %-7s %-15s %-20s %-6s %-10s %8s %6s %6s";

    @Option(names = "--csv", description = "Prints them as CSV.")
    private boolean csv;

    @Option(names = "--json", description = "Prints them as JSON: a list of objects.")
    private boolean json;

    @Override
    public Integer call() throws IOException {
        require(!csv || !json, "--csv and --json: choose one");
        Path store = context().absoluteFolder().resolve("store");
        List<RunSummary.Level> levels = ServeCommand.levels();
        List<Map<Keyword, Object>> runs =
                StoredRun.allIn(store).stream().map(run -> new RunSummary(run).toMap(store, levels)).toList();
        if (json) {
            context().out().println(Json.print(runs));
            return ExitCode.OK;
        }
        List<List<Object>> rows = new ArrayList<>(List.of(new ArrayList<>(COLUMNS)));
        runs.forEach(run -> rows.add(new ArrayList<>(COLUMNS.stream().map(Keyword::of).map(run::get).toList())));
        if (csv) {
            context().out().print(Csv.write(rows));
        } else {
            rows.forEach(row ->
                    context()
                            .out()
                            .println(
                                    Printable.text(ROW.formatted(row.stream().map(RunsCommand::shown).toArray()))
                                            .stripTrailing()));
        }
        return ExitCode.OK;
    }

    private static String shown(Object cell) {
        return cell instanceof Double figure ? Figures.digits(figure) : Objects.toString(cell, "");
    }
}
