package bench.finding;

import module java.base;
import com.fasterxml.jackson.annotation.JsonIgnore;

/**
 * One thing that the author of a node should know about a test. It has no sentences, and decisions read only its data.
 *
 * @param code       what was noticed: the name of a {@link Code}, of an anomaly, or of a way to break a run
 * @param nodes      those that it is about, beginning with the one where it happened first
 * @param nanos      when it happened first
 * @param operations those that prove it, by their positions in the history
 * @param messages   those that prove it, by their numbers in the journal
 * @param stack      the source lines that it points to, the most relevant first
 * @param detail     what else decisions need, which depends on the code. It is not stored
 * @param textValues fill in the sentences of {@code findings.txt}, and nothing else may read them. They are not stored
 */
public record Finding(
        String code,
        Kind kind,
        Severity severity,
        List<String> nodes,
        OptionalLong nanos,
        List<Integer> operations,
        List<Long> messages,
        List<Frame> stack,
        @JsonIgnore Detail detail,
        @JsonIgnore Map<String, Object> textValues) {

    /** Errors, warnings, notes. Among equals, causes come before their effects, and all causes have one rank. */
    public static final Comparator<Finding> BY_RANK =
            Comparator.comparing(Finding::severity)
                    .thenComparingInt(each -> each.kind.isCause() ? 0 : each.kind.ordinal());

    /** How a finding bears on the verdict, the most serious first. */
    public enum Severity {
        /** It fails the test, or came before what fails it. */
        ERROR,
        /** It points to a bug, but does not fail the test. */
        WARNING,
        /** It says nothing against the node. */
        NOTE
    }

    /** What a finding is about. The kinds that are no causes rank in this order. */
    public enum Kind {
        /** The test could not begin or end: the node does not build, crashes, loops or floods the network. */
        BREAKDOWN,
        /** A script uses Java in a way that does not fit the helper. */
        MISUSE,
        /** The node logged an exception, and lived on. */
        EXCEPTION,
        /** The node printed something after which Maelstrom no longer reads its output. */
        DEAF_NODE,
        /** The node has stopped answering, as in a deadlock. */
        HANG,
        /** A checker objects to the history. */
        VIOLATION,
        /** The node sent something that its receiver cannot use, or left a request unanswered. */
        PROTOCOL,
        DATA_RACE,
        /** Evidence from other runs than the one that is shown. */
        SEARCH,
        /** The run has not tested what its level is about. */
        UNTESTED,
        /** A kind of bug that the test could not have found. */
        UNCHECKED,
        /** Another limit of what the verdict says. */
        CAVEAT,
        /** The nodes ran in a weaker or slower way than the bench prefers. */
        FALLBACK;

        /** Whether violations can follow from it. */
        public boolean isCause() {
            return this == BREAKDOWN || this == MISUSE || this == EXCEPTION || this == DEAF_NODE || this == HANG;
        }
    }

    public Finding {
        detail = Objects.requireNonNullElse(detail, Detail.Plain.NONE);
        textValues = Objects.requireNonNullElse(textValues, Map.of());
    }

    public static Finding of(String code, Kind kind, Severity severity) {
        return new Finding(
                code,
                kind,
                severity,
                List.of(),
                OptionalLong.empty(),
                List.of(),
                List.of(),
                List.of(),
                Detail.Plain.NONE,
                Map.of());
    }

    public static Finding of(Code code) {
        return of(nameOf(code), code.kind, code.severity);
    }

    /** How files spell a code, a kind or a severity, such as {@code deaf-node}. */
    public static String nameOf(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    public boolean is(Code other) {
        return code.equals(nameOf(other));
    }

    public Finding at(String node, long time) {
        return at(List.of(node), OptionalLong.of(time));
    }

    public Finding at(List<String> where, OptionalLong time) {
        return new Finding(code, kind, severity, where, time, operations, messages, stack, detail, textValues);
    }

    /** Counts a later occurrence of the same thing. The details stay those of the first. */
    public Finding again(Finding later) {
        return at(Stream.concat(nodes.stream(), later.nodes.stream()).distinct().toList(), nanos)
                .with("count", count() + 1);
    }

    public int count() {
        return (Integer) textValues.getOrDefault("count", 1);
    }

    public Finding provenBy(List<Integer> someOperations, List<Long> someMessages) {
        return new Finding(code, kind, severity, nodes, nanos, someOperations, someMessages, stack, detail, textValues);
    }

    public Finding withStack(List<Frame> lines) {
        return new Finding(code, kind, severity, nodes, nanos, operations, messages, lines, detail, textValues);
    }

    public Finding with(Severity other) {
        return new Finding(code, kind, other, nodes, nanos, operations, messages, stack, detail, textValues);
    }

    public Finding with(Detail other) {
        return new Finding(code, kind, severity, nodes, nanos, operations, messages, stack, other, textValues);
    }

    /** Adds a value for its sentences, unless it is null, false or an empty string. */
    public Finding with(String name, Object value) {
        if (value == null || value.equals(false) || value.equals("")) {
            return this;
        }
        Map<String, Object> more = new HashMap<>(textValues);
        more.put(name, value);
        return new Finding(code, kind, severity, nodes, nanos, operations, messages, stack, detail, more);
    }

    /** Empty if its detail is of another type. */
    public <T extends Detail> Optional<T> detail(Class<T> type) {
        return Optional.of(detail).filter(type::isInstance).map(type::cast);
    }

    /** Compares the stacks without packages, which the helper's log leaves out. */
    public boolean hasStackOf(Finding other) {
        return stack.stream().map(Frame::place).toList().equals(other.stack.stream().map(Frame::place).toList());
    }
}
