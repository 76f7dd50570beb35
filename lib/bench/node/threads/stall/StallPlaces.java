package bench.node.threads.stall;

import module java.base;
import bench.node.threads.Fiber;
import bench.node.threads.StallStrategy;
import bench.node.threads.ThreadedNode;
import bench.rules.Rule;

/** The choices of where the threads of a run may stall. A line is named as in {@code Node.java:12}. */
public final class StallPlaces {
    /** The seed chooses them. */
    public static final StallStrategy.Factory DRAWN = underStress(StallPlaces::drawn);

    /** Each stall of a thread that is slow everywhere. A cold JVM takes this long to load a few classes. */
    private static final long SLOW_THREAD_NANOS = 20_000_000;

    private StallPlaces() {}

    /** The seed chooses them, and the listener gets each stall. */
    public static StallStrategy.Factory watched(Consumer<ExactStall> listener) {
        return underStress(node -> drawnOnLines(node, _ -> true, listener));
    }

    /** At every place, but only the threads with these numbers. That needs no stress. */
    public static StallStrategy.Factory inThreads(IntPredicate numbers) {
        return (_, _) ->
                (fiber, site) ->
                        numbers.test(fiber.number) && fiber.progress.countPass(site) == 1 ? SLOW_THREAD_NANOS : 0;
    }

    /** What the values of {@code --stall-at} ask for. Either all of them are exact stalls, or all are lines. */
    public static StallStrategy.Factory of(List<String> values) {
        Map<ExactStall.Step, Long> exact =
                values.stream()
                        .flatMap(value -> ExactStall.parse(value).stream())
                        .collect(Collectors.toMap(ExactStall::step, ExactStall::nanos, Math::max));
        if (!exact.isEmpty()) {
            return underStress(node -> {
                StepCounter steps = new StepCounter(node);
                return (fiber, site) -> steps.count(fiber, site).map(exact::get).orElse(0L);
            });
        }
        return underStress(node ->
                node.follows(Rule.STALL_ANYWHERE)
                        ? drawnOnLines(node, values::contains, _ -> {})
                        : new FixedSitesStrategy(node, values));
    }

    private static StallStrategy.Factory underStress(Function<ThreadedNode, StallStrategy> strategy) {
        return (node, isStressed) -> isStressed ? strategy.apply(node) : (_, _) -> 0;
    }

    private static StallStrategy drawn(ThreadedNode node) {
        return node.follows(Rule.STALL_ANYWHERE) ? new PctStrategy(node) : new FixedSitesStrategy(node, List.of());
    }

    /** Lets the seed choose among the steps on some lines, and reports its stalls. */
    private static StallStrategy drawnOnLines(ThreadedNode node, Predicate<String> lines, Consumer<ExactStall> report) {
        StallStrategy drawn = drawn(node);
        StepCounter steps = new StepCounter(node);
        return new StallStrategy() {
            private Optional<ExactStall.Step> last = Optional.empty();

            @Override
            public long nanosBefore(Fiber fiber, int site) {
                last = steps.count(fiber, site);
                return lines.test(last.map(ExactStall.Step::line).orElse("")) ? drawn.nanosBefore(fiber, site) : 0;
            }

            @Override
            public void begins(Fiber fiber, long nanos) {
                drawn.begins(fiber, nanos);
                last.ifPresent(step -> report.accept(new ExactStall(step, nanos)));
            }
        };
    }
}
