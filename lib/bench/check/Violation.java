package bench.check;

import module java.base;
import bench.base.text.Times;
import bench.history.Event;
import bench.history.Op;
import bench.history.OpError;
import bench.history.format.Json;

/**
 * One kind of violation of a history, shown by one case. What happened in the network meanwhile is not the checker's
 * concern; {@code bench.report} adds it.
 *
 * @param anomaly    its name: Jepsen's if there is one, such as {@code lost} or {@code G1c}
 * @param values     what the case is about, such as the lost element, or the key and the offset of a message
 * @param operations the operations that prove it, completions where there are any. It shows in the last one
 * @param proof      what they prove
 * @param others     how much else is wrong in the same way
 * @param showsAtEnd whether it needs the state in which the run ends, so that a trace goes on after the operations
 * @param premises   further operations without which the checker would not report it. Shrinking begins with them, too
 * @param moment     for an invariant, from when on it did not hold
 * @param missedWrite the write that somebody should have seen, if the violation comes down to that
 */
public record Violation(String anomaly, List<Object> values, List<Op> operations, Proof proof, Others others,
                        boolean showsAtEnd, List<Op> premises, Optional<Moment> moment,
                        Optional<MissedWrite> missedWrite) {

    /** The anomaly of a history in which no transaction depends on another. Right nodes show it in short runs, too. */
    public static final String NOTHING_TO_JUDGE = "empty-transaction-graph";
    /** The anomaly of a checker that has reached no verdict. */
    public static final String UNKNOWN = "unknown";
    /** The anomaly of a history for which the search for a linearizable order has given up. It has no verdict. */
    public static final String TOO_MANY_ORDERS = "too-many-orders";

    /** The anomaly of a {@code require} in a workload file. Its values are the source lines that led to it. */
    public static final String FAILED_CHECK = "failed-check";

    public static final String BROKEN_INVARIANT = "broken-invariant";
    /** The anomaly of a type of request, which is its value, that has got errors and never a success. */
    public static final String ONLY_ERRORS = "only-errors";

    /** When an invariant was broken. Nothing that follows matters. */
    public sealed interface Moment {
        long nanos();
    }

    /** After this turn of a node. */
    public record NodeTurn(String node, long nanos) implements Moment {
    }

    /** When the message with this number was sent. */
    public record Sending(long message, long nanos) implements Moment {
    }

    /** Words the proof: first the claim, then the reasons, one line each. */
    @FunctionalInterface
    public interface Proof {

        List<String> lines(Clients clients);
    }

    /** Names the client that performed an operation. */
    @FunctionalInterface
    public interface Clients {

        /** Names the process, because a history alone does not know the nodes. */
        Clients BY_PROCESS = op -> "process " + op.process();

        /** Such as {@code n2's client}. */
        String of(Op op);

        /** Whether the reader sees the operations in a trace, so that the proof need not list them. */
        default boolean areTraced() {
            return false;
        }

        /** The body of the error that ended an operation, without its ids. A history has only code and text. */
        default Map<?, ?> errorReply(Op end) {
            Map<String, Object> body = ((OpError.Reply) end.error()).body();
            body.remove("code", (long) OpError.UNKNOWN_CODE);
            body.remove("text", "");
            return body;
        }

        /** Who did it and when: {@code n2's client at 1.2 s}. */
        default String at(Op op) {
            return of(op) + " at " + Times.seconds(op.time());
        }
    }

    /** More cases of the same kind: how many, what one of them is called, and the first few, if they have names. */
    public record Others(int count, String noun, List<Object> names) {

        private static final int MOST_NAMED = 3;

        public static final Others NONE = new Others(0, "", List.of());

        /** All cases except the first. */
        public static Others after(List<?> cases, String noun) {
            List<Object> others = new ArrayList<>(cases.subList(1, cases.size()));
            return new Others(others.size(), noun, others);
        }

        /** A line such as {@code And 35 more elements: 3, 7, 12 …}; empty if there are none. */
        public List<String> lines() {
            if (count == 0) {
                return List.of();
            }
            String named = names.stream().limit(MOST_NAMED).map(Json::write).collect(Collectors.joining(", "));
            String nouns = count == 1 ? noun : noun.replaceFirst("(?= of )|$", "s");
            return List.of("And %d more %s%s%s".formatted(count, nouns,
                    named.isEmpty() ? "" : ": " + named, !named.isEmpty() && count > MOST_NAMED ? " …" : "."));
        }
    }

    /** A violation that one sentence explains completely. */
    public static Violation of(String anomaly, String sentence) {
        return new Violation(anomaly, List.of(), List.of(), _ -> List.of(sentence), Others.NONE);
    }

    public Violation(String anomaly, List<Object> values, List<Op> operations, Proof proof) {
        this(anomaly, values, operations, proof, Others.NONE);
    }

    public Violation(String anomaly, List<Object> values, List<Op> operations, Proof proof, Others others) {
        this(anomaly, values, operations, proof, others, false, List.of(), Optional.empty(), Optional.empty());
    }

    /** Marks a violation that only the final state of its run proves. */
    public Violation atEnd() {
        return new Violation(anomaly, values, operations, proof, others, true, premises, moment, missedWrite);
    }

    public Violation withPremises(List<Op> needed) {
        return new Violation(anomaly, values, operations, proof, others, showsAtEnd, needed, moment, missedWrite);
    }

    public Violation at(Moment when) {
        return new Violation(anomaly, values, operations, proof, others, showsAtEnd, premises, Optional.of(when),
                missedWrite);
    }

    /** Names the write that was missed, if the checker has found one. */
    public Violation missing(Optional<MissedWrite> write) {
        return new Violation(anomaly, values, operations, proof, others, showsAtEnd, premises, moment, write);
    }

    /** Returns the type of request that never succeeded, if the anomaly is {@link #ONLY_ERRORS}. */
    public Optional<String> typeWithOnlyErrors() {
        return anomaly.equals(ONLY_ERRORS) ? Optional.of((String) values.getFirst()) : Optional.empty();
    }

    /** The numbers of the messages among its values. */
    public List<Long> messages() {
        return values.stream().filter(Event.Send.class::isInstance).map(send -> ((Event.Send) send).id()).toList();
    }

    /** The violation in terms of the history alone, as one text. */
    String describe() {
        List<String> lines = new ArrayList<>(proof.lines(Clients.BY_PROCESS));
        lines.addAll(others.lines());
        return String.join("\n  ", lines);
    }
}
