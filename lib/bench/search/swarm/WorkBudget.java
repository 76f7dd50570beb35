package bench.search.swarm;

import module java.base;
import bench.engine.CostModel;
import bench.history.Event;
import bench.history.Journal;
import bench.rules.Rule;
import bench.run.TestOptions;
import bench.run.result.RunResult;

/**
 * The account of a search's work. It turns each {@link BudgetSlice} into runs by their estimated cost, and then charges what
 * they really cost. A node that sends its whole state to every peer can cost fifty times the estimate, and so gets
 * fewer runs of each kind. Work is counted in messages and bytes, so a seed gives the same runs on every machine.
 */
final class WorkBudget {

    /** Runs vary around their estimate. With this much room, a node that sends few messages gets all of its runs. */
    private static final double TOLERANCE = 1.25;

    /** Kinds that cost more than their part run once, until their share has cost this many budgets. */
    private static final int MAX_BUDGETS = 2;

    private static final int MIN_RUNS_OF_SHARE = 2;

    /** A run that gets to its final reads goes on only if values are missing. That is worth more work. */
    private static final int CATCH_UP_FACTOR = 4;

    /** The part of the budget for the size of messages: 30 MB for a script. */
    private static final double BYTES_SHARE = 0.5;

    final CostModel costs;
    private final TestOptions official;

    // The threads that make runs read these.
    private final Map<RunKind, Integer> runs = new ConcurrentHashMap<>();
    private final Map<RunKind, Double> millisLeft = new ConcurrentHashMap<>();
    private volatile double sizeMillis;

    /**
     * What a run has cost.
     *
     * @param sizeMillis what the size of messages has cost, also in earlier attempts
     */
    record Cost(double millis, double sizeMillis) {}

    /** @param position from 0 to 1: where among the runs of its share it belongs */
    private record Slot(RunKind kind, double position) {}

    /** Thrown out of a run that has cost too much. */
    static final class ExceededException extends RuntimeException {}

    WorkBudget(CostModel costs, TestOptions official) {
        this.official = official;
        this.costs = costs;
    }

    /**
     * Returns the kind of each run that a share pays for, and credits their work.
     *
     * @param others runs that count against what its costly kinds may take beyond their parts
     */
    List<RunKind> grant(BudgetSlice slice, List<RunKind> others) {
        double millis = slice.effort() * costs.searchMillis();
        double part = millis / slice.kinds().size();
        List<RunKind> granted =
                switch (slice.split()) {
                    case IN_ORDER -> slice.kinds().subList(0, countWithin(millis, slice.kinds()));
                    case EVENLY -> spread(slice.kinds(), part, others.stream().mapToDouble(this::estimate).sum());
                };
        granted.forEach(kind -> millisLeft.merge(kind, TOLERANCE * estimate(kind), Double::sum));
        for (RunKind kind : slice.kinds()) {
            if (slice.split() == BudgetSlice.Split.EVENLY && kind.maxRuns().isPresent()) { // a cap takes no work away
                millisLeft.merge(kind, TOLERANCE * part * Collections.frequency(slice.kinds(), kind), Math::max);
            }
        }
        return granted;
    }

    private List<RunKind> spread(List<RunKind> kinds, double partMillis, double spentMillis) {
        List<Slot> slots = new ArrayList<>();
        for (int i = 0; i < kinds.size(); i++) {
            RunKind kind = kinds.get(i);
            int count = (int) (partMillis / estimate(kind));
            if (kind.maxRuns().isEmpty()) { // one that exceeds its part waits until others have had a chance
                slots.addAll(count == 0 ? List.of(new Slot(kind, 0.5)) : slots(kind, count));
            } else if (kinds.indexOf(kind) == i) {
                int uncapped = Math.max(1, count) * Collections.frequency(kinds, kind);
                slots.addAll(slots(kind, Math.min(uncapped, kind.maxRuns().getAsInt())));
            }
        }
        List<RunKind> all = slots.stream().sorted(Comparator.comparingDouble(Slot::position)).map(Slot::kind).toList();
        int affordable = countWithin(MAX_BUDGETS * costs.searchMillis() - spentMillis, all);
        return all.stream().limit(Math.max(MIN_RUNS_OF_SHARE, affordable)).toList();
    }

    private static List<Slot> slots(RunKind kind, int count) {
        return IntStream.range(0, count).mapToObj(i -> new Slot(kind, (double) i / count)).toList();
    }

    /** How many of the first runs cost no more than this together. */
    int countWithin(double millis, List<RunKind> planned) {
        return (int)
                planned.stream()
                        .gather(Gatherers.scan(() -> 0.0, (sum, kind) -> sum + estimate(kind)))
                        .takeWhile(sum -> sum <= millis)
                        .count();
    }

    private double estimate(RunKind kind) {
        return costs.millis(kind.test());
    }

    /** Once this is false for a kind, it stays false. */
    boolean allows(RunKind kind) {
        if (hasSpentBytes()) { // the official run has tested its own kind, whose messages are the largest
            return millisLeft.get(kind) > 0 && !kind.test().equals(official);
        }
        return runs.getOrDefault(kind, 0) < kind.size().minRuns || millisLeft.get(kind) > 0;
    }

    /** Whether large messages have cost so much that only the first run of a kind is guaranteed. */
    boolean hasSpentBytes() {
        return official.follows(Rule.COUNT_BYTES) && sizeMillis > BYTES_SHARE * costs.searchMillis();
    }

    Cost costOf(RunResult run) {
        return new Cost(costs.millis(run), CostModel.sizeMillis(run.stats().sent(), run.stats().characters()));
    }

    void charge(RunKind kind, Cost cost) {
        runs.merge(kind, 1, Integer::sum);
        millisLeft.merge(kind, -cost.millis(), Double::sum);
        sizeMillis += cost.sizeMillis();
    }

    /** Counts the cost of a run as its events happen, and stops it at the limit of its kind. */
    final class Meter implements Journal {
        private final CostModel ofNodes;
        private final double limitMillis;
        private double millis;
        private double sizeMillis;
        private boolean hasFinalRead;

        Meter(RunKind kind, TestOptions run, CostModel ofNodes) {
            this.ofNodes = ofNodes;
            this.limitMillis = kind.size().maxExcess * costs.searchMillis() + ofNodes.millis(run);
        }

        Cost cost() {
            return new Cost(millis, sizeMillis);
        }

        @Override
        public void record(long nanos, Event event) {
            switch (event) {
                case Event.Send send -> {
                    millis += ofNodes.messageMillis(send.body().length());
                    sizeMillis += CostModel.sizeMillis(1, send.body().length());
                }
                case Event.Lost _ -> millis -= ofNodes.messageMillis(0) / 2; // nobody handles it
                case Event.NodeChange it when it.state() == Event.State.STARTED -> millis += ofNodes.startMillis();
                case Event.Operation end -> hasFinalRead |= end.op().isFinal() && end.op().isOk();
                // Only an arrival is recorded on the simulator's own thread, where no script can catch the exception.
                case Event.Recv _ when millis > limitMillis * (hasFinalRead ? CATCH_UP_FACTOR : 1) ->
                        throw new ExceededException();
                default -> {}
            }
        }
    }
}
