package bench.search.seeds;

import module java.base;
import bench.base.os.ShutdownHook;
import bench.base.shell.Words;
import bench.base.term.Printable;
import bench.base.term.ShownPath;
import bench.base.term.StatusLine.ProgressBar;
import bench.base.text.Nouns;
import bench.program.ShellWords;
import bench.report.StoredRun;
import bench.report.console.Summary;
import bench.search.pool.Crew;

/** What the seeds of a test have shown, how long that took, and the folders of the first failing runs, by seed. */
public record Sweep(Tally tally, double seconds, SequencedMap<Long, Path> stored) {

    private static final int MOST_STORED = 20;

    /** Collects the runs of all processes, up to the first failure if that ends the sweep. */
    private static final class Runs {

        private final ProgressBar bar;
        private final List<String> command;
        private final Seeds seeds;
        private final boolean keepGoing;
        private final long startNanos = System.nanoTime();
        private final SequencedMap<Long, Tally> all = new LinkedHashMap<>();
        private volatile long last = Long.MAX_VALUE;
        private int failed;
        private boolean isOver;

        private Runs(List<String> command, Seeds seeds, boolean keepGoing) {
            this.bar = new ProgressBar(System.out, seeds.count(), "seeds");
            this.command = command;
            this.seeds = seeds;
            this.keepGoing = keepGoing;
        }

        private synchronized void add(Tally run) {
            if (isOver) {
                return; // the processes are dying, and their runs would look broken
            }
            all.put(run.seeds().first(), run);
            if (!keepGoing) {
                run.failures().forEach(failure -> last = Math.min(last, failure.seed()));
            }
            failed += run.failures().size();
            bar.update(all.size(), failed);
        }

        private synchronized Sweep end() {
            isOver = true;
            bar.clear();
            List<Tally> counted = all.values().stream().filter(run -> run.seeds().first() <= last).toList();
            Tally sum = counted.isEmpty() ? new Tally(command, seeds, 0, List.of(), null, new TreeMap<>())
                    : Tally.sum(seeds, counted);
            return new Sweep(new Tally(command, seeds, sum.ran(), sum.failures(), null, sum.warnings()),
                    (System.nanoTime() - startNanos) / 1e9, new LinkedHashMap<>());
        }

        /** A signal reaches the processes, too. It may have ended some of them before this one. */
        private synchronized Sweep interrupt() {
            all.values().removeIf(run -> run.failures().stream().anyMatch(Tally.Failure::mayBeInterrupted));
            return end();
        }
    }

    /**
     * Plays the seeds: all of them, or up to the first failure, whichever process is the quickest.
     *
     * @param command what repeats one of them, together with its seed
     * @param isPart  as for {@link #print}; what was found is printed if a signal ends the sweep
     */
    public static Sweep play(Crew crew, List<String> command, Seeds seeds, boolean keepGoing, boolean isPart)
            throws IOException, InterruptedException {
        Runs runs = new Runs(command, seeds, keepGoing);
        try (ShutdownHook _ = ShutdownHook.of(() -> {
            if (ShutdownHook.endsBySignal()) {
                runs.interrupt().printInterrupted(System.out, isPart);
            }
        })) {
            crew.play(seeds.stream().takeWhile(seed -> seed <= runs.last).mapToObj(Seeds::only), _ -> { }, runs::add);
        } finally {
            ShutdownHook.haltIfEnding();
        }
        Sweep sweep = runs.end();
        for (Tally.Failure failure : sweep.tally.failures().stream().limit(MOST_STORED).toList()) {
            crew.store(failure.seed()).ifPresent(folder -> sweep.stored.put(failure.seed(), folder));
        }
        return sweep;
    }

    /** @param isPart whether other machines play the other seeds: then it is a line of JSON, to be added up */
    public void print(PrintStream out, boolean isPart) {
        if (isPart) {
            out.println(tally.toLine());
            return;
        }
        print(out, tally, tally.unseen(), stored);
        out.printf("Speed       %s in %.1f s, %.1f a second%n", Nouns.count(tally.ran(), "run"), seconds,
                tally.ran() / seconds);
        stored.forEach((seed, folder) -> out.println("Results     " + ShownPath.of(folder) + " (seed " + seed + ")"));
        if (tally.failures().size() > stored.size()) {
            out.println("Note        of " + tally.failures().size() + " failing runs, " + stored.size()
                    + " are stored");
        }
        out.println("\n" + Summary.lastWord(tally.worst().ending()));
    }

    private void printInterrupted(PrintStream out, boolean isPart) {
        if (isPart) {
            print(out, true);
        } else {
            print(out, tally, 0);
            out.println("\nInterrupted after " + tally.ran() + " of " + Nouns.count(tally.seeds().count(), "seed")
                    + ".");
        }
    }

    /**
     * The counts, how many seeds did not run after a failure, why the first one broke, and the command that repeats it.
     */
    public static void print(PrintStream out, Tally tally, long unseen) {
        print(out, tally, unseen, Map.of());
    }

    private static void print(PrintStream out, Tally tally, long unseen, Map<Long, Path> stored) {
        out.println("Seeds       " + tally.seeds().range() + ": " + tally.describe()
                + (unseen > 0 ? ". Not run: " + unseen + " (--keep-going runs all)" : ""));
        tally.failures().stream().filter(failure -> !failure.cause().isEmpty()).findFirst().ifPresent(failure -> {
            out.println("Reason      " + Printable.brief(failure.cause()) + " (seed " + failure.seed() + ")");
            Stream.ofNullable(stored.get(failure.seed())).flatMap(Sweep::lastWords)
                    .forEach(line -> out.println("    | " + Printable.brief(line)));
        });
        tally.leniency().ifPresent(note -> out.println("Note        " + note));
        boolean isScenario = tally.command().stream().anyMatch(word -> word.startsWith("--scenario"));
        tally.failures().stream().map(Tally.Failure::seed).findFirst().ifPresent(seed -> out.println("Repeat      "
                + ShellWords.join(new Words(tally.command()).startingWith("maelstrom").with(isScenario
                        ? List.of("--seeds", seed + ".." + seed)
                        : List.of("--engine", "sim", "--seed", Long.toString(seed))).all())));
    }

    /** What the node that broke a stored run has logged at its end. */
    private static Stream<String> lastWords(Path folder) {
        return new StoredRun(folder).asFarAsItIsReadable().stories().stream()
                .flatMap(story -> story.clues().log().stream());
    }
}
