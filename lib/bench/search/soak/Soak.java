package bench.search.soak;

import module java.base;
import bench.base.os.ShutdownHook;
import bench.base.term.StatusLine.ProgressBar;
import bench.base.text.Nouns;
import bench.check.Status;
import bench.program.ShellWords;
import bench.scenario.CommandWriter;
import bench.search.pool.Crew;
import bench.search.seeds.Seeds;
import bench.search.seeds.Tally;
import bench.search.seeds.Variants;

/**
 * Does many runs of challenges on all cores, a piece at a time. What it has found is printed at its end, or when Ctrl-C
 * or another signal ends it.
 */
public final class Soak {

    private final Map<Task, List<Seeds>> work = new LinkedHashMap<>();
    private final Function<List<String>, Optional<Task>> tasks;
    private final Ledger ledger;
    private final Crew.Listener sink;
    private final boolean hasTable;
    private final long all;
    private final PrintStream out = System.out;
    private final ProgressBar bar;
    private final long startNanos = System.nanoTime();
    /** The runs of pieces that have not ended, by their numbers. */
    private final Map<Long, Tally> unfinished = new HashMap<>();
    private long ran;
    private int failed;
    private boolean isPrinted;

    /**
     * A challenge to soak, and the program that plays it, with the arguments of its nodes.
     *
     * @param command the words after {@code maelstrom} that soak it
     * @param title   what a table calls it
     * @param bin     for {@code --bin}
     */
    public record Task(List<String> command, String title, String bin, List<String> args, Variants variants) {

        /** The command line that repeats one run. */
        String repeat(long run) {
            return "maelstrom " + ShellWords.join(CommandWriter.write(variants.test(run), true,
                    List.of("--bin", bin, "--engine", "sim"), args));
        }
    }

    /**
     * @param tasks    knows what a command in a ledger has soaked; empty if there is no such challenge
     * @param wanted   the numbers of the runs that each task gets
     * @param ledger   what has run before; this is not repeated
     * @param sink     takes finished pieces, too
     * @param hasTable false for a part of a soak, which only prints its pieces
     */
    public Soak(List<Task> work, Function<List<String>, Optional<Task>> tasks, Seeds wanted, Ledger ledger,
                Crew.Listener sink, boolean hasTable) {
        work.forEach(task -> this.work.put(task, ledger.remaining(task.command(), wanted)));
        this.tasks = tasks;
        this.ledger = ledger;
        this.sink = sink;
        this.hasTable = hasTable;
        this.all = this.work.values().stream().flatMap(List::stream).mapToLong(Seeds::count).sum();
        this.bar = new ProgressBar(out, all, "runs");
    }

    /**
     * Does the runs, and returns the exit status of the soak.
     *
     * @param starter the command that starts a process to run such runs
     */
    public int run(Function<Task, List<String>> starter) throws IOException, InterruptedException {
        ShutdownHook.of(this::interrupt);
        for (Map.Entry<Task, List<Seeds>> each : work.entrySet()) {
            Task task = each.getKey();
            try (Crew crew = new Crew(starter.apply(task), task.variants())) {
                crew.play(each.getValue().stream(), run -> ran(task, run), piece -> finished(task, piece));
            }
        }
        return print();
    }

    /** After a signal, nothing is taken any more: the workers are dying, too, and their runs would look broken. */
    private synchronized void ran(Task task, Tally run) {
        if (!isPrinted) {
            unfinished.put(run.seeds().first(), named(task, run));
            ran++;
            failed += run.failures().size();
            bar.update(ran, failed);
        }
    }

    private synchronized void finished(Task task, Tally runs) throws IOException {
        if (!isPrinted) {
            runs.seeds().stream().forEach(unfinished::remove);
            Tally piece = named(task, runs);
            ledger.add(piece);
            sink.hear(piece);
        }
    }

    /** The same with the names of the challenge and of its failing runs. */
    private static Tally named(Task task, Tally runs) {
        return new Tally(task.command(), runs.seeds(), runs.ran(), runs.failures().stream()
                .map(failure -> failure.withTest(task.repeat(failure.seed()))).toList(),
                runs.counts(), runs.warnings());
    }

    private synchronized void interrupt() {
        if (!isPrinted && ShutdownHook.endsBySignal()) {
            List<Tally> whole = unfinished.values().stream()
                    .filter(run -> run.worst().ending() != Status.BROKEN).toList(); // maybe the signal broke the others
            whole.forEach(ledger::add);
            ran -= unfinished.size() - whole.size();
            print();
            if (hasTable) {
                out.println("\nInterrupted after " + ran + " of " + all + " runs.");
            }
        }
    }

    /** Prints them, and returns the exit status of the soak. */
    private synchronized int print() {
        SoakTable table = new SoakTable(tasks, ledger.totals());
        if (!isPrinted) {
            isPrinted = true;
            bar.clear();
            if (hasTable) {
                table.print(out);
                double seconds = (System.nanoTime() - startNanos) / 1e9;
                out.printf("%nSpeed       %s in %.1f s, %.1f a second%n", Nouns.count(ran, "run"), seconds,
                        ran / seconds);
            }
        }
        return table.worst().ending().status();
    }
}
