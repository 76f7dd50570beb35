package bench.report.explain.counter;

import module java.base;
import bench.base.text.Nouns;
import bench.base.text.Times;
import bench.check.Violation;
import bench.history.Journal;
import bench.history.Op;
import bench.report.explain.Explanation;
import bench.report.explain.Hint;
import bench.report.explain.RootCause;
import bench.report.explain.Run;
import bench.report.explain.trace.Retries;

/** Tells of a final read that is not the sum: where an addition went missing, or what explains the number. */
public final class WrongTotal {

    private static final int MOST_ADDITIONS = 3;
    private static final int MOST_NODES = 6;

    private final Run run;
    private final Op read;
    private final long total;
    /** What it should be, without additions whose outcome is unknown. */
    private final Long sum;
    private final long difference;
    /** By node, what it acknowledged before that read. */
    private final Map<String, List<Op>> additions = new LinkedHashMap<>();
    /** The position of the first addition after that read. A stressed run has several rounds of final reads. */
    private final int nextRound;
    private final Map<String, Object> finalReads;
    /** Additions that may be missing. */
    private final List<Integer> suspects = new ArrayList<>();

    public WrongTotal(Violation violation, Run run) {
        this.run = run;
        this.read = violation.operations().getFirst();
        this.total = (Long) violation.values().get(0);
        this.sum = (Long) violation.values().get(1);
        this.difference = total - sum;
        run.nodes().forEach(node -> additions.put(node, run.history.clientOps()
                .filter(op -> op.isOk() && op.f().equals("add") && op.index() < read.index())
                .filter(op -> node.equals(run.nodeOf(op))).toList()));
        this.nextRound = additionsBegun().filter(index -> index > read.index()).min().orElse(Integer.MAX_VALUE);
        this.finalReads = finalReads();
    }

    public Explanation tell(Explanation usual) {
        String off = "The counter is %d too %s".formatted(Math.abs(difference), difference < 0 ? "low" : "high");
        List<String> lines = new ArrayList<>(usual.text());
        lines.set(0, "%s: %s %s read %d instead of %d.".formatted(off, isLastRound() ? "at the end"
                : "at " + Times.seconds(read.time()) + ", after a quiet period,", run.nodeOf(read), total, sum));
        Optional<RootCause> cause = cause();
        cause.ifPresentOrElse(found -> lines.addAll(found.lines()), () -> lines.addAll(sums()));
        if (finalReads.size() > 1) {
            lines.add(cause.isPresent() ? lines.size() : 1, end());
        }
        List<Integer> operations = new ArrayList<>(usual.finding().operations());
        operations.addAll(cause.map(RootCause::operations).orElse(suspects));
        return usual.with(usual.finding().provenBy(operations, cause.map(RootCause::messages).orElse(List.of())))
                .withText(lines).withValue("")
                .withHint(cause.map(RootCause::hint).or(this::hint).map(Hint::named).orElse(usual.advice()));
    }

    /** What the journal proves. Of nodes that share a store, it is the store that tells. */
    private Optional<RootCause> cause() {
        if (!run.usesNoService()) {
            KvBackedExplainer stored = new KvBackedExplainer(run, read);
            run.replay(stored);
            return difference < 0 ? stored.cause(-difference, finalReads.containsValue(sum)) : Optional.empty();
        } else if (run.sharesNothing() || run.nodes().size() == 1) {
            return Optional.empty();
        }
        OpBasedExplainer told = new OpBasedExplainer(run, additions);
        CausalIncrements known = new CausalIncrements(run.nodes());
        run.replay(Journal.all(List.of(told, known)));
        return told.cause(total).or(() -> GossipExplainer.behind(read, difference, known, new Retries(run)));
    }

    private boolean isLastRound() {
        return nextRound == Integer.MAX_VALUE;
    }

    /** What the nodes read in the same round as the wrong read. */
    private String end() {
        String when = isLastRound() ? "At the end" : "In that quiet period";
        if (finalReads.size() == run.nodes().size() && finalReads.values().stream().distinct().count() == 1) {
            return "%s every node read %d.".formatted(when, total);
        }
        return finalReads.size() > MOST_NODES ? "%s %d of %d nodes read the correct sum.".formatted(when,
                finalReads.values().stream().filter(sum::equals).count(), finalReads.size())
                : "%s %s.".formatted(when, Nouns.list(finalReads.entrySet().stream()
                        .map(each -> each.getKey() + " read " + each.getValue()).toList()));
    }

    /** What may explain the number if the journal proves nothing. */
    private List<String> sums() {
        List<String> lines = new ArrayList<>();
        if (run.nodes().size() > 1 && run.nodes().size() <= MOST_NODES) {
            lines.add("The nodes acknowledged these sums: %s.".formatted(additions.entrySet().stream()
                    .map(each -> "%s %d in %s".formatted(each.getKey(), sum(each.getValue()),
                            Nouns.count(each.getValue().size(), "addition")))
                    .collect(Collectors.joining(", "))));
        }
        explanation().ifPresent(lines::add);
        lines.addAll(run.refusals());
        return lines;
    }

    /** The name of a hint that fits how the nodes share the total. */
    private Optional<String> hint() {
        return Optional.ofNullable(run.sharesNothing() ? "untold" : run.sharesOnly("lww-kv") ? "two-replicas" : null);
    }

    private IntStream additionsBegun() {
        return run.history.invocations().filter(op -> op.f().equals("add")).mapToInt(Op::index);
    }

    /** What each node read in the round of the wrong read. Nodes that were not read are left out. */
    private Map<String, Object> finalReads() {
        int lastAddition = additionsBegun().filter(index -> index < read.index()).max().orElse(-1);
        Map<String, Object> values = new TreeMap<>(Comparator.comparingInt(run.nodes()::indexOf));
        run.history.clientOps()
                .filter(op -> op.isFinal() && op.isOk() && lastAddition < op.index() && op.index() < nextRound)
                .forEach(op -> values.put(run.nodeOf(op), op.value()));
        values.put(run.nodeOf(read), total);
        return values;
    }

    static long sum(List<Op> additions) {
        return additions.stream().mapToLong(WrongTotal::delta).sum();
    }

    static long delta(Op addition) {
        return ((Number) addition.value()).longValue();
    }

    /** A possible explanation of the number. It is arithmetic, not proof; there may be others. */
    private Optional<String> explanation() {
        List<Op> all = additions.values().stream().flatMap(List::stream).toList();
        long negative = all.stream().mapToLong(WrongTotal::delta).filter(delta -> delta < 0).sum();
        if (negative != 0 && difference == -negative) {
            return Optional.of("That equals the sum without the negative additions, which add up to %d."
                    .formatted(negative));
        }
        if (negative != 0 && difference == -2 * negative) {
            return Optional.of("That equals the sum if every negative addition counts as a positive one.");
        }
        return nodesThatMakeTheTotal().map(nodes ->
                "That equals the sum of what %s acknowledged, without the others' additions."
                        .formatted(Nouns.list(nodes)))
                .or(() -> difference < 0 ? latestThatAreMissing()
                        : all.stream().filter(op -> delta(op) == difference).findFirst().map(op ->
                        "It would be correct if an addition of %d, such as that of %s, had counted twice.".formatted(
                                difference, run.clients().at(op))));
    }

    /** Some of the nodes, but not all, whose additions add up to what was read. */
    private Optional<List<String>> nodesThatMakeTheTotal() {
        List<String> nodes = List.copyOf(additions.keySet());
        if (nodes.size() > MOST_NODES) {
            return Optional.empty();
        }
        return IntStream.range(1, (1 << nodes.size()) - 1)
                .mapToObj(set -> IntStream.range(0, nodes.size()).filter(i -> (set >> i & 1) == 1)
                        .mapToObj(nodes::get).toList())
                .filter(some -> some.stream().mapToLong(node -> sum(additions.get(node))).sum() == total)
                .findFirst();
    }

    /** The fewest of a node's last additions that explain the difference. */
    private Optional<String> latestThatAreMissing() {
        for (int count = 1; count <= MOST_ADDITIONS; count++) {
            for (var each : additions.entrySet()) {
                List<Op> ofNode = each.getValue();
                if (ofNode.size() >= count) {
                    List<Op> last = ofNode.subList(ofNode.size() - count, ofNode.size());
                    if (sum(last) == -difference) {
                        last.forEach(op -> suspects.add(op.index()));
                        return Optional.of("It would be correct with the last %s of %s: %s.".formatted(
                                count == 1 ? "addition" : count + " additions", each.getKey(),
                                last.stream().map(op -> "%d at %s".formatted(delta(op), Times.seconds(op.time())))
                                        .collect(Collectors.joining(", "))));
                    }
                }
            }
        }
        return Optional.empty();
    }
}
