package bench.check.raft;

import module java.base;
import bench.base.text.Times;
import bench.check.Violation;
import bench.history.Event.Send;
import bench.history.Op;

/**
 * Collects the first breach of each Raft rule in a run, and decides which of them count. A <i>breach</i> is a message
 * that seems to break a rule. The earliest breach that counts becomes the violation of the run.
 *
 * <p>A correct node must not be blamed because the check misread its messages. So a rule is <i>suspended</i> from the
 * moment at which a message that it depends on is not understood. And if a field that a rule needs never occurs in the
 * whole run, no breach of that rule counts.
 */
public final class Breaches {

    private final MessageReader reader;
    private final LongSupplier clockNanos;
    private final Supplier<List<Op>> operationsBehindLogs;

    /** The first breach of each rule, in the order in which they happened. */
    private final SequencedMap<RaftRule, Violation> firstByRule = new LinkedHashMap<>();

    /** The reasons that were given to {@link #suspend}. */
    private final Map<RaftRule, String> suspensionReasons = new EnumMap<>(RaftRule.class);

    private List<Op> lastOperation = List.of();

    /**
     * Creates an empty collection for one run.
     *
     * @param reader               knows which fields were readable so far
     * @param clockNanos           supplies the run's current time
     * @param operationsBehindLogs supplies the client operations that shaped the logs; shrinking tries to keep them
     */
    Breaches(MessageReader reader, LongSupplier clockNanos, Supplier<List<Op>> operationsBehindLogs) {
        this.reader = reader;
        this.clockNanos = clockNanos;
        this.operationsBehindLogs = operationsBehindLogs;
    }

    void noteOperation(Op invocation) {
        lastOperation = List.of(invocation);
    }

    /** Returns the latest invocation of any client, or an empty list before the first. Shrinking begins with it. */
    List<Op> lastOperation() {
        return lastOperation;
    }

    /**
     * Records a breach at the current time, unless the rule is suspended or has been broken before.
     *
     * @param message  the message that breaks the rule
     * @param evidence earlier messages that show why
     * @param claim    a sentence that says what the message's sender does wrong; further lines may follow
     */
    void add(RaftRule rule, Send message, List<Send> evidence, String claim) {
        if (firstByRule.containsKey(rule) || suspensionReason(rule).isPresent()) {
            return;
        }
        long nanos = clockNanos.getAsLong();
        List<String> lines = explain(rule, nanos, claim);
        List<Object> messages = List.copyOf(new LinkedHashSet<>(concat(evidence, message)));
        List<Op> premises = rule.readsLogs ? operationsBehindLogs.get() : List.of();

        Violation violation = new Violation(Violation.BROKEN_INVARIANT, messages, lastOperation, _ -> lines);
        firstByRule.put(rule, violation.withPremises(premises).at(new Violation.Sending(message.id(), nanos)));
    }

    private static List<String> explain(RaftRule rule, long nanos, String claim) {
        String heading =
                "Raft's rule \"%s\" (%s) is broken at %s: "
                        .formatted(rule.title, rule.paperSection, Times.seconds(nanos));
        List<String> lines = new ArrayList<>(claim.lines().toList());
        lines.set(0, heading + lines.getFirst());
        lines.add(rule.risk);
        return lines;
    }

    /** Returns a list of evidence with one more message at its end. */
    public static List<Send> concat(List<Send> earlier, Send last) {
        return Stream.concat(earlier.stream(), Stream.of(last)).toList();
    }

    /** Ignores all later breaches of a rule. The reason is shown to the user. */
    void suspend(RaftRule rule, String reason) {
        suspensionReasons.putIfAbsent(rule, reason);
    }

    /** Returns the earliest breach that counts. Call this at the end of a run, when all fields are known. */
    Optional<Violation> violation() {
        return brokenRule().map(firstByRule::get);
    }

    /** Returns the rule of the {@link #violation}. */
    Optional<RaftRule> brokenRule() {
        return firstByRule.keySet().stream().filter(rule -> missingField(rule).isEmpty()).findFirst();
    }

    /** Returns the name of the first field that a rule needs, and that no message has had so far. */
    Optional<String> missingField(RaftRule rule) {
        return rule.requiredFields.stream().filter(field -> !reader.hasRead(field)).findFirst().map(Field::toString);
    }

    /** Returns why a rule is suspended, or empty if it is still being checked. */
    Optional<String> suspensionReason(RaftRule rule) {
        Optional<Field> unreadable = reader.unreadableFields().filter(rule::dependsOn).findFirst();
        if (unreadable.isPresent()) {
            return Optional.of("a message had no readable " + unreadable.get());
        }
        return Optional.ofNullable(suspensionReasons.get(rule));
    }
}
