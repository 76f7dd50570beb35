package bench.report.explain.broadcast;

import module java.base;
import bench.base.text.Nouns;
import bench.base.text.Times;
import bench.check.Phrases;
import bench.check.Violation;
import bench.finding.Code;
import bench.history.History;
import bench.history.Op;
import bench.history.format.Json;
import bench.report.explain.Explanation;
import bench.report.explain.Hint;
import bench.report.explain.RootCause;
import bench.report.explain.Run;
import bench.report.explain.trace.Carriers;
import bench.report.explain.trace.Delivery;
import bench.report.explain.trace.Retries;

/** Tells why an acknowledged value was lost: which nodes have it at the end, and why the others do not. */
public final class LostValue {

    private static final int MOST_REASONS = 2;

    private final Run run;
    private final Object value;
    private final Op known;
    private final Carriers carriers;
    /** The last read of each node that began when the value was known; a node that was not read has none. */
    private final Map<String, Op> lastReads;
    private final List<String> having = new ArrayList<>();
    private final List<String> missing = new ArrayList<>();
    /** Whether reads have the value with another type, so that where it is says nothing. */
    private final boolean changed;

    public LostValue(Violation violation, Run run) {
        this.run = run;
        this.value = violation.values().getFirst();
        this.known = violation.operations().getFirst();
        this.carriers = new Carriers(run, value, run.valueFields().ofNodes()::contains);
        this.lastReads = lastReads();
        lastReads.forEach((node, read) -> (read.elements().contains(value) ? having : missing).add(node));
        this.changed = having.isEmpty() && lastReads.values().stream()
                .anyMatch(read -> Phrases.lookalike(value, read.elements()) != null);
    }

    /** Takes the usual words, of which the first line stays. */
    public Explanation tell(Explanation usual) {
        List<String> lines = new ArrayList<>(List.of(usual.title(), promise()));
        if (changed) {
            return usual.withText(lines).withHint(Hint.named("changed"));
        }
        lines.add(end());
        List<String> untold = missing.stream().filter(node -> !hadIt(node) && carriers.to(node).isEmpty()).toList();
        List<Long> decisive = new ArrayList<>();
        missing.stream().filter(node -> !untold.contains(node)) // those of which the same can be said, together
                .collect(Collectors.groupingBy(node -> why(node, List.of("")), LinkedHashMap::new, Collectors.toList()))
                .values().stream().limit(MOST_REASONS).forEach(alike -> {
                    lines.add(why(alike.getFirst(), alike));
                    decisive(alike.getFirst()).map(Delivery::id).ifPresent(decisive::add);
                });
        Optional<RootCause> sending = sending(untold);
        sending.ifPresent(cause -> {
            lines.addAll(cause.lines());
            cause.messages().stream().filter(id -> !decisive.contains(id)).forEach(decisive::add);
        });
        if (!untold.isEmpty()) {
            lines.add(run.silence().orElseGet(() -> whyUntold(untold)));
        }
        Optional<String> hint = run.log.has(Code.UNCAUGHT_TIMEOUT) ? Optional.of("unanswered")
                : hintOfReceivers().or(() -> sending.map(RootCause::hint))
                        .or(() -> hasDeafNode() ? Optional.empty() : hintOfUntold(untold));
        return usual.withText(lines).withHint(hint.map(Hint::named).orElse(usual.advice()))
                .withMessages(decisive);
    }

    /** The message of which a line tells, if the node got or should have got the value by one. */
    private Optional<Delivery> decisive(String node) {
        return hadIt(node) ? Optional.empty()
                : firstArrival(node).or(() -> carriers.to(node).stream().findFirst());
    }

    private String whyUntold(List<String> untold) {
        String why = untold.stream().anyMatch(carriers::mentionTo)
                ? "It seems that no node told %s of it: %s is not among the values in their messages."
                : "No node sent %s a message with %s in it.";
        return why.formatted(Nouns.oneOf(untold), Json.write(value));
    }

    /** Advice about the nodes that got the value and lack it anyway. */
    private Optional<String> hintOfReceivers() {
        if (!missing.isEmpty() && missing.stream().allMatch(this::learnedTooLate)) {
            return Optional.of("late");
        } else if (having.isEmpty() && missing.stream().anyMatch(node -> hadIt(node) && lostInKill(node))) {
            return Optional.of("kept-too-late");
        } else if (!missing.isEmpty() && missing.stream().allMatch(this::lostInKill)) {
            return Optional.of("forgotten");
        }
        return hasArrived() ? Optional.of("arrived") : Optional.empty();
    }

    /** What the sender did after its messages were lost, or why the node that acknowledged the value sent none. */
    private Optional<RootCause> sending(List<String> untold) {
        Retries retries = new Retries(run);
        return missing.stream().filter(node -> !hadIt(node) && !untold.contains(node) && firstArrival(node).isEmpty())
                .flatMap(node -> retries.after(carriers.to(node)).stream()).findFirst()
                .or(() -> untold.stream().flatMap(node -> retries.silence(run.nodeOf(known), node).stream())
                        .findFirst());
    }

    /** A deaf node may have sent the value, because the journal lacks what such a node writes. */
    private boolean hasDeafNode() {
        return run.nodes().stream().anyMatch(node -> run.deafness(node).isPresent());
    }

    /** Advice if no message carried the value. Nodes may encode values, such as in ranges, which proves nothing. */
    private Optional<String> hintOfUntold(List<String> untold) {
        if (run.sharesNothing()) {
            return Optional.of("untold");
        }
        boolean areValuesVisible = !run.valueFields().ofNodes().isEmpty() || run.faults.cuts.isEmpty();
        return !untold.isEmpty() && untold.equals(missing) && areValuesVisible && run.usesNoService()
                ? Optional.of("not-passed-on") : Optional.empty();
    }

    /** Whether a node had the value, and a kill then emptied its memory. */
    private boolean lostInKill(String node) {
        OptionalLong since = hadIt(node) ? OptionalLong.of(known.time())
                : firstArrival(node).stream().mapToLong(Delivery::received).findFirst();
        return since.isPresent() && run.faults.kill(node, since.getAsLong(), Long.MAX_VALUE).isPresent();
    }

    /** Whether a node lacks what it had shown, or had been told in time; and none was killed. */
    private boolean hasArrived() {
        return missing.stream().anyMatch(node -> hadIt(node)
                || firstArrival(node).isPresent() && !learnedTooLate(node))
                && missing.stream().allMatch(node -> run.faults.kill(node, 0, Long.MAX_VALUE).isEmpty());
    }

    private Map<String, Op> lastReads() {
        Map<String, Op> reads = new LinkedHashMap<>();
        run.nodes().forEach(node -> reads.put(node, null));
        History history = run.history;
        history.clientOps()
                .filter(op -> op.isOk() && op.f().equals("read"))
                .filter(op -> history.invocationOf(op).index() > known.index())
                .forEach(op -> reads.merge(run.nodeOf(op), op, (a, b) ->
                        history.invocationOf(a).index() < history.invocationOf(b).index() ? b : a));
        reads.values().removeIf(read -> read == null);
        return reads;
    }

    private String promise() {
        return known.f().equals("read")
                ? "%s read it at %s.".formatted(run.clients().of(known), Times.seconds(known.time()))
                : "%s acknowledged it at %s.".formatted(run.nodeOf(known), Times.seconds(known.time()));
    }

    private String end() {
        if (having.isEmpty()) {
            return (missing.size() == run.nodes().size() ? "At the end no node has it"
                    : "At the end %s %s it".formatted(Nouns.list(missing), missing.size() == 1 ? "lacks" : "lack"))
                    + stranger().map("; reads have %s, which nobody sent."::formatted).orElse(".");
        }
        String partition = missing.size() == 1 ? partitionOf(missing.getFirst()) : "";
        return "At the end %s %s it; %s%s %s not.".formatted(Nouns.list(having), having.size() == 1 ? "has" : "have",
                Nouns.list(missing), partition, missing.size() == 1 ? "does" : "do");
    }

    /** A value that no client has sent. A node may return a part of what it keeps, such as the values of a map. */
    private Optional<String> stranger() {
        Set<Object> sent = run.history.invocations().map(Op::value).collect(Collectors.toSet());
        return lastReads.values().stream().flatMap(read -> read.elements().stream())
                .filter(shown -> !sent.contains(shown)).map(Json::write).findFirst();
    }

    /** A clause about the partition that dropped the value on its way to a node; empty if none did. */
    private String partitionOf(String node) {
        return carriers.to(node).stream().flatMap(carrier -> run.faults.partitionThatDropped(carrier).stream()
                .map(past -> ", which was partitioned from %s (%s),".formatted(carrier.src(), past.span())))
                .findFirst().orElse("");
    }

    private boolean hadIt(String node) {
        return node.equals(run.nodeOf(known));
    }

    private Optional<Delivery> firstArrival(String node) {
        return carriers.firstArrival(node);
    }

    /** Whether the value reached a node only after its last read, which therefore says nothing of the node itself. */
    private boolean learnedTooLate(String node) {
        return !hadIt(node) && firstArrival(node)
                .filter(arrival -> arrival.received() > lastReads.get(node).time()).isPresent();
    }

    /** Why a node lacks the value, said of all nodes that lack it for the same reason. */
    private String why(String node, List<String> alike) {
        boolean isOne = alike.size() == 1;
        String nodes = Nouns.list(alike);
        String name = Json.write(value);
        if (hadIt(node)) {
            return "%s, which %s it, no longer has it%s".formatted(node,
                    known.f().equals("read") ? "showed" : "acknowledged", killedSince(node, known.time()));
        }
        Optional<Delivery> arrival = firstArrival(node);
        if (arrival.isPresent()) {
            long received = arrival.get().received();
            String got = "%s got a message with %s in it from %s at %s, ".formatted(nodes, name, arrival.get().src(),
                    Times.seconds(received));
            return got + (learnedTooLate(node) ? "after the last read."
                    : "but %s not show it%s".formatted(isOne ? "does" : "do", killedSince(node, received)));
        }
        List<Delivery> sent = carriers.to(node);
        Delivery first = sent.getFirst();
        String by = "%s at %s (%s)".formatted(first.src(), Times.seconds(first.sentNanos()), first.type());
        String receivers = isOne ? nodes : "each of " + nodes;
        return sent.size() == 1 ? "One message with %s in it was sent to %s, by %s; %s was %s.".formatted(name,
                        receivers, by, isOne ? "it" : "each", first.fate())
                : "%d messages with %s in them were sent to %s, the first by %s; none arrived, and the first was %s."
                        .formatted(sent.size(), name, receivers, by, first.fate());
    }

    /** The end of a sentence: says when a node was killed, if that happened since. */
    private String killedSince(String node, long nanos) {
        return run.faults.kill(node, nanos, Long.MAX_VALUE).map(kill -> "; " + kill.describe() + ".").orElse(".");
    }
}
