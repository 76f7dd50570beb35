package bench.cli.print;

import module java.base;
import bench.base.text.Nouns;
import bench.run.result.Reason;
import bench.search.seeds.Tally;
import bench.search.soak.Soak;

/** What a soak has found: a table in Markdown that is also readable as it stands, and each violation below it. */
public final class SoakTable {

    private static final int MOST_NAMED = 20;
    /** The last one is left out if there is no warning. */
    private static final List<String> COLUMNS =
            List.of("challenge", "runs", "operations", "messages", "faults injected", "violations", "warnings");

    /** By title, which begins with the level. */
    private final Map<String, Tally> totals = new TreeMap<>();
    private final Function<List<String>, Optional<Soak.Task>> tasks;

    public SoakTable(Function<List<String>, Optional<Soak.Task>> tasks, List<Tally> totals) {
        this.tasks = tasks;
        totals.forEach(total -> this.totals.put(tasks.apply(total.command()).map(Soak.Task::title)
                .orElse(String.join(" ", total.command())), total));
    }

    public void print(PrintStream out) {
        List<List<String>> rows = new ArrayList<>(List.of(COLUMNS));
        totals.forEach((title, total) -> rows.add(List.of(title, number(total.ran()),
                number(total.counts().operations()), number(total.counts().messages()),
                number(total.counts().faults()), number(total.failures().size()),
                number(total.warnings().size()))));
        boolean hasWarnings = totals.values().stream().anyMatch(total -> !total.warnings().isEmpty());
        List<Integer> widths = IntStream.range(0, COLUMNS.size() - (hasWarnings ? 0 : 1)).mapToObj(column ->
                rows.stream().map(row -> row.get(column).length()).max(Integer::compare).orElseThrow()).toList();
        List<String> rule = new ArrayList<>(widths.stream().map(width -> "-".repeat(width - 1) + ":").toList());
        rule.set(0, "-".repeat(widths.getFirst()));
        rows.add(1, rule);
        String format = "| %-" + widths.getFirst() + "s |"
                + widths.stream().skip(1).map(width -> " %" + width + "s |").collect(Collectors.joining());
        rows.forEach(row -> out.println(format.formatted(row.toArray())));
        totals.forEach((title, total) -> {
            printFailures(out, title, total);
            printWarnings(out, title, total);
        });
    }

    private static String number(long number) {
        return "%,d".formatted(number);
    }

    /** Each run that was not valid, with the command that repeats it. */
    private void printFailures(PrintStream out, String title, Tally total) {
        for (Tally.Failure failure : total.failures().stream().limit(MOST_NAMED).toList()) {
            out.println("\n✗ " + title + ", run " + failure.seed() + ": " + failure.describe());
            Optional.ofNullable(failure.test()) // earlier versions have not written it down
                    .or(() -> repeat(total, failure.seed()))
                    .ifPresent(command -> out.println("  " + command));
        }
        if (total.failures().size() > MOST_NAMED) {
            out.println("\n  and " + (total.failures().size() - MOST_NAMED) + " more");
        }
        total.leniency().ifPresent(note -> out.println("\n  " + note));
    }

    /** Each warning, with the command that repeats the first run that has it. */
    private void printWarnings(PrintStream out, String title, Tally total) {
        Map<String, List<Long>> runs = total.warnings().keySet().stream()
                .collect(Collectors.groupingBy(total.warnings()::get, LinkedHashMap::new, Collectors.toList()));
        runs.forEach((warning, some) -> {
            out.println("\n! " + title + ", run " + some.getFirst()
                    + (some.size() > 1 ? " and " + (some.size() - 1) + " more" : "") + ": valid, but " + warning);
            repeat(total, some.getFirst()).ifPresent(command -> out.println("  " + command));
        });
    }

    private Optional<String> repeat(Tally total, long run) {
        return tasks.apply(total.command()).map(task -> task.repeat(run));
    }

    /** Says how many runs are missing up to the end of the last piece, and returns that. */
    public long printMissing(PrintStream out) {
        totals.forEach((title, total) -> {
            if (total.unseen() > 0) {
                out.println("\nMissing     " + Nouns.count(total.unseen(), "run") + " of " + title);
            }
        });
        return totals.values().stream().mapToLong(Tally::unseen).sum();
    }

    public Reason worst() {
        return Reason.worst(totals.values().stream().map(Tally::worst));
    }
}
