package bench.cli.print;

import module java.base;
import bench.base.term.TerminalStream;
import bench.base.text.Nouns;
import bench.base.text.Printable;
import bench.base.text.Times;
import bench.finding.Frame;
import bench.report.cost.Cost;
import bench.report.cost.Profile;
import bench.report.cost.Profile.Row;
import bench.report.cost.Profile.Share;
import bench.report.cost.Profile.SourceLine;
import bench.report.cost.Route;
import bench.report.explain.Explanation;
import bench.report.explain.Explanations;
import bench.report.explain.trace.Trace;
import bench.report.explain.trace.print.CodeExcerpts;
import bench.run.result.Figures;

/**
 * Prints the main parts of a run's profile, which says where the messages and the time went. The HTML report has the
 * whole profile. There are two kinds of table:
 *
 * <ul>
 *   <li>The table of messages has a {@link Row} for each type of message and the source lines that send it.
 *   <li>A {@link Route} lists the hops on which one broadcast value reached the last node.
 * </ul>
 */
public record ProfilePrinter(TerminalStream out, Profile profile) {

    // How many of the largest rows of messages are printed. The remaining ones are added up.
    private static final int MAX_ROWS_AFTER_PASS = 4;
    private static final int MAX_ROWS_AFTER_FAILURE = 6;

    /** Of a longer route, only this many of the slowest hops are printed. */
    private static final int MAX_HOPS = 12;

    /** A longer message type is truncated, to leave room for the other columns. */
    private static final int MAX_TYPE_LENGTH = 28;

    /** A percentage of a smaller sample of messages says too little to be printed. */
    private static final int MIN_SAMPLE_SIZE = 10;

    /** The table of messages and the table of hops both begin with this many columns of numbers. */
    private static final int NUMBER_COLUMNS = 3;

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
            printHops(route.get());
            namedLines.addAll(sourceLinesOf(route.get()));
        }

        List<Row> printedRows = printMessages(MAX_ROWS_AFTER_FAILURE);
        printedRows.forEach(row -> namedLines.addAll(row.sentAt()));
        printCode(namedLines);
    }

    /** Prints a short table of messages, for a run that has passed. */
    void printLargestRows() {
        printMessages(MAX_ROWS_AFTER_PASS);
    }

    /**
     * Prints the metrics of several runs side by side. The first run decides which metrics are listed.
     *
     * @param costs the cost of each run, by the heading of its column
     */
    void printComparison(SequencedMap<String, Cost> costs) {
        List<String> headings = new ArrayList<>(costs.keySet());
        headings.addFirst("");
        List<List<String>> table = new ArrayList<>();
        table.add(headings);

        List<SequencedMap<String, Double>> metricsOfRuns = costs.values().stream().map(Cost::metrics).toList();
        for (String name : metricsOfRuns.getFirst().keySet()) {
            List<String> row = new ArrayList<>();
            row.add(Printable.text(name));
            for (Map<String, Double> metrics : metricsOfRuns) {
                row.add(metrics.containsKey(name) ? Figures.digits(metrics.get(name)) : "");
            }
            table.add(row);
        }

        IntPredicate isNumberColumn = column -> column > 0; // the first column has the names of the metrics
        new TablePrinter(out).print(table, isNumberColumn);
    }

    /**
     * Prints the table of messages, and returns the rows that it shows individually. The other rows are added up in two
     * lines: one for the replies of services such as lin-kv, and one for the rest.
     */
    private List<Row> printMessages(int maxRows) {
        List<Row> serviceReplies = profile.messages().stream().filter(ProfilePrinter::isServiceReply).toList();
        List<Row> ordinary = profile.messages().stream().filter(row -> !isServiceReply(row)).toList();
        List<Row> largest = ordinary.stream().limit(maxRows).toList();
        List<Row> smaller = ordinary.stream().filter(row -> !largest.contains(row)).toList();

        List<List<String>> table = new ArrayList<>();
        table.add(List.of("messages", "per op", "bytes/op", "type", "sent at", "what became of them"));
        for (Row row : largest) {
            String type = shortType(row.type()) + (row.service().isEmpty() ? "" : " to " + row.service());
            table.add(messageCells(List.of(row), type, describePlaces(row.sentAt()), describeOutcomes(row)));
        }
        if (!smaller.isEmpty()) {
            table.add(totalCells(smaller, Nouns.count(smaller.size(), "more row")));
        }
        if (!serviceReplies.isEmpty()) {
            table.add(totalCells(serviceReplies, "their replies"));
        }

        boolean hasMessages = table.size() > 1;
        if (hasMessages) {
            printTable(table);
        }
        return largest;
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

    /** Returns what became of the messages of a row, such as {@code 12 % were lost; 4 per broadcast}. */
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

        String repeats = " repeat an earlier one" + (hasLosses(row.type()) ? ", which may have been lost" : "");
        percentage(row.repeated(), row.count()).ifPresent(percent -> facts.add(percent + repeats));
        percentageOfSample(row.useless()).ifPresent(percent -> facts.add(percent + " changed nothing"));
        describeLateReplies(row).ifPresent(facts::add);

        row.perRequest().forEach((request, count) -> facts.add(Figures.digits(count) + " per " + request));
        return String.join("; ", facts);
    }

    /** Whether any message of this type was lost, wherever it was sent. Sending it again may then be necessary. */
    private boolean hasLosses(String type) {
        return profile.messages().stream().anyMatch(row -> row.type().equals(type) && row.lost() > 0);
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

    /** Returns the route of a value. The profile has routes only for the median value and for the slowest values. */
    private Optional<Route> routeOf(String value) {
        return Stream.concat(profile.medianValue().stream(), profile.slowestValues().stream())
                .filter(route -> route.value().equals(value))
                .findFirst();
    }

    /** Prints the hops of a route in their order. Of a long route, prints only the slowest hops. */
    private void printHops(Route route) {
        Comparator<Route.Hop> slowestFirst =
                Comparator.comparingLong(hop -> -(hop.waitedNanos() + hop.travelledNanos()));
        List<Route.Hop> slowest = route.hops().stream().sorted(slowestFirst).limit(MAX_HOPS).toList();

        List<List<String>> table = new ArrayList<>();
        table.add(List.of("sent (s)", "waited (ms)", "travelled (ms)", "hop", "type", "sent at", "waited for"));
        for (Route.Hop hop : route.hops()) {
            if (slowest.contains(hop)) {
                table.add(hopCells(hop));
            }
        }
        printTable(table);

        if (route.hops().size() > MAX_HOPS) {
            out.println("  (the " + MAX_HOPS + " longest of " + route.hops().size() + " hops)");
        }
    }

    private static List<String> hopCells(Route.Hop hop) {
        return List.of(
                Times.exact(hop.sentNanos()),
                Long.toString(Route.millis(hop.waitedNanos())),
                Long.toString(Route.millis(hop.travelledNanos())),
                hop.src() + " → " + hop.dest(),
                shortType(hop.type()),
                describePlaces(hop.sentAt()),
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
        return cause + ", " + (isInSameFile ? "line " + setAt.line() : describePlaces(List.of(setAt)));
    }

    /** Returns the lines that have sent the messages of a route, and the lines that have begun its waits. */
    private static List<SourceLine> sourceLinesOf(Route route) {
        List<SourceLine> lines = new ArrayList<>();
        route.hops().forEach(hop -> lines.addAll(hop.sentAt()));
        for (Route.Hop hop : route.hops()) {
            hop.endedBy().flatMap(Route.Waker::setAt).ifPresent(lines::add);
        }
        return lines;
    }

    /** Returns source lines in a short form, such as {@code node.java:21,34}. Files are sorted by name. */
    private static String describePlaces(List<SourceLine> lines) {
        SortedMap<String, List<String>> numbersByFile = new TreeMap<>();
        for (SourceLine line : lines) {
            String fileName = new File(line.file()).getName();
            numbersByFile.computeIfAbsent(fileName, _ -> new ArrayList<>()).add(Integer.toString(line.line()));
        }

        List<String> places = new ArrayList<>();
        numbersByFile.forEach((file, numbers) -> places.add(Printable.text(file) + ":" + String.join(",", numbers)));
        return String.join(" ", places);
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
        excerpts.rows(marks.keySet(), CodeExcerpts.LINES_AROUND_A_SEND, "").forEach(out::println);
    }

    private void printTable(List<List<String>> table) {
        new TablePrinter(out).print(table, column -> column < NUMBER_COLUMNS);
    }

    private static String shortType(String type) {
        return Printable.truncated(Printable.text(type), MAX_TYPE_LENGTH);
    }

    private static String withCommas(long count) {
        return String.format(Locale.ROOT, "%,d", count);
    }
}
