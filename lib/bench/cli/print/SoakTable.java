package bench.cli.print;

import module java.base;
import bench.base.term.TerminalStream;
import bench.base.text.Nouns;
import bench.base.text.Table;
import bench.course.LevelSoak;
import bench.report.explain.FindingText;
import bench.run.SimVersion;
import bench.run.result.StricterCheck;
import bench.scenario.SeedText;
import bench.search.seeds.Series;
import bench.search.seeds.Tally;

/** What a soak has found: a table in Markdown that is also readable as it stands, and each violation below it. */
public final class SoakTable {

    private static final int MOST_NAMED = 20;
    private static final List<Column> COLUMNS = List.of(
            new Column("runs", Tally::ran, true),
            new Column("operations", total -> total.counts().operations(), true),
            new Column("messages", total -> total.counts().messages(), true),
            new Column("faults injected", total -> total.counts().faults(), true),
            new Column("violations", total -> failures(total, false).size(), true),
            new Column("no verdict", total -> failures(total, true).size(), false),
            new Column("warnings", total -> total.warnings().size(), false));

    /** By title, which begins with the level. */
    private final Map<String, Tally> totals = new TreeMap<>();
    private final Function<List<String>, Optional<Series>> seriesByCommand;

    /** @param isAlwaysShown if not, the column is left out where all its counts are 0 */
    private record Column(String name, ToLongFunction<Tally> count, boolean isAlwaysShown) {
    }

    public SoakTable(Function<List<String>, Optional<Series>> seriesByCommand, List<Tally> totals) {
        this.seriesByCommand = seriesByCommand;
        for (Tally total : totals) {
            this.totals.put(LevelSoak.parse(total.command()).map(LevelSoak::title)
                    .filter(title -> !this.totals.containsKey(title))
                    .orElse(String.join(" ", total.command())), total);
        }
    }

    public void print(TerminalStream out) {
        List<Column> columns = COLUMNS.stream().filter(column -> column.isAlwaysShown
                || totals.values().stream().mapToLong(column.count).sum() > 0).toList();
        List<Table.Column> headings = new ArrayList<>(List.of(Table.Column.text("challenge")));
        columns.forEach(column -> headings.add(Table.Column.number(column.name)));
        List<List<String>> rows = new ArrayList<>();
        totals.forEach((title, total) ->
                rows.add(row(title, columns.stream().map(column -> "%,d".formatted(column.count.applyAsLong(total))))));
        out.println(new Table(headings, rows).alignedMarkdown());
        totals.forEach((title, total) -> {
            printFailures(out, "✗ " + title, total, failures(total, false));
            StricterCheck.notes(total.failures().stream().map(Tally.Failure::reason).toList()).forEach(note ->
                    out.println("\n  Note: " + String.join(" ", FindingText.of(note).text())));
            printFailures(out, "? " + title, total, failures(total, true));
            printWarnings(out, title, total);
        });
    }

    private static List<String> row(String first, Stream<String> others) {
        return Stream.concat(Stream.of(first), others).toList();
    }

    /** The runs that were not valid: either those without a verdict, or all others. */
    private static List<Tally.Failure> failures(Tally total, boolean withoutVerdict) {
        return total.failures().stream().filter(failure -> failure.hasNoVerdict() == withoutVerdict).toList();
    }

    /** Each of these runs, with the command that repeats it. */
    private void printFailures(TerminalStream out, String heading, Tally total, List<Tally.Failure> failures) {
        for (Tally.Failure failure : failures.stream().limit(MOST_NAMED).toList()) {
            out.println("\n" + heading + ", run " + failure.seed() + ": " + describe(failure));
            failure.repeatCommand() // earlier versions have not written it down
                    .or(() -> repeat(total, failure.seed()))
                    .ifPresent(command -> out.println("  " + labelled(command, total)));
        }
        if (failures.size() > MOST_NAMED) {
            out.println("\n  and " + (failures.size() - MOST_NAMED) + " more");
        }
    }

    /** Returns a text such as {@code broken: n0 did not answer init within 10 s}. */
    private static String describe(Tally.Failure failure) {
        String verdict = failure.hasNoVerdict() ? "no verdict" : failure.reason().toString();
        String cause = failure.mayBeChance() ? "a single duplicate can be chance" : failure.cause();
        return cause.isEmpty() ? verdict : verdict + ": " + cause;
    }

    /** Each warning, with the command that repeats the first run that has it. */
    private void printWarnings(TerminalStream out, String title, Tally total) {
        Map<String, List<Long>> runs = total.warnings().keySet().stream()
                .collect(Collectors.groupingBy(total.warnings()::get, LinkedHashMap::new, Collectors.toList()));
        runs.forEach((warning, some) -> {
            out.println("\n! " + title + ", run " + some.getFirst()
                    + (some.size() > 1 ? " and " + (some.size() - 1) + " more" : "") + ": valid, but " + warning);
            repeat(total, some.getFirst()).ifPresent(command -> out.println("  " + labelled(command, total)));
        });
    }

    private static String labelled(String command, Tally total) {
        return SeedText.shorten(command, SimVersion.ofStored(total.command()));
    }

    private Optional<String> repeat(Tally total, long run) {
        return seriesByCommand.apply(total.command()).map(series -> series.repeatCommand(run));
    }

    /** Says how many runs of each level are missing, up to the end of the last piece. */
    public void printMissing(TerminalStream out) {
        totals.forEach((title, total) -> {
            if (total.unseen() > 0) {
                Page.builder().gap().fact("Missing", Nouns.count(total.unseen(), "run") + " of " + title).print(out);
            }
        });
    }
}
