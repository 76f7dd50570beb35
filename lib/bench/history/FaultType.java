package bench.history;

import module java.base;
import bench.history.format.Edn;

/**
 * The types of fault that the bench injects. A fault begins on a {@link FaultTarget}, and lasts until it is ended.
 *
 * <p>Code that treats faults differently should ask for a {@link Property}, or switch over all types without a default.
 * A new type is then either handled, or fails to compile. Only options, scenarios, histories and journals refer to
 * faults by name.
 *
 * <p>A new type must work when another fault hits the same node at the same time. Its effect belongs in {@code Faults},
 * which gets the objects that it acts on from {@code Testbed}. The disks of simulated nodes are in
 * {@code SimulatedLauncher}.
 */
public enum FaultType {
    PARTITION("partition", "cut", "heal"),
    KILL("kill", "kill", "restart", Property.STOPS_NODE, Property.LOSES_MEMORY),
    PAUSE("pause", "pause", "resume", Property.STOPS_NODE),
    LOSS("loss", Property.HITS_SINGLE_MESSAGES),
    DUPLICATE("duplicate", Property.HITS_SINGLE_MESSAGES),
    REORDER("reorder", Property.CHANGES_LATENCY),
    SLOW("slow", Property.CHANGES_LATENCY),
    /** A node's clock leaps ahead, and then runs fast or slow. */
    CLOCK("clock", Property.NEEDS_VIRTUAL_TIME),
    /** A node's wall clock is set back. */
    CLOCK_BACK("clock-back", Property.NEEDS_VIRTUAL_TIME),
    /** A user's JUnit test holds back the messages on one link. */
    HOLD("hold", Property.ONLY_IN_TEST_KIT),
    /** A user's JUnit test drops messages that it chooses. */
    DROP("drop", Property.ONLY_IN_TEST_KIT);

    /** A trait that several types of fault may share. */
    public enum Property {
        /** The node does nothing until the fault ends. */
        STOPS_NODE,
        /** The node is killed, and then starts again without its memory. */
        LOSES_MEMORY,
        /** The fault loses or duplicates some messages. A recorded scenario names those messages, and not the fault. */
        HITS_SINGLE_MESSAGES,
        CHANGES_LATENCY,
        /** The fault works only in the simulator, where each node has a clock of its own. */
        NEEDS_VIRTUAL_TIME,
        /** Only the test kit can inject the fault. No option or scenario can name it. */
        ONLY_IN_TEST_KIT
    }

    /** The types that {@code --nemesis} and scenarios may name. */
    public static final List<FaultType> OF_NEMESIS =
            Stream.of(values()).filter(fault -> !fault.has(Property.ONLY_IN_TEST_KIT)).toList();

    /** The names of the types in {@link #OF_NEMESIS}. */
    public static final List<String> NAMES = OF_NEMESIS.stream().map(FaultType::toString).toList();

    /** The words with which a scenario begins this fault, such as {@code cut} or {@code begin loss}. */
    public final String beginWords;

    /** The words with which a scenario ends this fault, such as {@code heal} or {@code end loss}. */
    public final String endWords;

    /** The name in options, histories and journals. */
    private final String label;

    private final Set<Property> properties;

    FaultType(String label, Property... properties) {
        this(label, "begin " + label, "end " + label, properties);
    }

    FaultType(String label, String beginWords, String endWords, Property... properties) {
        this.label = label;
        this.beginWords = beginWords;
        this.endWords = endWords;
        this.properties = Set.of(properties);
    }

    public static Optional<FaultType> named(String name) {
        return Stream.of(values()).filter(fault -> fault.label.equals(name)).findFirst();
    }

    public boolean has(Property property) {
        return properties.contains(property);
    }

    /**
     * Reads the target that follows {@link #beginWords} in a scenario, such as {@code n1 | n0} after {@code cut}.
     *
     * @throws IllegalArgumentException if the text is not a valid target for this type, with a message for the user
     */
    public FaultTarget parseTarget(String text) {
        boolean needsNodes = this == PARTITION || has(Property.STOPS_NODE);
        if (needsNodes && text.isEmpty()) {
            String example = beginWords + " " + (this == PARTITION ? "n1 | n0" : "n1");
            throw new IllegalArgumentException("the fault %s names nodes, as in \"%s\"".formatted(this, example));
        }

        return switch (this) {
            case PARTITION -> Partition.parse(text);
            case KILL -> parseKillTarget(text);
            case PAUSE -> FaultTarget.of(text);
            case CLOCK -> Skew.of(readEdnOrNull(text));
            case CLOCK_BACK -> ClockStep.of(readEdnOrNull(text));
            case LOSS, DUPLICATE, REORDER, SLOW, HOLD, DROP -> {
                if (!text.isEmpty()) {
                    throw new IllegalArgumentException("the fault " + this + " takes no value");
                }
                yield FaultTarget.ALL;
            }
        };
    }

    private static FaultTarget parseKillTarget(String text) {
        boolean isOnlyNodeName = text.matches("\\S+");
        return isOnlyNodeName ? FaultTarget.of(text) : KillPoint.parse(text);
    }

    /** Returns null for an empty text, so that the target's own error message explains what is missing. */
    private static Object readEdnOrNull(String text) {
        return text.isEmpty() ? null : Edn.readWithinLimits(text);
    }

    /** Returns the name in options, histories and journals, such as {@code clock-back}. */
    @Override
    public String toString() {
        return label;
    }
}
