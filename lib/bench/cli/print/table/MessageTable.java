package bench.cli.print.table;

import module java.base;
import bench.base.text.Nouns;
import bench.base.text.Printable;
import bench.base.text.Table;
import bench.base.text.Table.Column;
import bench.report.cost.Profile;
import bench.report.cost.Profile.Row;
import bench.report.cost.Profile.Share;
import bench.run.result.Figures;

/**
 * The table of a run's profile that says where the messages went. It has a {@link Row} for each type of message and the
 * source lines that send it. Only the largest rows are shown. The others are added up in two lines: one for the replies
 * of services such as lin-kv, and one for the rest.
 *
 * @param maxRows how many rows are shown individually
 */
public record MessageTable(Profile profile, int maxRows) {

    private static final List<Column> COLUMNS =
            List.of(
                    Column.number("messages"),
                    Column.number("per op"),
                    Column.number("bytes/op"),
                    Column.text("type"),
                    Column.text("sent at"),
                    Column.text("what became of them"));

    /** The smallest sample of messages for which a percentage is printed. A smaller sample says too little. */
    private static final int MIN_SAMPLE_SIZE = 10;

    /** Returns the rows that the table shows individually. */
    public List<Row> largestRows() {
        return rowsOfNodes().stream().limit(maxRows).toList();
    }

    /** Returns the table. It has no rows if the run had no messages. */
    public Table toTable() {
        List<Row> largest = largestRows();
        List<Row> smaller = rowsOfNodes().stream().filter(row -> !largest.contains(row)).toList();
        List<Row> serviceReplies = profile.messages().stream().filter(MessageTable::isServiceReply).toList();

        List<List<String>> table = new ArrayList<>();
        for (Row row : largest) {
            String type = ProfileCells.shortType(row.type()) + (row.service().isEmpty() ? "" : " to " + row.service());
            String places = ProfileCells.formatSourceLines(row.sentAt());
            table.add(messageCells(List.of(row), type, places, describeOutcomes(row)));
        }
        if (!smaller.isEmpty()) {
            table.add(totalCells(smaller, Nouns.count(smaller.size(), "more row")));
        }
        if (!serviceReplies.isEmpty()) {
            table.add(totalCells(serviceReplies, "their replies"));
        }
        return new Table(COLUMNS, table).withoutEmptyColumns();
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

        String repeats = " repeat an earlier one" + (hasLosses(row.type()) ? ", which may have been lost" : "");
        percentage(row.repeated(), row.count()).ifPresent(percent -> facts.add(percent + repeats));
        percentageOfSample(row.useless()).ifPresent(percent -> facts.add(percent + " changed nothing"));
        describeLateReplies(row).ifPresent(facts::add);

        row.perRequest().forEach((request, count) -> facts.add(Figures.digits(count) + " per " + request));
        return String.join("\n", facts);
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

    private static String withCommas(long count) {
        return String.format(Locale.ROOT, "%,d", count);
    }
}
