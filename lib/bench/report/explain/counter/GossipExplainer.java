package bench.report.explain.counter;

import module java.base;
import bench.base.text.Times;
import bench.history.Op;
import bench.report.explain.RootCause;
import bench.report.explain.counter.CausalIncrements.Addition;
import bench.report.explain.counter.CausalIncrements.Arrival;
import bench.report.explain.counter.CausalIncrements.Knowledge;
import bench.report.explain.counter.CausalIncrements.Loss;
import bench.report.explain.counter.CausalIncrements.News;
import bench.report.explain.counter.CausalIncrements.Reading;
import bench.report.explain.trace.Delivery;
import bench.report.explain.trace.Retries;

/** Finds where a counter without a store went wrong: an addition never reached a node, or a node lost or doubled it. */
final class GossipExplainer {

    private final CausalIncrements run;
    private final Reading last;
    private final Retries retries;

    /** What a node had for the sum, and what it could know by then. */
    private record State(String node, long value, Knowledge known) {
    }

    private GossipExplainer(CausalIncrements run, Reading last, Retries retries) {
        this.run = run;
        this.retries = retries;
        this.last = last;
    }

    /**
     * Why this read is wrong; empty if it cannot be told.
     *
     * @param difference how much it is above the sum; below it, if negative
     */
    static Optional<RootCause> behind(Op wrong, long difference, CausalIncrements run, Retries retries) {
        return run.readings.stream().filter(reading -> reading.read().index() == wrong.index()).findFirst()
                .flatMap(reading -> new GossipExplainer(run, reading, retries).explain(difference));
    }

    private Optional<RootCause> explain(long difference) {
        if (gap(last) * difference < 0) {
            return Optional.empty(); // the journal lacks messages
        }
        return gap(last) == 0 ? neverHeard() : firstWrong();
    }

    private long gap(Reading reading) {
        return run.gap(reading.value(), reading.known().additions());
    }

    /** The node was right about all that it had heard, but it had not heard of everything. */
    private Optional<RootCause> neverHeard() {
        String node = last.node();
        return run.between(last.known().additions(), run.all()).stream()
                .filter(addition -> addition.op.isOk() && addition.op.index() < last.read().index())
                .min(Comparator.comparing(addition -> addition.op.index())).map(first -> {
                    List<Loss> dropped = run.losses.stream().filter(loss -> loss.news().dest().equals(node)
                            && loss.nanos() <= last.read().time()
                            && run.isKnown(first, loss.news().known().additions())).toList();
                    String what = "%s never heard of the %d that %s added at %s.".formatted(node, first.delta(),
                            first.node, Times.seconds(first.op.time()));
                    return !dropped.isEmpty() ? allDropped(first, what, dropped)
                            : new RootCause(List.of(what, "No message that could have carried it reached %s."
                                    .formatted(node)), List.of(), List.of(first.op.index()), "not-told")
                                    .and(retries.silence(first.node, node));
                });
    }

    private RootCause allDropped(Addition addition, String what, List<Loss> dropped) {
        News news = dropped.getFirst().news();
        String how = dropped.getFirst().delivery().fate();
        List<Delivery> attempts = dropped.stream().map(Loss::delivery).toList();
        boolean isLastRound = run.between(run.none(), run.all()).stream()
                .allMatch(each -> each.op.index() < last.read().index()); // otherwise more attempts may follow
        return new RootCause(List.of(what, dropped.size() == 1
                ? "Only one message could have carried it, from %s, and that was %s.".formatted(news.describe(), how)
                : "%d messages could have carried it, and none arrived. The first, from %s, was %s.".formatted(
                        dropped.size(), news.describe(), how)),
                List.of(news.id()), List.of(addition.op.index()), null)
                .and(isLastRound ? retries.after(attempts) : Optional.empty());
    }

    /** The first read that is wrong in the same way, on a node that was never right again. */
    private Optional<RootCause> firstWrong() {
        long sign = Long.signum(gap(last));
        Map<String, Reading> wrong = new HashMap<>();
        Map<String, Reading> right = new HashMap<>();
        run.readings.stream().takeWhile(reading -> reading.read().index() <= last.read().index()).forEach(reading -> {
            if (Long.signum(gap(reading)) == sign) {
                wrong.putIfAbsent(reading.node(), reading);
            } else {
                wrong.remove(reading.node());
                right.put(reading.node(), reading);
            }
        });
        Reading first = wrong.values().stream().min(Comparator.comparing(reading -> reading.read().index()))
                .orElseThrow();
        Optional<RootCause> merged = sign < 0 ? traced(first) : Optional.empty();
        if (merged.isEmpty() && (sign > 0 || right.values().stream().anyMatch(this::knowsOthers))) {
            return Optional.of(shown(first, right.get(first.node())));
        }
        return merged;
    }

    /** Whether a right read had additions of other nodes in it. If so, messages tell all that their sender knows. */
    private boolean knowsOthers(Reading right) {
        return run.between(run.none(), right.known().additions()).stream()
                .anyMatch(addition -> !addition.node.equals(right.node()));
    }

    /**
     * Goes back from a read to the message at which its number went wrong, if nodes tell each other their sums. A node
     * that merges two sums by keeping one of them loses the other.
     */
    private Optional<RootCause> traced(Reading read) {
        State state = new State(read.node(), read.value(), read.known());
        while (state.known.last() != null) {
            Arrival arrival = state.known.last();
            News news = arrival.news();
            int[] both = run.none();
            Arrays.setAll(both, i -> Math.max(arrival.before().additions()[i], news.known().additions()[i]));
            long since = run.between(both, state.known.additions()).stream().mapToLong(Addition::delta).sum();
            long value = state.value - since;
            boolean isTheirs = news.told().contains(Long.toString(value));
            Knowledge kept = isTheirs ? news.known() : arrival.before();
            if (run.gap(value, kept.additions()) == 0) {
                return lostAt(arrival, state.node, value, isTheirs, run.between(kept.additions(), both));
            }
            state = new State(isTheirs ? news.src() : state.node, value, kept);
        }
        return Optional.empty();
    }

    private static Optional<RootCause> lostAt(Arrival arrival, String node, long value, boolean isTheirs,
                                              List<Addition> lost) {
        News news = arrival.news();
        Optional<Addition> first = lost.stream().filter(addition -> addition.op.isOk())
                .max(Comparator.comparing(addition -> addition.op.index()));
        return first.map(addition -> new RootCause(List.of(
                "At %s %s got a message from %s (%s), and %s.".formatted(Times.seconds(arrival.nanos()), node,
                        news.src(), news.type(), isTheirs ? "took the %d in it for the whole sum".formatted(value)
                                : "kept its own sum, %d".formatted(value)),
                "So it lost the %d that %s had added at %s%s.".formatted(addition.delta(),
                        addition.node.equals(node) ? "it" : addition.node, Times.seconds(addition.op.time()),
                        lost.size() == 1 ? "" : ", and %d more".formatted(lost.size() - 1))),
                List.of(news.id()), List.of(addition.op.index()), "merged"));
    }

    /** @param right the last right read of the same node; null if there was none */
    private RootCause shown(Reading wrong, Reading right) {
        List<String> lines = new ArrayList<>(List.of("It went wrong on %s: at %s it read %d, but it had heard of %d."
                .formatted(wrong.node(), Times.seconds(wrong.read().time()), wrong.value(),
                        wrong.value() - gap(wrong))));
        Arrival arrival = wrong.known().last();
        boolean isNew = arrival != null && (right == null || arrival != right.known().last());
        if (isNew) {
            lines.add("Just before, at %s, it had received a message from %s (%s).".formatted(
                    Times.seconds(arrival.nanos()), arrival.news().src(), arrival.news().type()));
        }
        return new RootCause(lines, isNew ? List.of(arrival.news().id()) : List.of(), List.of(wrong.read().index()),
                null);
    }
}
