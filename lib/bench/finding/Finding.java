package bench.finding;

import module java.base;
import com.fasterxml.jackson.annotation.JsonIgnore;

/**
 * One thing that the author of a node should know about a test, such as an exception, a lost write, or a kind of bug
 * that the test could not check. A finding is only data. Its sentences are in {@code findings.txt}, so that no decision
 * can depend on their wording.
 *
 * <p>Findings are immutable. Begin with {@link #of}, and add facts with the methods that return a changed copy:
 *
 * <pre>{@code
 * Finding.of(Code.MISSING_REPLY).at("n1", nanos).with("example", request)
 * }</pre>
 *
 * @param code what was noticed: the name of a {@link Code}, of a checker's anomaly, or of the way in which a run broke
 * @param nodes the nodes that are concerned, beginning with the node on which it happened first
 * @param nanos the time in the run at which it happened first; empty if it has no particular time
 * @param operations the operations that prove it, by their positions in the history
 * @param messages the messages that prove it, by their numbers in the journal
 * @param stack the source lines that it points to, the most relevant first
 * @param detail further data for decisions, whose type depends on the code. It is not stored in files
 * @param textValues the values for the placeholders in {@code findings.txt}. No other code may read them, and they are
 *     not stored in files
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

    /** Sorts errors before warnings, and warnings before notes. Within a severity, causes come before their effects. */
    public static final Comparator<Finding> BY_RANK =
            Comparator.comparing(Finding::severity).thenComparingInt(finding -> finding.kind.rank());

    /** The name of the text value that counts how often the same thing has happened. */
    private static final String COUNT = "count";

    /** How a finding bears on the verdict, the most serious first. */
    public enum Severity {
        /** The finding keeps the test from passing, or has led up to what does. */
        ERROR,
        /** The finding points to a bug, but does not fail the test. */
        WARNING,
        /** The finding is information, and says nothing against the node. */
        NOTE
    }

    /** What a finding is about. The order of the constants matters: see {@link #rank}. */
    public enum Kind {
        /** The test could not begin or end: the node does not build, crashes, loops or floods the network. */
        BREAKDOWN,
        /** A script uses Java in a way that does not fit the helper library, {@code Maelstrom.java}. */
        MISUSE,
        /** The node logged an exception, and kept running. */
        EXCEPTION,
        /** The node printed something after which Maelstrom no longer reads its output. */
        DEAF_NODE,
        /** The node has stopped answering, as in a deadlock. */
        HANG,
        /** A checker has found an anomaly in the history. */
        VIOLATION,
        /** The node sent something that its receiver cannot use, or left a request unanswered. */
        PROTOCOL,
        DATA_RACE,
        /** The evidence comes from runs other than the one that is shown. */
        SEARCH,
        /** The run has not exercised what its level is about, for example because no partition happened. */
        UNTESTED,
        /** There is a kind of bug that the test could not have found. */
        UNCHECKED,
        /** The verdict has some other limitation. */
        CAVEAT,
        /** The nodes ran in a weaker or slower way than the bench prefers. */
        FALLBACK;

        /** Whether a finding of this kind can be the cause of a violation. */
        public boolean isCause() {
            return this == BREAKDOWN || this == MISUSE || this == EXCEPTION || this == DEAF_NODE || this == HANG;
        }

        /** Returns the sort key of this kind. All causes share the first rank, and the others follow as declared. */
        private int rank() {
            return isCause() ? 0 : ordinal();
        }
    }

    /** Fills in the two components that are null in a finding that was read from a file. */
    public Finding {
        detail = Objects.requireNonNullElse(detail, Detail.Plain.NONE);
        textValues = Objects.requireNonNullElse(textValues, Map.of());
    }

    /** Returns a finding that has no place, time, evidence or values yet. */
    public static Finding of(String code, Kind kind, Severity severity) {
        List<String> nodes = List.of();
        OptionalLong nanos = OptionalLong.empty();
        List<Integer> operations = List.of();
        List<Long> messages = List.of();
        List<Frame> stack = List.of();
        return new Finding(
                code, kind, severity, nodes, nanos, operations, messages, stack, Detail.Plain.NONE, Map.of());
    }

    /** Returns a finding with the code's kind and default severity. */
    public static Finding of(Code code) {
        return of(nameOf(code), code.kind, code.severity);
    }

    /** Returns how files spell a code, a kind or a severity. For example, {@code DEAF_NODE} is {@code deaf-node}. */
    public static String nameOf(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    public boolean is(Code expected) {
        return code.equals(nameOf(expected));
    }

    /** Returns a copy that has happened on this node at this time. */
    public Finding at(String node, long newNanos) {
        return at(List.of(node), OptionalLong.of(newNanos));
    }

    public Finding at(List<String> newNodes, OptionalLong newNanos) {
        return new Finding(code, kind, severity, newNodes, newNanos, operations, messages, stack, detail, textValues);
    }

    /**
     * Merges a later occurrence of the same thing into this finding. The result has the nodes of both, and its count is
     * one higher. Everything else stays as in this first occurrence.
     */
    public Finding again(Finding later) {
        List<String> allNodes = Stream.concat(nodes.stream(), later.nodes.stream()).distinct().toList();
        return at(allNodes, nanos).with(COUNT, count() + 1);
    }

    /** Returns how often the thing has happened. */
    public int count() {
        return (Integer) textValues.getOrDefault(COUNT, 1);
    }

    /** Returns a copy with these operations and messages as its evidence. */
    public Finding withEvidence(List<Integer> newOperations, List<Long> newMessages) {
        return new Finding(code, kind, severity, nodes, nanos, newOperations, newMessages, stack, detail, textValues);
    }

    public Finding withStack(List<Frame> newStack) {
        return new Finding(code, kind, severity, nodes, nanos, operations, messages, newStack, detail, textValues);
    }

    public Finding with(Severity newSeverity) {
        return new Finding(code, kind, newSeverity, nodes, nanos, operations, messages, stack, detail, textValues);
    }

    public Finding with(Detail newDetail) {
        return new Finding(code, kind, severity, nodes, nanos, operations, messages, stack, newDetail, textValues);
    }

    /**
     * Returns a copy with a value for a placeholder in the finding's sentences. Null, false and the empty string are
     * not added, so that a sentence which needs the value is left out.
     */
    public Finding with(String name, Object value) {
        if (value == null || value.equals(false) || value.equals("")) {
            return this;
        }
        Map<String, Object> newValues = new HashMap<>(textValues);
        newValues.put(name, value);
        return new Finding(code, kind, severity, nodes, nanos, operations, messages, stack, detail, newValues);
    }

    /** Returns the detail if it has this type. */
    public <T extends Detail> Optional<T> detail(Class<T> type) {
        return Optional.of(detail).filter(type::isInstance).map(type::cast);
    }

    /**
     * Whether two findings, perhaps of different runs, say the same to the user: they have the same code, and if they
     * are errors in a node's log, the same source line.
     */
    public boolean isAboutSameAs(Finding other) {
        boolean isInLog = kind == Kind.EXCEPTION || kind == Kind.MISUSE;
        return code.equals(other.code) && (!isInLog || firstLine().equals(other.firstLine()));
    }

    private Optional<String> firstLine() {
        return stack.stream().findFirst().map(frame -> frame.file().replaceFirst(".*/", "") + ":" + frame.line());
    }

    /** Whether both findings have the same stack. Packages are ignored, because the helper's log leaves them out. */
    public boolean hasSameStackAs(Finding other) {
        return places().equals(other.places());
    }

    private List<String> places() {
        return stack.stream().map(Frame::place).toList();
    }
}
