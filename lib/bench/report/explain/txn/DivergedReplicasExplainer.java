package bench.report.explain.txn;

import module java.base;
import bench.base.text.Nouns;
import bench.base.text.Times;
import bench.check.Violation;
import bench.check.elle.Mop;
import bench.history.Event;
import bench.history.Op;
import bench.history.format.Json;
import bench.net.Message;
import bench.report.explain.Explanation;
import bench.report.explain.Hint;
import bench.report.explain.RootCause;
import bench.report.explain.Run;
import bench.report.explain.trace.Delivery;
import bench.report.explain.trace.Retries;
import bench.report.explain.trace.VersionTrace.Version;
import tools.jackson.databind.json.JsonMapper;

/** Tells why nodes keep different values of a key: one took two writes in another order, or never got one of them. */
public final class DivergedReplicasExplainer {

    private final Run run;
    private final Object key;
    private final List<Op> writers;
    /** What each node has at the end, as JSON. */
    private final Map<String, String> values = new TreeMap<>();
    /** When each node gave that answer. */
    private final Map<String, Long> readNanos = new HashMap<>();
    /** By value, when the node that wrote it had done so. */
    private final Map<String, Long> written = new HashMap<>();

    /** A write, as it reached a node: in which transaction, or by which message. */
    private record Arrival(long nanos, Delivery carrier) {

        private String describe() {
            return Times.seconds(nanos) + ", from " + (carrier == null ? "its client" : carrier.src());
        }
    }

    public DivergedReplicasExplainer(Violation violation, Run run) {
        this.run = run;
        this.key = violation.values().getFirst();
        this.writers = violation.operations();
        run.replay(this::note);
    }

    /** The writes whose copies the story of this violation may tell of. */
    public static Stream<Version> versionsIn(Violation violation) {
        return violation.operations().stream().flatMap(op -> Mop.all(op.value()).stream())
                .filter(step -> !step.isRead() && violation.values().contains(step.key()))
                .map(step -> Version.of(step.key(), step.value()));
    }

    /** The last answers come from the check of the replicas, which asks after the clients have ended. */
    private void note(long nanos, Event event) {
        if (event instanceof Event.Send(long _, String src, String dest, String text, _) && Message.isClient(dest)
                && text.contains(Json.write(key))) {
            JsonMapper.shared().readTree(text).path("txn").valueStream()
                    .filter(step -> step.path(1).toString().equals(Json.write(key))).forEach(step -> {
                        String value = step.path(2).toString();
                        if (step.path(0).asString("").equals("r")) {
                            values.put(src, value);
                            readNanos.put(src, nanos);
                        } else {
                            written.putIfAbsent(value, nanos);
                        }
                    });
        }
    }

    public Explanation tell(Explanation usual) {
        Map<String, List<String>> nodes = values.keySet().stream()
                .collect(Collectors.groupingBy(values::get, LinkedHashMap::new, Collectors.toList()));
        if (nodes.size() < 2) {
            return usual; // the journal does not say
        }
        List<String> known = nodes.keySet().stream().filter(value -> writer(value) != null)
                .sorted(Comparator.comparing(value -> -nodes.get(value).size())).toList();
        if (known.isEmpty()) {
            return usual.withText(List.of(title(nodes)));
        }
        String most = known.getFirst();
        String other = known.size() > 1 ? known.get(1) : nodes.keySet().stream().filter(value -> !value.equals(most))
                .findFirst().orElseThrow();
        List<Op> txns = Stream.of(most, other).map(this::writer).filter(Objects::nonNull).distinct().toList();
        TxnFormatter words = new TxnFormatter(run, txns, step -> !step.isRead() && step.key().equals(key)
                && List.of(most, other).contains(Json.write(step.value())));
        nodes.keySet().retainAll(List.of(most, other)); // the story is about these
        Explanation story = usual.withText(List.of(title(nodes))).withOperations(txns).and(words.sentences());
        return cause(nodes.get(most).getFirst(), most, nodes.get(other).getFirst(), other)
                .map(cause -> story.and(cause.lines())
                        .withHint(cause.hint() == null ? usual.advice() : Hint.named(cause.hint()))
                        .withMessages(cause.messages()))
                .orElse(story);
    }

    /** @param nodes by the value that they have */
    private String title(Map<String, List<String>> nodes) {
        return "Key %s is not the same everywhere: at the end %s.".formatted(Json.write(key),
                nodes.entrySet().stream().limit(2).map(each -> "%s %s %s".formatted(
                                Nouns.list(each.getValue()), each.getValue().size() == 1 ? "has" : "have",
                                each.getKey().equals("null") ? "nothing" : each.getKey()))
                        .collect(Collectors.joining("; ")));
    }

    /** The transaction that wrote this value; null if it is not known. */
    private Op writer(String value) {
        return writers.stream().filter(op -> writes(op).contains(value)).findFirst().orElse(null);
    }

    /** The values that a transaction wrote to the key, in its order. */
    private List<String> writes(Op txn) {
        return Mop.all(txn.value()).stream().filter(step -> !step.isRead() && step.key().equals(key))
                .map(step -> Json.write(step.value())).toList();
    }

    /** Why one node has this value, and another node that one. */
    private Optional<RootCause> cause(String one, String its, String another, String that) {
        if (run.silence().isPresent()) {
            return run.sharesNothing() ? Optional.of(new RootCause(List.of(), List.of(), "untold"))
                    : Optional.empty();
        }
        Stream.of(its, that).map(this::version).forEach(run.copies::expect);
        return neverGot(another, its).or(() -> neverGot(one, that))
                .or(() -> writer(that) == null ? notKept(another, its) : Optional.of(order(one, its, another, that)));
    }

    /** Finds the message that brought a node a value which it does not return, although it was not killed since. */
    private Optional<RootCause> notKept(String node, String value) {
        Version version = version(value);
        return run.copies.first(node, version).filter(copy -> copy.arrived() && copy.received() < readNanos.get(node))
                .filter(copy -> run.faults.kill(node, copy.received(), Long.MAX_VALUE).isEmpty()).map(copy -> {
                    String got = "%s got %s from %s at %s (%s), but does not return it.".formatted(node,
                            version.describe(), copy.src(), Times.seconds(copy.received()), copy.type());
                    String asString = "In that message the key is the string \"%s\".".formatted(key);
                    return run.copies.hasKeyAsString(copy, version)
                            ? new RootCause(List.of(got, asString), List.of(copy.id()), "string-key")
                            : new RootCause(List.of(got), List.of(copy.id()), null);
                });
    }

    private Version version(String value) {
        return new Version(Json.write(key), value);
    }

    private Optional<RootCause> neverGot(String node, String value) {
        if (writer(value) == null || !arrivals(node, value).isEmpty()) {
            return Optional.empty();
        }
        List<Delivery> lost = run.copies.to(node, version(value));
        Retries retries = new Retries(run);
        if (lost.isEmpty()) {
            return Optional.of(new RootCause(List.of("It seems that no message carried %s to %s.".formatted(value,
                    node)), List.of(), null).and(retries.silence(run.nodeOf(writer(value)), node)));
        }
        Delivery first = lost.getFirst();
        return Optional.of(new RootCause(List.of("%s never got %s: %s from %s at %s (%s) was %s.".formatted(node, value,
                lost.size() == 1 ? "the only message" : "the first of %d messages".formatted(lost.size()),
                first.src(), Times.seconds(first.sentNanos()), first.type(), first.fate())),
                List.of(first.id()), null).and(retries.after(lost)));
    }

    /** When a write reached a node, the first and the last time. */
    private List<Arrival> arrivals(String node, String value) {
        Op writer = writer(value);
        return Stream.concat(
                Stream.of(writer).filter(op -> node.equals(run.nodeOf(op)))
                        .map(op -> new Arrival(written.getOrDefault(value, op.time()), null)),
                run.copies.to(node, version(value)).stream().filter(Delivery::arrived)
                        .map(carrier -> new Arrival(carrier.received(), carrier)))
                .sorted(Comparator.comparing(Arrival::nanos)).toList();
    }

    /** What two nodes made of the same two writes. */
    private RootCause order(String one, String its, String another, String that) {
        List<Choice> choices = Stream.of(choice(one, its, that), choice(another, that, its))
                .sorted(Comparator.comparing(Choice::node)).toList();
        return new RootCause(choices.stream().map(Choice::line).toList(), choices.stream()
                .filter(choice -> choice.decisive.carrier != null).map(choice -> choice.decisive.carrier.id()).toList(),
                choices.stream().allMatch(Choice::isOfLast) ? "last-arrival-wins" : null);
    }

    /** Which of two writes a node has kept. */
    private Choice choice(String node, String kept, String other) {
        Arrival ofOther = arrivals(node, other).getFirst();
        Arrival ofKept = arrivals(node, kept).getLast();
        boolean isOfLast = ofOther.nanos == ofKept.nanos ? overwrites(kept, other) : ofOther.nanos < ofKept.nanos;
        return new Choice(node, kept, other, isOfLast ? ofKept : ofOther, isOfLast);
    }

    /** Whether one transaction wrote both values, and this one later. */
    private boolean overwrites(String value, String other) {
        List<String> writes = writes(writer(value));
        return writes.subList(0, writes.indexOf(value)).contains(other);
    }

    /** @param isOfLast whether it kept the one that came last */
    private record Choice(String node, String kept, String other, Arrival decisive, boolean isOfLast) {

        private String line() {
            return isOfLast ? "On %s, %s came last: at %s.".formatted(node, kept, decisive.describe())
                    : "%s got %s at %s, but kept %s.".formatted(node, other, decisive.describe(), kept);
        }
    }
}
