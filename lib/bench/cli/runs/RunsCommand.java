package bench.cli.runs;

import static bench.base.UsageException.require;

import module java.base;
import bench.base.text.Csv;
import bench.base.text.Table;
import bench.base.text.Table.Column;
import bench.cli.Subcommand;
import bench.history.format.Json;
import bench.history.format.Keyword;
import bench.report.RunSummary;
import bench.report.StoredRun;
import bench.run.result.Figures;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Option;

/**
 * {@code maelstrom runs}: lists the stored runs as a table, as CSV or as JSON. Each run has a row, whereas
 * {@code maelstrom serve} puts the runs of one test into one row.
 */
@Command(name = "runs", description = "Lists the runs in store/ with their verdicts and metrics, newest first.")
public final class RunsCommand extends Subcommand {

    /** The CSV's headings, which are keys in the map of a {@link RunSummary}. Add new ones last, for scripts. */
    private static final List<String> CSV_COLUMNS =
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
                    "folder",
                    "kind",
                    "testVerdict");

    /** The table leaves out what is too wide for a terminal, and has the two verdicts side by side. */
    private static final List<String> TABLE_COLUMNS =
            List.of(
                    "began",
                    "level",
                    "workload",
                    "script",
                    "engine",
                    "testVerdict",
                    "verdict",
                    "messages",
                    "median",
                    "max",
                    "kind");

    /** The headings in the table that differ from their keys. A run can be valid although its test has failed. */
    private static final Map<String, String> TABLE_HEADINGS =
            Map.of("testVerdict", "test verdict", "verdict", "run verdict");

    private static final Set<String> NUMBER_COLUMNS = Set.of("messages", "median", "max");

    @Option(names = "--csv", description = "Prints them as CSV.")
    private boolean csv;

    @Option(names = "--json", description = "Prints them as JSON: a list of objects.")
    private boolean json;

    @Override
    public Integer call() throws IOException {
        require(!(csv && json), "--csv and --json: choose one");

        Path store = context().absoluteFolder().resolve("store");
        List<RunSummary.Level> levels = ServeCommand.levels();
        List<Map<Keyword, Object>> runs =
                StoredRun.allIn(store).stream().map(run -> new RunSummary(run).toMap(levels)).toList();

        if (json) {
            context().out().println(Json.print(runs));
        } else if (csv) {
            context().out().print(Csv.format(toRows(runs)));
        } else {
            toTable(runs).lines().forEach(context().out()::println);
        }
        return ExitCode.OK;
    }

    /** Returns the headings, and then a row for each run. A cell is null if the run has no such value. */
    private static List<List<Object>> toRows(List<Map<Keyword, Object>> runs) {
        List<List<Object>> rows = new ArrayList<>();
        rows.add(new ArrayList<>(CSV_COLUMNS));
        for (Map<Keyword, Object> run : runs) {
            rows.add(CSV_COLUMNS.stream().map(column -> run.get(Keyword.of(column))).toList());
        }
        return rows;
    }

    private static Table toTable(List<Map<Keyword, Object>> runs) {
        List<List<String>> rows = new ArrayList<>();
        for (Map<Keyword, Object> run : runs) {
            rows.add(TABLE_COLUMNS.stream().map(name -> formatCell(run.get(Keyword.of(name)))).toList());
        }
        return new Table(TABLE_COLUMNS.stream().map(RunsCommand::toColumn).toList(), rows);
    }

    private static Column toColumn(String name) {
        return NUMBER_COLUMNS.contains(name)
                ? Column.number(name)
                : Column.text(TABLE_HEADINGS.getOrDefault(name, name));
    }

    private static String formatCell(Object value) {
        return value instanceof Double metric ? Figures.digits(metric) : Objects.toString(value, "");
    }
}
