package bench.search.shrink;

import module java.base;
import bench.base.term.StatusLine;
import bench.base.text.Nouns;
import bench.check.Status;
import bench.engine.sim.Player;
import bench.history.Journal;
import bench.run.Plan;
import bench.run.TestOptions;
import bench.search.Deadline;
import bench.search.RecordedRun;

/** Plays smaller scenarios of a failing run, each of them once, and tells how far that has come. */
public final class CounterexampleSearch {

    /** However slow the nodes are, there is time for so many guesses. */
    private static final int FIRST_GUESSES = 3;

    private final RecordedRun large;
    /** The large run as a scenario. */
    private final TestOptions whole;
    private final Player player;
    private final PrintStream out = System.out;
    private final StatusLine line = new StatusLine(out);
    /** Whether each fails as the large run does. */
    private final Map<TestOptions, Boolean> tried = new HashMap<>();

    public CounterexampleSearch(RecordedRun large, Player player) {
        this.large = large;
        this.whole = large.scenario();
        this.player = player;
    }

    /**
     * Whether the run is seen to fail again in time. A guess shows that sooner, unless the run broke: with fewer nodes,
     * a program may end for another reason.
     */
    public boolean failsAgain(Deadline end) {
        boolean fails = large.reason().ending() == Status.INVALID && guesses(end).anyMatch(this::fails)
                || end.leaves(large.took()) && fails(large.test());
        line.clear();
        return fails;
    }

    /**
     * The smallest scenario that is found in time, from the first guess that fails. If there is none, it is the test
     * itself: a scenario does not repeat a run that broke before its first operation.
     */
    public TestOptions quickly(Deadline end) {
        TestOptions small = new Shrinker(this::fails, () -> isTimeOver(end))
                .shrink(guesses(end).filter(this::fails).findFirst().orElse(whole));
        line.clear();
        return tried.getOrDefault(small, false) ? told(small) : large.test();
    }

    /** Those that were tried, and as many more as there is time for. */
    private Stream<TestOptions> guesses(Deadline end) {
        return large.guesses(whole).takeWhile(guess -> tried.containsKey(guess) || !isTimeOver(end));
    }

    private boolean isTimeOver(Deadline end) {
        return tried.size() >= FIRST_GUESSES && end.isOver();
    }

    /** The smallest scenario that is found in time, from the whole run. */
    public TestOptions thoroughly(Deadline end) {
        TestOptions small = new Shrinker(this::fails, end::isOver).shrink(whole);
        line.clear();
        return told(small);
    }

    private TestOptions told(TestOptions small) {
        out.printf("%nShrunk      operations %d to %d, nodes %d to %d, faults %d to %d, in %s%n",
                whole.plan().calls().size(), small.plan().calls().size(), whole.settings().nodes().size(),
                small.settings().nodes().size(), faults(whole.plan()), faults(small.plan()),
                Nouns.count(tried.size(), "run"));
        return small;
    }

    private boolean fails(TestOptions test) {
        return tried.computeIfAbsent(test, _ -> {
            line.show(() -> "Shrinking: %s, %s".formatted(
                    Nouns.count(test.plan() == null ? large.operations() : test.plan().calls().size(), "operation"),
                    Nouns.count(tried.size() + 1, "run")));
            return large.failsLike(player.play(test, Journal.NOBODY));
        });
    }

    /** The number of faults that begin, plus the number of messages lost, late or duplicated. */
    private static long faults(Plan plan) {
        return plan.faults().stream().filter(Plan.FaultChange::begins).count() + plan.mishaps().size();
    }
}
