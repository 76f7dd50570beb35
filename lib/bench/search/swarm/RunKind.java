package bench.search.swarm;

import module java.base;
import bench.rules.Rule;
import bench.run.TestOption;
import bench.run.TestOptions;
import bench.run.stress.Stress;

/**
 * One kind of randomized run.
 *
 * @param test    stands for its runs in a plan, and costs about as much as one of them
 * @param draw    gives the options of one run, with its seed
 * @param maxRuns its cap in a share that is split evenly: further runs would find nothing more
 */
public record RunKind(
        String name, TestOptions test, Function<RandomGenerator, TestOptions> draw, Size size, OptionalInt maxRuns) {

    /** With this interval between faults, in seconds, a partition lasts as long as clients work. */
    static final double UNBROKEN = 3_000;

    /** Seeds are short, because people type them. */
    private static final int SEEDS = 1_000_000;

    /** How large its runs are, and the limits that follow from that. */
    public enum Size {
        /** Each run may miss a bug, and some are costly just for the nodes that retry, so several are guaranteed. */
        USUAL(6, Double.POSITIVE_INFINITY),
        /** A larger run to the end of a range. If it costs too much, it is made again with fewer writes. */
        END_OF_RANGE(3, 0.75),
        /** A larger run whose sizes are drawn. They differ a hundredfold, so one may cost what all were meant to. */
        DRAWN(3, 0.15);

        /** A kind gets this many of its runs, whatever they cost. */
        final int minRuns;

        /** A run is stopped when it exceeds its estimate by this part of the search's budget. */
        final double maxExcess;

        Size(int minRuns, double maxExcess) {
            this.minRuns = minRuns;
            this.maxExcess = maxExcess;
        }
    }

    /** A kind whose runs differ only in their seeds. */
    public static RunKind exactly(String name, TestOptions test) {
        return drawn(name, test, Size.USUAL, _ -> test);
    }

    /** A kind whose rate and interval of faults vary, so that its runs fall differently between a node's timers. */
    public static RunKind near(String name, TestOptions test, TestOptions official) {
        double maxRate = Math.max(test.rate(), official.rate());
        double interval = test.nemesisIntervalSeconds();
        return drawn(
                name,
                test,
                Size.USUAL,
                random ->
                        test.stressed(
                                test.timeLimitSeconds(),
                                Math.min(rounded(test.rate() * random.nextDouble(0.7, 1.3)), maxRate),
                                interval == UNBROKEN ? interval : rounded(interval * random.nextDouble(0.7, 1.5))));
    }

    /** @param options draws all but the seed */
    static RunKind drawn(String name, TestOptions test, Size size, Function<RandomGenerator, TestOptions> options) {
        return new RunKind(
                name, test, random -> options.apply(random).withSeed(random.nextInt(SEEDS)), size, OptionalInt.empty());
    }

    /** Two digits, which read well in a command. */
    private static double rounded(double number) {
        return new BigDecimal(number, new MathContext(2)).doubleValue();
    }

    RunKind atMost(int runs) {
        return test.follows(Rule.CAP_RUNS) ? new RunKind(name, test, draw, size, OptionalInt.of(runs)) : this;
    }

    /** Lets its faults begin at chosen moments, if its version and its faults allow that. */
    RunKind aimed() {
        return test.canAim() ? changed("aimed", run -> run.with(TestOption.AIM, true)) : this;
    }

    /** Changes each of its runs, and adds a label to its name. */
    RunKind changed(String label, UnaryOperator<TestOptions> change) {
        return new RunKind(name + ", " + label, change.apply(test), draw.andThen(change), size, maxRuns);
    }

    /** Keeps to the seeds whose stress has this property. A printed command has no other way to ask for that. */
    RunKind where(Predicate<Stress> property) {
        return new RunKind(
                name,
                test,
                random -> {
                    TestOptions run = draw.apply(random);
                    while (!property.test(run.rules().stress())) {
                        run = run.withSeed(random.nextInt(SEEDS));
                    }
                    return run;
                },
                size,
                maxRuns);
    }

    /** Joins another kind that has come to the same test. The higher cap holds. */
    RunKind join(RunKind other) {
        return new RunKind(name, test, draw, size, IntStream.concat(maxRuns.stream(), other.maxRuns.stream()).max());
    }

    public boolean isLarger() {
        return size != Size.USUAL;
    }
}
