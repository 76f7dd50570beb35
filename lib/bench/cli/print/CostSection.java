package bench.cli.print;

import module java.base;
import bench.base.Context;
import bench.base.text.Nouns;
import bench.base.text.Printable;
import bench.base.text.Table;
import bench.base.text.Table.Column;
import bench.base.text.Times;
import bench.cli.print.Block.Extent;
import bench.cli.print.Block.Tone;
import bench.course.Catalogue;
import bench.finding.Frame;
import bench.report.RunReport;
import bench.report.RunSummary;
import bench.report.StoredRun;
import bench.report.cost.Cost;
import bench.report.cost.Profile;
import bench.report.cost.Profile.Row;
import bench.report.cost.Profile.Share;
import bench.report.cost.Profile.SourceLine;
import bench.report.cost.Route;
import bench.report.explain.Explanation;
import bench.report.explain.Explanations;
import bench.report.explain.trace.Trace;
import bench.run.result.Figures;
import bench.run.result.Judge;

/**
 * The part of a page that shows a run's profile, in two tables. The table of messages says where the messages went, and
 * the table of a route says where the time went. The HTML report has the whole profile.
 */
public record CostSection(Profile profile) {

    // How many of the largest rows of messages are shown. The remaining ones are added up.
    private static final int MAX_ROWS_AFTER_PASS = 4;
    private static final int MAX_ROWS_AFTER_FAILURE = 6;

    /** No workload needs this many messages per operation: fly.io's own limit for 25 nodes is 30. */
    private static final double FAR_TOO_MANY_MESSAGES = 100;

    private static final List<Column> MESSAGE_COLUMNS =
            List.of(
                    Column.number("messages"),
                    Column.number("per op"),
                    Column.number("bytes/op"),
                    Column.text("type"),
                    Column.text("sent at"),
                    Column.text("what became of them"));

    /** The smallest sample of messages for which a percentage is printed. A smaller sample says too little. */
    private static final int MIN_SAMPLE_SIZE = 10;

    private static final List<Column> ROUTE_COLUMNS =
            List.of(
                    Column.number("sent (s)"),
                    Column.number("waited (ms)"),
                    Column.number("travelled (ms)"),
                    Column.text("hop"),
                    Column.text("type"),
                    Column.text("sent at"),
                    Column.text("waited for"));

    /** The most hops to print. If a route has more, the table shows only the slowest ones. */
    private static final int MAX_HOPS = 12;

    /** A longer message type is truncated, to leave room for the other columns. */
    private static final int MAX_TYPE_LENGTH = 28;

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
            addRoute(page, route.get());
            namedLines.addAll(sourceLinesOf(route.get()));
        }

        page.add(new Block.Tabular(messageTable(MAX_ROWS_AFTER_FAILURE)));
        largestRows(MAX_ROWS_AFTER_FAILURE).forEach(row -> namedLines.addAll(row.sentAt()));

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
                error.repeat(),
                error.firstHint());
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
            page.add(new Block.Tabular(new CostSection(report.profile().get()).messageTable(MAX_ROWS_AFTER_PASS)));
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
        List<Column> columns = new ArrayList<>(List.of(Column.text("")));
        costs.keySet().forEach(run -> columns.add(Column.number(run)));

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

    // ---- where the messages went ----

    /** Returns the rows that the table shows individually. */
    private List<Row> largestRows(int maxRows) {
        return rowsOfNodes().stream().limit(maxRows).toList();
    }

    /**
     * Returns a table with a {@link Row} for each type of message and the source lines that send it. Only the largest
     * rows are shown. The others are added up in two lines: one for the replies of services such as lin-kv, and one for
     * the rest. The table has no rows if the run had no messages.
     */
    private Table messageTable(int maxRows) {
        List<Row> largest = largestRows(maxRows);
        List<Row> smaller = rowsOfNodes().stream().filter(row -> !largest.contains(row)).toList();
        List<Row> serviceReplies = profile.messages().stream().filter(CostSection::isServiceReply).toList();

        List<List<String>> table = new ArrayList<>();
        for (Row row : largest) {
            String type = shortType(row.type()) + (row.service().isEmpty() ? "" : " to " + row.service());
            String places = formatSourceLines(row.sentAt());
            table.add(messageCells(List.of(row), type, places, describeOutcomes(row)));
        }
        if (!smaller.isEmpty()) {
            table.add(totalCells(smaller, Nouns.count(smaller.size(), "more row")));
        }
        if (!serviceReplies.isEmpty()) {
            table.add(totalCells(serviceReplies, "their replies"));
        }
        return new Table(MESSAGE_COLUMNS, table).withoutEmptyColumns();
    }

    /** Returns the rows of the messages that nodes have sent, which leaves out the replies of services. */
    private List<Row> rowsOfNodes() {
        return profile.messages().stream().filter(row -> !isServiceReply(row)).toList();
    }

    private static boolean isServiceReply(Row row) {
        return row.isReply() && !row.service().isEmpty();
    }

    /** Returns the cells of a line that adds up several rows, and so has neither source lines nor outcomes. */
    private static List<String> totalCells(List<Row> rows, String label) {
        return messageCells(rows, label, "", "");
    }

    /** Returns the cells of a line in the table of messages. Its numbers are the sums over these rows. */
    private static List<String> messageCells(List<Row> rows, String type, String places, String outcomes) {
        long count = rows.stream().mapToLong(Row::count).sum();
        String perOperation = Figures.digits(rows.stream().mapToDouble(Row::perOperation).sum());
        String bytesPerOperation = Figures.digits(rows.stream().mapToDouble(Row::bytesPerOperation).sum());
        return List.of(withCommas(count), perOperation, bytesPerOperation, type, places, outcomes);
    }

    /** Returns what became of the messages of a row, with a line for each fact, such as {@code 12 % were lost}. */
    private String describeOutcomes(Row row) {
        List<String> facts = new ArrayList<>();
        for (Map.Entry<String, Long> error : row.refused().entrySet()) {
            long count = error.getValue();
            Optional<String> percent = percentage(count, row.count());
            if (percent.isPresent()) {
                facts.add(withCommas(count) + " (" + percent.get() + ") got error " + Printable.brief(error.getKey()));
            }
        }
        percentage(row.lost(), row.count()).ifPresent(percent -> facts.add(percent + " were lost"));
        percentage(row.repeated(), row.count())
                .ifPresent(percent -> facts.add(percent + " repeat the body of an earlier one"));
        percentage(row.afterLoss(), row.count()).ifPresent(percent -> facts.add(percent + " follow a lost copy"));
        percentageOfSample(row.useless()).ifPresent(percent -> facts.add(percent + " changed nothing"));
        describeLateReplies(row).ifPresent(facts::add);

        row.perRequest().forEach((request, count) -> facts.add(Figures.digits(count) + " per " + request));
        return String.join("\n", facts);
    }

    /**
     * Returns how many replies came after their timeout, or else how many came after a retry. Both numbers suggest a
     * timeout that is too short, so one is enough.
     */
    private static Optional<String> describeLateReplies(Row row) {
        Optional<String> timedOut = percentageOfSample(row.timedOut());
        if (timedOut.isPresent()) {
            return Optional.of(timedOut.get() + " came after their timeout");
        }
        return percentage(row.afterRetry(), row.count()).map(percent -> percent + " came after a retry");
    }

    /** Returns a text such as {@code 40 % of a sample of 200}; nothing if the sample or the percentage is too small. */
    private static Optional<String> percentageOfSample(Share sample) {
        if (sample.sampled() < MIN_SAMPLE_SIZE) {
            return Optional.empty();
        }
        return percentage(sample.count(), sample.sampled())
                .map(percent -> percent + " of a sample of " + sample.sampled());
    }

    /** Returns a text such as {@code 12 %}, or nothing if it would round to 0 %. A part never rounds up to 100 %. */
    private static Optional<String> percentage(long part, long total) {
        long maxPercent = part < total ? 99 : 100;
        long percent = Math.min(Math.round(100.0 * part / total), maxPercent);
        return percent == 0 ? Optional.empty() : Optional.of(percent + " %");
    }

    private static String withCommas(long count) {
        return String.format(Locale.ROOT, "%,d", count);
    }

    // ---- where the time went ----

    /** Adds the hops on which a value reached the last node, in their order. A long route has only its slowest hops. */
    private static void addRoute(Page.Builder page, Route route) {
        Comparator<Route.Hop> slowestFirst =
                Comparator.comparingLong(hop -> -(hop.waitedNanos() + hop.travelledNanos()));
        List<Route.Hop> slowest = route.hops().stream().sorted(slowestFirst).limit(MAX_HOPS).toList();
        List<List<String>> rows = route.hops().stream().filter(slowest::contains).map(CostSection::hopCells).toList();
        page.add(new Block.Tabular(new Table(ROUTE_COLUMNS, rows).withoutEmptyColumns()));
        if (route.hops().size() > MAX_HOPS) {
            page.line("  (the " + MAX_HOPS + " longest of " + route.hops().size() + " hops)");
        }
    }

    /** Returns the lines that have sent the messages of the route, and the lines that have begun its waits. */
    private static List<SourceLine> sourceLinesOf(Route route) {
        List<SourceLine> lines = new ArrayList<>();
        route.hops().forEach(hop -> lines.addAll(hop.sentAt()));
        for (Route.Hop hop : route.hops()) {
            hop.endedBy().flatMap(Route.Waker::setAt).ifPresent(lines::add);
        }
        return lines;
    }

    private static List<String> hopCells(Route.Hop hop) {
        return List.of(
                Times.exact(hop.sentNanos()),
                Long.toString(Route.millis(hop.waitedNanos())),
                Long.toString(Route.millis(hop.travelledNanos())),
                hop.src() + " → " + hop.dest(),
                shortType(hop.type()),
                formatSourceLines(hop.sentAt()),
                describeWait(hop));
    }

    /**
     * Returns what the sender of a hop waited for, such as {@code a timer, line 24}, or "" if that is unknown. The line
     * gets its file name only if the message was sent from another file.
     */
    private static String describeWait(Route.Hop hop) {
        if (hop.endedBy().isEmpty()) {
            return "";
        }
        Route.Waker waker = hop.endedBy().get();
        String cause = Printable.brief(waker.text());
        if (waker.setAt().isEmpty()) {
            return cause;
        }
        SourceLine setAt = waker.setAt().get();
        boolean isInSameFile = hop.sentAt().stream().anyMatch(sentAt -> sentAt.file().equals(setAt.file()));
        return cause + ", " + (isInSameFile ? "line " + setAt.line() : formatSourceLines(List.of(setAt)));
    }

    // ---- cells of both tables ----

    private static String shortType(String type) {
        return Printable.truncated(Printable.text(type), MAX_TYPE_LENGTH);
    }

    /** Returns source lines in a short form, such as {@code node.java:21,34}. Files are sorted by name. */
    private static String formatSourceLines(List<SourceLine> lines) {
        SortedMap<String, List<String>> numbersByFile = new TreeMap<>();
        for (SourceLine line : lines) {
            String fileName = new File(line.file()).getName();
            numbersByFile.computeIfAbsent(fileName, _ -> new ArrayList<>()).add(Integer.toString(line.line()));
        }

        List<String> places = new ArrayList<>();
        numbersByFile.forEach((file, numbers) -> places.add(Printable.text(file) + ":" + String.join(",", numbers)));
        return String.join(" ", places);
    }
}
