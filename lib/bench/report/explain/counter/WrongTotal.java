package bench.report.explain.counter;

import module java.base;
import bench.base.text.Nouns;
import bench.base.text.Times;
import bench.check.Violation;
import bench.history.Journal;
import bench.history.Op;
import bench.report.explain.Hints;
import bench.report.explain.RootCause;
import bench.report.explain.Run;
import bench.report.explain.Story;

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
        this.finalReads = finalReads();
    }

    public Story tell(Story usual) {
        String off = "The counter is %d too %s".formatted(Math.abs(difference), difference < 0 ? "low" : "high");
        List<String> lines = new ArrayList<>(usual.text());
        lines.set(0, "%s: at the end %s read %d instead of %d.".formatted(off, run.nodeOf(read), total, sum));
        Optional<RootCause> cause = cause();
        cause.ifPresentOrElse(found -> lines.addAll(found.lines()), () -> lines.addAll(sums()));
        if (run.nodes().size() > 1) {
            lines.add(cause.isPresent() ? lines.size() : 1, end());
        }
        List<Integer> operations = new ArrayList<>(usual.operations());
        operations.addAll(cause.map(RootCause::operations).orElse(suspects));
        return new Story(lines, cause.map(RootCause::hint).or(this::hint).map(Hints::named).orElse(usual.hint()),
                operations, new Story.Clues("", cause.map(RootCause::messages).orElse(List.of()), List.of()));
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
        return told.cause(total).or(() -> GossipExplainer.behind(read, difference, known));
    }

    private String end() {
        if (Set.copyOf(finalReads.values().stream().map(String::valueOf).toList()).size() == 1) {
            return "At the end every node has %d.".formatted(total);
        }
        return run.nodes().size() > MOST_NODES ? "At the end %d of %d nodes read the right sum.".formatted(
                finalReads.values().stream().filter(sum::equals).count(), run.nodes().size())
                : "At the end %s.".formatted(finalReads.entrySet().stream()
                        .map(each -> each.getKey()
                                + (each.getValue() == null ? " was not read" : " has " + each.getValue()))
                        .collect(Collectors.joining(", ")));
    }

    /** What may explain the number if the journal proves nothing. */
    private List<String> sums() {
        List<String> lines = new ArrayList<>();
        if (run.nodes().size() > 1 && run.nodes().size() <= MOST_NODES) {
            lines.add("Acknowledged additions, sum and number: %s.".formatted(additions.entrySet().stream()
                    .map(each -> "%s %d (%d)".formatted(each.getKey(), sum(each.getValue()), each.getValue().size()))
                    .collect(Collectors.joining(", "))));
        }
        explanation().ifPresent(lines::add);
        lines.addAll(run.refusals());
        return lines;
    }

    /** The name of a hint that fits how the nodes share the total. */
    private Optional<String> hint() {
        return Optional.ofNullable(run.sharesNothing() ? "untold"
                : run.usesNoService() && run.nodes().size() > 1 ? "merged"
                : run.sharesOnly("lww-kv") ? "two-replicas"
                : run.sharesOnly("seq-kv") && finalReads.containsValue(sum) ? "stale" : null);
    }

    /** What each node read last; null for a node that was not read. */
    private Map<String, Object> finalReads() {
        Map<String, Object> last = new LinkedHashMap<>();
        run.nodes().forEach(node -> last.put(node, null));
        run.history.clientOps().filter(op -> op.isFinal() && op.isOk())
                .forEach(op -> last.put(run.nodeOf(op), op.value()));
        return last;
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
            return Optional.of("It is the sum without the negative additions, which add up to %d.".formatted(negative));
        }
        if (negative != 0 && difference == -2 * negative) {
            return Optional.of("It is the sum if every negative addition counts as a positive one.");
        }
        return nodesThatMakeTheTotal().map(nodes ->
                "It is the sum of what %s acknowledged, without the others' additions.".formatted(Nouns.list(nodes)))
                .or(() -> difference < 0 ? latestThatAreMissing()
                        : all.stream().filter(op -> delta(op) == difference).findFirst().map(op ->
                        "It would be right if an addition of %d, such as that of %s, had counted twice.".formatted(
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
                        return Optional.of("It would be right with the last %s of %s: %s.".formatted(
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
