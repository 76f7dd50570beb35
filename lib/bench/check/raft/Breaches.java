package bench.check.raft;

import module java.base;
import bench.base.text.Times;
import bench.check.Violation;
import bench.history.Event.Send;
import bench.history.Op;

/**
 * Collects the first breach of each rule in a run, and decides which of them count. A rule is suspended from the moment
 * at which a message that it depends on is not understood, and for the whole run if one of its fields never occurs.
 */
final class Breaches {

    private final MessageReader reader;
    private final Supplier<List<Op>> premises;
    private final SequencedMap<RaftRule, Violation> first = new LinkedHashMap<>();
    private final Map<RaftRule, String> suspended = new EnumMap<>(RaftRule.class);
    private final LongSupplier clock;

    /** The latest request of a client. Shrinking begins with it. */
    private List<Op> lastOperation = List.of();

    /** @param premises gives the operations that have shaped the logs, which shrinking tries to keep */
    Breaches(MessageReader reader, LongSupplier clock, Supplier<List<Op>> premises) {
        this.reader = reader;
        this.clock = clock;
        this.premises = premises;
    }

    void noteOperation(Op invocation) {
        lastOperation = List.of(invocation);
    }

    List<Op> lastOperation() {
        return lastOperation;
    }

    /**
     * @param message  the one that breaks the rule
     * @param evidence earlier ones that show why
     * @param claim    what its sender does, as a sentence; further lines may follow
     */
    void add(RaftRule rule, Send message, List<Send> evidence, String claim) {
        if (first.containsKey(rule) || whySuspended(rule).isPresent()) {
            return;
        }
        long nanos = clock.getAsLong();
        List<String> lines = new ArrayList<>(claim.lines().toList());
        lines.set(
                0,
                "Raft's rule \"%s\" (%s) is broken at %s: %s"
                        .formatted(rule.title, rule.source, Times.seconds(nanos), lines.getFirst()));
        lines.add(rule.risk);
        List<Object> sends = Stream.<Object>concat(evidence.stream(), Stream.of(message)).distinct().toList();
        first.put(
                rule,
                new Violation(Violation.BROKEN_INVARIANT, sends, lastOperation, _ -> lines)
                        .withPremises(rule.readsLogs ? premises.get() : List.of())
                        .at(new Violation.Sending(message.id(), nanos)));
    }

    static List<Send> concat(List<Send> earlier, Send last) {
        return Stream.concat(earlier.stream(), Stream.of(last)).toList();
    }

    void suspend(RaftRule rule, String reason) {
        suspended.putIfAbsent(rule, reason);
    }

    Optional<Violation> violation() {
        return first.entrySet().stream()
                .filter(each -> missingField(each.getKey()).isEmpty())
                .map(Map.Entry::getValue)
                .findFirst();
    }

    /** The first field that a rule needs, and that no message has had. */
    Optional<String> missingField(RaftRule rule) {
        return rule.needs.stream().filter(field -> !reader.hasRead(field)).findFirst().map(Field::toString);
    }

    Optional<String> whySuspended(RaftRule rule) {
        return reader.unreadable()
                .filter(rule::dependsOn)
                .findFirst()
                .map(field -> "a message had no readable " + field)
                .or(() -> Optional.ofNullable(suspended.get(rule)));
    }
}
