package bench.cli.print;

import module java.base;
import bench.base.term.TerminalStream;
import bench.base.text.Table;
import bench.cli.print.table.MessageTable;
import bench.cli.print.table.RouteTable;
import bench.finding.Frame;
import bench.report.cost.Cost;
import bench.report.cost.Profile;
import bench.report.cost.Profile.SourceLine;
import bench.report.cost.Route;
import bench.report.explain.Explanation;
import bench.report.explain.Explanations;
import bench.report.explain.trace.Trace;
import bench.report.explain.trace.print.CodeExcerpts;
import bench.run.result.Figures;

/**
 * Prints the main parts of a run's profile, which says where the messages went ({@link MessageTable}) and where the
 * time went ({@link RouteTable}). The HTML report has the whole profile.
 */
public record ProfilePrinter(TerminalStream out, Profile profile) {

    // How many of the largest rows of messages are printed. The remaining ones are added up.
    private static final int MAX_ROWS_AFTER_PASS = 4;
    private static final int MAX_ROWS_AFTER_FAILURE = 6;

    private static final int INDENT = 2;

    /**
     * Explains a run that has sent too many messages or was too slow. Prints the findings, the route of each value that
     * has exceeded a latency limit, the table of messages, and the source lines that these tables name.
     */
    public void printFailure(Explanations findings) {
        new FindingPrinter(out).printWithoutTrace(findings);

        List<SourceLine> namedLines = new ArrayList<>();
        for (Explanation error : findings.errors()) {
            Optional<Route> route = routeOf(error.value());
            if (route.isEmpty()) {
                continue;
            }
            boolean isExplainedAbove = error == findings.errors().getFirst();
            if (!isExplainedAbove) {
                error.lines().forEach(line -> out.println("\n" + out.fitted("  " + line, INDENT)));
            }
            RouteTable hops = new RouteTable(route.get());
            print(hops.toTable());
            hops.remark().ifPresent(remark -> out.println("  " + remark));
            namedLines.addAll(hops.sourceLines());
        }

        MessageTable messages = new MessageTable(profile, MAX_ROWS_AFTER_FAILURE);
        print(messages.toTable());
        messages.largestRows().forEach(row -> namedLines.addAll(row.sentAt()));
        printCode(namedLines);
    }

    /** Prints a short table of messages, for a run that has passed. */
    void printLargestRows() {
        print(new MessageTable(profile, MAX_ROWS_AFTER_PASS).toTable());
    }

    /**
     * Prints the metrics of several runs side by side. The first run decides which metrics are listed.
     *
     * @param costs the cost of each run, by the heading of its column
     */
    void printComparison(SequencedMap<String, Cost> costs) {
        List<Table.Column> columns = new ArrayList<>(List.of(Table.Column.text("")));
        costs.keySet().forEach(run -> columns.add(Table.Column.number(run)));

        List<List<String>> table = new ArrayList<>();
        List<SequencedMap<String, Double>> metricsOfRuns = costs.values().stream().map(Cost::metrics).toList();
        for (String name : metricsOfRuns.getFirst().keySet()) {
            List<String> row = new ArrayList<>();
            row.add(name);
            for (Map<String, Double> metrics : metricsOfRuns) {
                row.add(metrics.containsKey(name) ? Figures.digits(metrics.get(name)) : "");
            }
            table.add(row);
        }
        print(new Table(columns, table).withoutEmptyColumns());
    }

    private void print(Table table) {
        if (!table.rows().isEmpty()) {
            out.println();
            table.fitted(out.columns()).forEach(out::println);
        }
    }

    /** Returns the route of a value. The profile has routes only for the median value and for the slowest values. */
    private Optional<Route> routeOf(String value) {
        return Stream.concat(profile.medianValue().stream(), profile.slowestValues().stream())
                .filter(route -> route.value().equals(value))
                .findFirst();
    }

    /** Prints excerpts of the node's source, in which these lines are marked. */
    private void printCode(List<SourceLine> lines) {
        Map<Frame, String> marks = new HashMap<>();
        lines.forEach(line -> marks.put(new Frame(line.file(), line.line()), ">"));
        List<Trace.Code> code =
                profile.listing().stream().map(line -> new Trace.Code(line.file(), line.line(), line.text())).toList();

        if (!lines.isEmpty()) {
            out.println();
        }
        CodeExcerpts excerpts = new CodeExcerpts(code, marks, out.columns());
        excerpts.render(marks.keySet(), CodeExcerpts.LINES_AROUND_A_SEND, "").forEach(out::println);
    }
}
