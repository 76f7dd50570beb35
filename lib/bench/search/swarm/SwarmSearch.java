package bench.search.swarm;

import module java.base;
import bench.base.term.StatusLine;
import bench.base.term.Style;
import bench.base.text.Nouns;
import bench.check.Status;
import bench.engine.Engine.Request;
import bench.engine.Engine.Result.Official;
import bench.engine.Engine;
import bench.engine.Engines.SimEngine;
import bench.program.ShellWords;
import bench.report.console.Summary;
import bench.run.TestOptions;
import bench.run.TestRun;
import bench.scenario.CommandWriter;
import bench.search.CounterexamplePrinter;
import bench.search.Deadline;
import bench.search.RecordedRun;
import bench.search.TimeBudget;

/**
 * Finds out whether a valid run was luck: plays other runs of the same test for about as long again, and shows the
 * smallest that fails. If the official run takes long, they begin beside it, and end it as soon as one of them fails.
 *
 * @param args   those of the nodes, as they were typed
 * @param wanted how many other runs; empty if the time decides
 * @param cores  how many runs may go on at the same time
 */
public record SwarmSearch(SimEngine engine, Request request, List<String> args, String bin, OptionalInt wanted,
                          int cores) {

    private static final Duration SHORTEST = Duration.ofSeconds(1);
    private static final Duration LONGEST = Duration.ofSeconds(4);

    /** If clients have not done a quarter of their work after so long, there is time for other runs beside them. */
    private static final Duration HEAD_START = Duration.ofMillis(400);

    /** Whatever its mistake is, a node that passes half of the official runs passes five of them once in 32 tries. */
    private static final int MORE_OFFICIAL_RUNS = 4;
    /** On each core, if each takes as long as the first. They are quicker, because they store nothing. */
    private static final Duration FOR_OFFICIAL_RUNS = Duration.ofSeconds(10);

    /** One failure could be smaller than the next, and a few of them show how often the node fails. */
    private static final int ENOUGH_FAILURES = 3;
    private static final Duration FOR_MORE_FAILURES = Duration.ofMillis(200);

    /** Shrinking ends so long after the test has begun, if that leaves it a while. Somebody waits for the story. */
    private static final Duration UNTIL_THE_STORY = Duration.ofSeconds(3);

    private static final String MAYBE = "!!! Maybe valid by luck: ";

    private static final PrintStream out = System.out;

    public SwarmSearch(SimEngine engine, Request request, List<String> args, String bin, OptionalInt wanted) {
        this(engine, request, args, bin, wanted, Runtime.getRuntime().availableProcessors());
    }

    /** Plays the official run and the others. The test ends like the official run, or like the smallest that fails. */
    public Engine.Result test() throws IOException, InterruptedException {
        long begin = System.nanoTime();
        Deadline story = Deadline.in(UNTIL_THE_STORY);
        Optional<Engine.Result> official;
        SwarmRuns.Result others;
        try (SwarmRuns runs = runs()) {
            official = engine.run(request.goingOn(), beside(runs));
            if (official.isPresent() && official.get().ending() != Status.VALID) {
                return official.get();
            }
            Duration took = Duration.ofNanos(System.nanoTime() - begin);
            others = finish(runs, new TimeBudget(Collections.min(List.of(took.plus(SHORTEST), LONGEST))));
        }
        if (!others.convicts()) {
            return acquit(official.orElseThrow(), others);
        }
        String why = doubt(others, "other run").orElseThrow();
        String headline = Style.bad(official.isPresent() ? "✗ Valid by luck: " + why
                : "\n✗ The official run is stopped, because " + why);
        Official before = official.map(Engine.Result::ofOfficial).orElse(Official.STOPPED);
        if (others.failures().isEmpty()) {
            out.println(headline + "\n\n" + Summary.lastWord(Status.INVALID));
            return official.orElseGet(() -> new Engine.Result(Status.INVALID)).refuted(why).after(before);
        }
        Optional<Engine.Result> shown = smallest(others).show(headline, story);
        return shown.isPresent() ? shown.get().after(before) : alone().test();
    }

    /** Plays the others after a valid run of the real Maelstrom, whose verdict stands. What fails is a warning. */
    public Engine.Result add(Engine.Result valid) throws IOException, InterruptedException {
        Deadline story = Deadline.in(UNTIL_THE_STORY);
        SwarmRuns.Result others;
        try (SwarmRuns runs = runs()) {
            others = finish(runs, new TimeBudget(SHORTEST)); // the real judge takes long enough
        }
        Optional<String> doubt = doubt(others, "simulated run");
        String headline = doubt.map(why -> Style.doubtful(MAYBE + why))
                .orElse("Also valid in " + Nouns.count(others.ran(), "simulated run"));
        if (others.failures().isEmpty()) {
            out.println(headline);
            return doubt.map(valid::withWarning).orElse(valid);
        }
        return smallest(others).show(headline, story).isPresent() ? valid.withWarning("fails in simulated runs")
                : alone().add(valid);
    }

    private SwarmRuns runs() {
        return new SwarmRuns(cores, () -> engine.player(request), player -> SwarmOptions.of(request.options(), player));
    }

    /** As many as fit. */
    private List<TestOptions> moreOfficialRuns(Duration each) {
        long count = Math.min(MORE_OFFICIAL_RUNS, cores * FOR_OFFICIAL_RUNS.dividedBy(each));
        TestOptions test = request.options();
        return LongStream.rangeClosed(1, count).mapToObj(i -> test.withSeed(test.seed() + i)).toList();
    }

    /** Watches the official run. */
    private TestRun.Observer beside(SwarmRuns runs) {
        return new TestRun.Observer() {
            private final long begin = System.nanoTime();
            private Deadline headStart;

            @Override
            public void progress(String phase, long seconds, int operations) {
                if (runs.soFar().convicts()) {
                    throw new TestRun.CalledOff();
                } else if (headStart == null) {
                    headStart = operations == 0 ? null : Deadline.in(HEAD_START); // nodes may start slowly
                } else if (headStart.isOver() && 4 * seconds < request.options().timeLimitSeconds()) {
                    runs.begin();
                }
            }

            @Override
            public void valid() {
                runs.prefer(moreOfficialRuns(Duration.ofNanos(System.nanoTime() - begin)));
                runs.begin();
            }
        };
    }

    private SwarmRuns.Result finish(SwarmRuns runs, TimeBudget time) throws InterruptedException {
        StatusLine line = new StatusLine(out);
        AtomicReference<Deadline> forMore = new AtomicReference<>(Deadline.in(FOR_MORE_FAILURES));
        SwarmRuns.Result result = runs.playUntil(soFar -> {
            line.show(() -> "Trying other runs of this test");
            if (!soFar.convicts()) {
                forMore.set(Deadline.in(FOR_MORE_FAILURES));
                boolean isUndecided = soFar.hasSuspect() || !runs.hasPlayedPreferred();
                return wanted.isPresent() ? Math.max(soFar.ran(), soFar.unjudged()) >= wanted.getAsInt()
                        : time.isOver(isUndecided ? Math.min(1, soFar.ran()) : soFar.ran()); // few runs get more time
            }
            return soFar.failures().size() >= ENOUGH_FAILURES || forMore.get().isOver();
        });
        line.clear();
        return result;
    }

    private CounterexamplePrinter smallest(SwarmRuns.Result others) {
        RecordedRun run = others.smallest().orElseThrow();
        List<String> command = CommandWriter.write(run.test(), true, List.of("--bin", bin), args);
        return new CounterexamplePrinter(engine, request, run, "maelstrom " + ShellWords.join(command), cores > 1);
    }

    private SwarmSearch alone() {
        out.println("\nA run has failed only beside another one: do the nodes have a fixed file or port? "
                + "The runs begin again, one at a time.\n");
        return new SwarmSearch(engine, request, args, bin, wanted, 1);
    }

    private static Engine.Result acquit(Engine.Result valid, SwarmRuns.Result others) {
        Optional<String> doubt = doubt(others, "other run");
        out.println(doubt.map(why -> Style.doubtful(MAYBE + why))
                .orElse(others.ran() == 0 ? "Another run would take too long, so this one stands alone"
                        : Style.good("✓ Valid, also in " + Nouns.count(others.ran(), "other run"))));
        out.println("\n" + Summary.lastWord(Status.VALID));
        return doubt.map(valid::withWarning).orElse(valid);
    }

    /** What speaks against the node; empty if nothing does. */
    private static Optional<String> doubt(SwarmRuns.Result others, String noun) {
        int failed = others.failures().size();
        return failed == 0 ? others.shortIds().map(IdEntropyEstimator::describe)
                : Optional.of("%d of %s %s".formatted(failed,
                Nouns.count(others.ran(), noun), failed == 1 ? "fails" : "fail"));
    }
}
