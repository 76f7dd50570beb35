package bench.report.cost;

import module java.base;
import bench.report.cost.Incarnation.Arrival;

/**
 * Decides which numbers and strings in the nodes' messages are values of a set workload, during one pass over a
 * journal.
 *
 * <p>The nodes' protocol is unknown. In {@code {"type":"gossip","round":3,"values":[3,4]}}, either field might carry
 * the value 3, because values are small numbers, and so are counts and versions. So each field of each message type is
 * assumed to carry values until it is <em>refuted</em>, in one of two ways:
 *
 * <ul>
 *   <li>It holds something that its sender cannot know as a value. For example, n1 sends {@code "round":5} before any
 *       client has added 5, or before a chain of messages could have brought 5 to n1.
 *   <li>It only mentions values, without delivering them. For example, n2 gets {@code "have":[7]}, its next read still
 *       lacks 7, and {@code "values":[7]} arrives later. A field that looks like a version vector, such as {@code
 *       "lengths":{"n0":7,"n1":7}}, is refuted even if no read falls between the two messages.
 * </ul>
 */
final class ValueRecognizer {

    /** A value in a body, and its place there. */
    record Mention(TrackedValue value, BodyField field) {}

    /** The values in a body. They depend on the sender's vector clock, which limits what the sender can know. */
    record ParsedBody(String text, int[] senderClock, List<Mention> mentions) {}

    /** The root of all fields. Its members are the types of messages. */
    private final BodyField rootField;

    /** Returns the value that has this JSON, or null if no client has added it so far. */
    private final Function<Object, TrackedValue> findValue;

    /** Gossip often sends one long body to many peers, so the last one is kept, and not parsed again. */
    private ParsedBody lastParsed = new ParsedBody("", new int[0], List.of());

    private boolean hasReliedOnRefutedField;

    ValueRecognizer(BodyField rootField, Function<Object, TrackedValue> findValue) {
        this.rootField = rootField;
        this.findValue = findValue;
    }

    /** Returns the values in a body, and refutes each field that holds something else. */
    ParsedBody parseAndRefute(String type, String text, int[] senderClock) {
        if (lastParsed.text.equals(text) && Arrays.equals(lastParsed.senderClock, senderClock)) {
            return lastParsed;
        }

        List<Mention> mentions = new ArrayList<>();
        BiConsumer<Object, BodyField> collectOrRefute =
                (scalar, field) -> {
                    if (field.isRefuted()) {
                        return;
                    }
                    TrackedValue value = findValue.apply(scalar);
                    if (value != null && value.mayBeKnownAt(senderClock)) {
                        if (repeatsLastMention(mentions, value, field)) {
                            field.noteRepeatedValue();
                        }
                        mentions.add(new Mention(value, field));
                    } else {
                        refute(field);
                    }
                };
        BodyScanner.forEachScalar(text, rootField.member(type), collectOrRefute);
        lastParsed = new ParsedBody(text, senderClock, mentions);
        return lastParsed;
    }

    private static boolean repeatsLastMention(List<Mention> mentions, TrackedValue value, BodyField field) {
        return !mentions.isEmpty() && mentions.getLast().value == value && mentions.getLast().field == field;
    }

    /**
     * Refutes the field that first seemed to bring a node a value, if that value is doubtful, and another field brings
     * it now. Call this before the node gains the value.
     *
     * <p>If the same field brings the value again, the node has merely discarded the first message, for example because
     * that came out of order.
     */
    void refuteIfOnlyMentioned(Incarnation receiver, Mention arriving) {
        if (!receiver.doubtfulValues.contains(arriving.value)) {
            return;
        }
        Optional<BodyField> firstField = receiver.arrivalOf(arriving.value).flatMap(Arrival::field);
        if (firstField.isPresent() && !firstField.get().isSameExceptForPosition(arriving.field)) {
            refute(firstField.get());
        }
    }

    private void refute(BodyField field) {
        field.markRefuted();
        hasReliedOnRefutedField |= field.isReliedOn();
    }

    /** Whether this pass has refuted a field that had been relied on to deliver values. */
    boolean hasReliedOnRefutedField() {
        return hasReliedOnRefutedField;
    }
}
