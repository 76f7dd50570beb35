package bench.cli.print;

import module java.base;
import bench.base.term.TerminalStream;
import bench.base.text.LineWrapper;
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

/** Prints where the messages and the time of a run went. The report has all of it. */
public record ProfilePrinter(TerminalStream out, Profile profile) {
    private static final int ROWS_OF_A_PASS = 4;
    private static final int ROWS_OF_A_FAILURE = 6;
    private static final int MAX_HOPS = 12;
    private static final int MAX_TYPE_LENGTH = 28;
    private static final int MIN_NOTE_COLUMNS = 24;

    /** A share of fewer messages says little. */
    private static final int MIN_SAMPLE = 10;

    /** Prints the findings of a run that has failed by its cost, and what is behind them. */
    public void printFailure(Explanations findings) {
        new FindingPrinter(out).printSentences(findings);
        List<SourceLine> lines = new ArrayList<>();
        for (Explanation limit : findings.errors()) {
            Stream.concat(profile.medianValue().stream(), profile.slowestValues().stream())
                    .filter(route -> route.value().equals(limit.value()))
                    .findFirst()
                    .ifPresent(route -> {
                        if (limit != findings.errors().getFirst()) {
                            limit.lines().forEach(line -> out.println("\n" + out.fitted("  " + line, 2)));
                        }
                        printHops(route);
                        route.hops().forEach(hop -> lines.addAll(hop.sentAt()));
                        route.hops().forEach(hop -> hop.endedBy().flatMap(Route.Waker::setAt).ifPresent(lines::add));
                    });
        }
        printRows(ROWS_OF_A_FAILURE).forEach(row -> lines.addAll(row.sentAt()));
        printCode(lines);
    }

    void printLargestRows() {
        printRows(ROWS_OF_A_PASS);
    }

    /** @param costs by the heading of their column */
    void printComparison(SequencedMap<String, Cost> costs) {
        List<List<String>> table = new ArrayList<>();
        table.add(Stream.concat(Stream.of(""), costs.keySet().stream()).toList());
        List<Map<String, Double>> columns = costs.values().stream().<Map<String, Double>>map(Cost::metrics).toList();
        columns.getFirst()
                .keySet()
                .forEach(name ->
                        table.add(
                                Stream.concat(
                                                Stream.of(Printable.text(name)),
                                                columns.stream()
                                                        .map(column ->
                                                                column.containsKey(name)
                                                                        ? Figures.digits(column.get(name))
                                                                        : ""))
                                        .toList()));
        print(table, column -> column > 0);
    }

    /** Returns those that it has printed. The replies of services share a row. */
    private List<Row> printRows(int maxRows) {
        Predicate<Row> isOfService = row -> row.isReply() && !row.service().isEmpty();
        List<Row> shown = profile.messages().stream().filter(isOfService.negate()).limit(maxRows).toList();
        List<List<String>> table = new ArrayList<>();
        table.add(List.of("messages", "per op", "bytes/op", "type", "sent at", "what became of them"));
        shown.forEach(row ->
                table.add(
                        cells(
                                List.of(row),
                                Printable.truncated(Printable.text(row.type()), MAX_TYPE_LENGTH)
                                        + (row.service().isEmpty() ? "" : " to " + row.service()),
                                place(row.sentAt()),
                                fate(row))));
        profile.messages().stream()
                .filter(row -> !shown.contains(row))
                .collect(Collectors.partitioningBy(isOfService))
                .forEach((areReplies, rest) -> {
                    if (!rest.isEmpty()) {
                        table.add(
                                cells(
                                        rest,
                                        areReplies ? "their replies" : Nouns.count(rest.size(), "more row"),
                                        "",
                                        ""));
                    }
                });
        if (table.size() > 1) {
            print(table, column -> column < 3);
        }
        return shown;
    }

    private static List<String> cells(List<Row> rows, String type, String place, String fate) {
        return List.of(
                String.format(Locale.ROOT, "%,d", rows.stream().mapToLong(Row::count).sum()),
                Figures.digits(rows.stream().mapToDouble(Row::perOperation).sum()),
                Figures.digits(rows.stream().mapToDouble(Row::bytesPerOperation).sum()),
                type,
                place,
                fate);
    }

    private String fate(Row row) {
        List<String> facts = new ArrayList<>();
        row.refused()
                .forEach((code, count) ->
                        share(count, row.count())
                                .ifPresent(share ->
                                        facts.add(
                                                String.format(
                                                        Locale.ROOT,
                                                        "%,d (%s) got error %s",
                                                        count,
                                                        share,
                                                        Printable.brief(code)))));
        share(row.lost(), row.count()).ifPresent(share -> facts.add(share + " were lost"));
        boolean mayResend = profile.messages().stream().anyMatch(it -> it.type().equals(row.type()) && it.lost() > 0);
        share(row.repeated(), row.count())
                .ifPresent(share ->
                        facts.add(share + " repeat an earlier one" + (mayResend ? ", which may have been lost" : "")));
        share(row.useless()).ifPresent(share -> facts.add(share + " changed nothing"));
        share(row.timedOut())
                .map(share -> share + " came after their timeout")
                .or(() -> share(row.afterRetry(), row.count()).map(share -> share + " came after a retry"))
                .ifPresent(facts::add);
        row.perRequest().forEach((request, count) -> facts.add(Figures.digits(count) + " per " + request));
        return String.join("; ", facts);
    }

    private static Optional<String> share(Share sample) {
        return share(sample.count(), sample.sampled())
                .filter(_ -> sample.sampled() >= MIN_SAMPLE)
                .map(share -> share + " of a sample of " + sample.sampled());
    }

    /** Empty if it is below half a percent. Only all are 100 %. */
    private static Optional<String> share(long part, long all) {
        long percent = Math.min(Math.round(100.0 * part / all), part < all ? 99 : 100);
        return percent == 0 ? Optional.empty() : Optional.of(percent + " %");
    }

    /** Of a long route, it prints the hops that took longest. */
    private void printHops(Route route) {
        List<Route.Hop> longest =
                route.hops().stream()
                        .sorted(Comparator.comparingLong(hop -> -hop.waitedNanos() - hop.travelledNanos()))
                        .limit(MAX_HOPS)
                        .toList();
        List<List<String>> table = new ArrayList<>();
        table.add(List.of("sent (s)", "waited (ms)", "travelled (ms)", "hop", "type", "sent at", "waited for"));
        route.hops().stream()
                .filter(longest::contains)
                .forEach(hop ->
                        table.add(
                                List.of(
                                        Times.exact(hop.sentNanos()),
                                        "" + Route.millis(hop.waitedNanos()),
                                        "" + Route.millis(hop.travelledNanos()),
                                        hop.src() + " → " + hop.dest(),
                                        Printable.truncated(Printable.text(hop.type()), MAX_TYPE_LENGTH),
                                        place(hop.sentAt()),
                                        hop.endedBy().map(waker -> describe(waker, hop)).orElse(""))));
        print(table, column -> column < 3);
        if (route.hops().size() > MAX_HOPS) {
            out.println("  (the " + MAX_HOPS + " longest of " + route.hops().size() + " hops)");
        }
    }

    /** Such as {@code a timer, line 24}, if that is in the file that has sent the message. */
    private static String describe(Route.Waker waker, Route.Hop hop) {
        String text = Printable.brief(waker.text());
        if (!(waker.setAt().orElse(null) instanceof SourceLine line)) {
            return text;
        }
        boolean isInSameFile = hop.sentAt().stream().anyMatch(other -> other.file().equals(line.file()));
        return text + ", " + (isInSameFile ? "line " + line.line() : place(List.of(line)));
    }

    /** Such as {@code node.java:21,34}. */
    private static String place(List<SourceLine> lines) {
        return lines.stream()
                .collect(
                        Collectors.groupingBy(
                                line -> new File(line.file()).getName(),
                                TreeMap::new,
                                Collectors.mapping(line -> Integer.toString(line.line()), Collectors.joining(","))))
                .entrySet()
                .stream()
                .map(file -> Printable.text(file.getKey()) + ":" + file.getValue())
                .collect(Collectors.joining(" "));
    }

    private void printCode(List<SourceLine> lines) {
        Map<Frame, String> marks = new HashMap<>();
        lines.forEach(line -> marks.put(new Frame(line.file(), line.line()), ">"));
        List<Trace.Code> code =
                profile.listing().stream().map(line -> new Trace.Code(line.file(), line.line(), line.text())).toList();
        if (!lines.isEmpty()) {
            out.println();
        }
        new CodeExcerpts(code, marks, out.columns())
                .rows(marks.keySet(), CodeExcerpts.LINES_AROUND_A_SEND, "")
                .forEach(out::println);
    }

    /** Leaves out a column that has only its heading, and wraps the last one. */
    private void print(List<List<String>> table, IntPredicate isNumber) {
        int[] columns =
                IntStream.range(0, table.getFirst().size())
                        .filter(column -> table.stream().skip(1).anyMatch(row -> !row.get(column).isEmpty()))
                        .toArray();
        out.println();
        for (List<String> row : table) {
            StringBuilder line = new StringBuilder();
            int indent = 0;
            for (int column : columns) {
                int width = table.stream().mapToInt(other -> other.get(column).length()).max().orElseThrow();
                indent = line.append("  ").length();
                line.append(((isNumber.test(column) ? "%" : "%-") + width + "s").formatted(row.get(column)));
            }
            printRow(line.substring(0, indent), line.substring(indent).stripTrailing());
        }
    }

    /** If the others leave too little room, the last cell begins on the next line. */
    private void printRow(String others, String last) {
        int room = out.columns() - others.length();
        if (room < Math.min(last.length(), MIN_NOTE_COLUMNS) && !last.isEmpty() && !others.isBlank()) {
            out.println(others.stripTrailing());
            printRow(" ".repeat(Math.max(0, out.columns() - 2 * MIN_NOTE_COLUMNS)), last);
            return;
        }
        String rows = wrapped(last, Math.max(MIN_NOTE_COLUMNS, room));
        out.println((others + rows.replace("\n", "\n" + " ".repeat(others.length()))).stripTrailing());
    }

    /** Breaks between facts before it breaks within one. */
    private static String wrapped(String facts, int columns) {
        return facts.length() <= columns
                ? facts
                : Stream.of(facts.split("; "))
                        .map(fact -> LineWrapper.wrap(fact, 2, columns))
                        .collect(Collectors.joining("\n"));
    }
}
