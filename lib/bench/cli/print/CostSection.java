package bench.cli.print;

import module java.base;
import bench.base.Context;
import bench.base.text.Table;
import bench.cli.print.Block.Extent;
import bench.cli.print.Block.Tone;
import bench.cli.print.table.MessageTable;
import bench.cli.print.table.RouteTable;
import bench.course.Catalogue;
import bench.finding.Frame;
import bench.report.RunReport;
import bench.report.RunSummary;
import bench.report.StoredRun;
import bench.report.cost.Cost;
import bench.report.cost.Profile;
import bench.report.cost.Profile.SourceLine;
import bench.report.cost.Route;
import bench.report.explain.Explanation;
import bench.report.explain.Explanations;
import bench.report.explain.trace.Trace;
import bench.run.result.Figures;
import bench.run.result.Judge;

/**
 * The part of a page that shows a run's profile, which says where the messages went ({@link MessageTable}) and where
 * the time went ({@link RouteTable}). The HTML report has the whole profile.
 */
public record CostSection(Profile profile) {

    // How many of the largest rows of messages are shown. The remaining ones are added up.
    private static final int MAX_ROWS_AFTER_PASS = 4;
    private static final int MAX_ROWS_AFTER_FAILURE = 6;

    /** No workload needs this many messages per operation: fly.io's own limit for 25 nodes is 30. */
    private static final double FAR_TOO_MANY_MESSAGES = 100;

    private static final int INDENT = 2;

    /**
     * Explains a run that has sent too many messages or was too slow. Returns the findings, the route of each value
     * that has exceeded a latency limit, the table of messages, and the source lines that these tables name.
     */
    public Page failure(Explanations findings) {
        List<Explanation> problems = new ArrayList<>(findings.problems());
        problems.set(0, asIntroduction(problems.getFirst()));
        Page.Builder page = Page.builder().add(new Block.Problems(problems, List.of(), Extent.UNABRIDGED));
        List<SourceLine> namedLines = new ArrayList<>();

        for (Explanation error : findings.errors()) {
            Optional<Route> route = routeOf(error.value());
            if (route.isEmpty()) {
                continue;
            }
            boolean isExplainedAbove = error == findings.errors().getFirst();
            if (!isExplainedAbove) {
                error.lines().forEach(line -> page.gap().add(new Block.Prose(Tone.PLAIN, "  " + line, INDENT)));
            }
            RouteTable hops = new RouteTable(route.get());
            page.add(new Block.Tabular(hops.toTable()));
            hops.remark().ifPresent(remark -> page.line("  " + remark));
            namedLines.addAll(hops.sourceLines());
        }

        MessageTable messages = new MessageTable(profile, MAX_ROWS_AFTER_FAILURE);
        page.add(new Block.Tabular(messages.toTable()));
        messages.largestRows().forEach(row -> namedLines.addAll(row.sentAt()));

        List<Trace.Code> listing =
                profile.listing().stream().map(line -> new Trace.Code(line.file(), line.line(), line.text())).toList();
        List<Frame> marked = namedLines.stream().map(line -> new Frame(line.file(), line.line())).toList();
        return page.add(new Block.Excerpts(listing, marked)).add(new Block.HeadlineReminder()).build();
    }

    /** Returns an error without its trace. An exceeded limit also loses its source lines, which the profile shows. */
    private static Explanation asIntroduction(Explanation error) {
        boolean isExceededLimit = error.finding().code().equals(Judge.LIMITS);
        return new Explanation(
                error.finding(),
                error.label(),
                error.text(),
                isExceededLimit ? List.of() : error.hint(),
                error.value(),
                error.log(),
                isExceededLimit ? List.of() : error.source(),
                Trace.NONE,
                error.repeat());
    }

    /** Returns the route of a value. The profile has routes only for the median value and for the slowest values. */
    private Optional<Route> routeOf(String value) {
        return Stream.concat(profile.medianValue().stream(), profile.slowestValues().stream())
                .filter(route -> route.value().equals(value))
                .findFirst();
    }

    /** Returns the levels with whose cost a run is compared, beginning with its own. Most levels have none. */
    static List<String> comparedLevels(RunReport report) {
        return report.level().map(Catalogue.COST_COMPARISONS::get).orElse(List.of());
    }

    /**
     * Returns the tables below the metrics of a run: a comparison with earlier runs, and the largest rows of messages.
     * They are shown at a level that is about cost, or if the nodes have sent far too much.
     *
     * @param commandBegan the run is compared only with runs that began before this time
     */
    static Page afterMetrics(Context context, RunReport report, LocalDateTime commandBegan) {
        List<String> levels = comparedLevels(report);
        Figures metrics = Figures.of(report.results());
        boolean isExcessive = metrics.msgsPerOp() != null && metrics.msgsPerOp() >= FAR_TOO_MANY_MESSAGES;
        boolean hasWrongAnswer = report.run().ending().isFailure() && !report.failsByCost();
        if (hasWrongAnswer || (levels.isEmpty() && !isExcessive)) {
            return Page.EMPTY;
        }

        RunSummary stored = new RunSummary(new StoredRun(report.folder()));
        SequencedMap<String, Cost> costs = new LinkedHashMap<>();
        costs.put("this run", new Cost(report.profile().get(), metrics));
        for (String level : levels) {
            Optional<RunSummary.EarlierCost> earlier = stored.costBefore(level, commandBegan);
            if (earlier.isPresent()) {
                String name = level.equals(levels.getFirst()) ? "before" : level;
                String program = earlier.get().otherProgram().map(file -> nameInBrackets(context, file)).orElse("");
                costs.put(name + program, earlier.get().cost());
            }
        }

        Page.Builder page = Page.builder();
        boolean hasNewMetrics = !levels.isEmpty() && metrics.medianMillis() == null; // otherwise all are shown above
        if (costs.size() > 1 || hasNewMetrics) {
            page.add(new Block.Tabular(compare(costs)));
        }
        if (!report.failsByCost()) { // the explanation of such a failure has these rows
            page.add(new Block.Tabular(new MessageTable(report.profile().get(), MAX_ROWS_AFTER_PASS).toTable()));
        }
        return page.gap().build();
    }

    private static String nameInBrackets(Context context, Path program) {
        Path shown = context.shown(program);
        return " (" + (shown.isAbsolute() ? shown.getFileName() : shown) + ")";
    }

    /**
     * Returns the metrics of several runs side by side. The first run decides which metrics are listed.
     *
     * @param costs the cost of each run, by the heading of its column
     */
    private static Table compare(SequencedMap<String, Cost> costs) {
        List<Table.Column> columns = new ArrayList<>(List.of(Table.Column.text("")));
        costs.keySet().forEach(run -> columns.add(Table.Column.number(run)));

        List<List<String>> rows = new ArrayList<>();
        List<SequencedMap<String, Double>> metricsOfRuns = costs.values().stream().map(Cost::metrics).toList();
        for (String name : metricsOfRuns.getFirst().keySet()) {
            List<String> row = new ArrayList<>();
            row.add(name);
            for (Map<String, Double> metrics : metricsOfRuns) {
                row.add(metrics.containsKey(name) ? Figures.digits(metrics.get(name)) : "");
            }
            rows.add(row);
        }
        return new Table(columns, rows).withoutEmptyColumns();
    }
}
