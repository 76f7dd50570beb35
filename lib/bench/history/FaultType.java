package bench.history;

import module java.base;
import bench.history.format.Edn;

/**
 * The faults that the bench injects. A fault begins on a {@link FaultTarget}, and lasts until it is ended.
 *
 * <p>Code that treats faults differently asks for a property, or switches over all of them without a default, so that
 * a new fault is either handled or does not compile. Names occur only in options, scenarios, histories and journals.
 *
 * <p>A new fault must allow for another one that hits the same node at the same time. {@code Testbed} gives
 * {@code Faults} the things that it acts on; the disks of simulated nodes are in {@code SimulatedLauncher}.
 */
public enum FaultType {
    PARTITION("partition", "cut", "heal"),
    KILL("kill", "kill", "restart", Property.STOPS_NODE, Property.LOSES_MEMORY),
    PAUSE("pause", "pause", "resume", Property.STOPS_NODE),
    LOSS("loss", Property.HITS_SINGLE_MESSAGES),
    DUPLICATE("duplicate", Property.HITS_SINGLE_MESSAGES),
    REORDER("reorder", Property.CHANGES_LATENCY),
    SLOW("slow", Property.CHANGES_LATENCY),
    CLOCK("clock", Property.NEEDS_VIRTUAL_TIME),
    CLOCK_BACK("clock-back", Property.NEEDS_VIRTUAL_TIME),
    HOLD("hold", Property.ONLY_IN_TEST_KIT),
    DROP("drop", Property.ONLY_IN_TEST_KIT);

    public enum Property {
        /** The node does nothing until the fault ends. */
        STOPS_NODE,
        /** The node is killed, and then starts again. */
        LOSES_MEMORY,
        /** It loses or duplicates some messages. A recorded scenario names those instead of the fault. */
        HITS_SINGLE_MESSAGES,
        CHANGES_LATENCY,
        /** It needs a clock for each node. */
        NEEDS_VIRTUAL_TIME,
        /** No option or scenario has it. */
        ONLY_IN_TEST_KIT
    }

    /** Those that {@code --nemesis} and scenarios may name. */
    public static final List<FaultType> OF_NEMESIS =
            Stream.of(values()).filter(fault -> !fault.has(Property.ONLY_IN_TEST_KIT)).toList();

    public static final List<String> NAMES = OF_NEMESIS.stream().map(FaultType::toString).toList();

    /** The words with which a scenario begins and ends it. */
    public final String beginWords;

    public final String endWords;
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

    /** Reads what follows its {@link #beginWords}. An {@link IllegalArgumentException} says what is wrong. */
    public FaultTarget parseTarget(String text) {
        if (text.isEmpty() && (this == PARTITION || has(Property.STOPS_NODE))) {
            throw new IllegalArgumentException(
                    "the fault %s names nodes, as in \"%s %s\""
                            .formatted(this, beginWords, this == PARTITION ? "n1 | n0" : "n1"));
        }
        return switch (this) {
            case PARTITION -> Partition.parse(text);
            case KILL -> text.matches("\\S+") ? FaultTarget.of(text) : KillPoint.parse(text);
            case PAUSE -> FaultTarget.of(text);
            case CLOCK -> Skew.of(text.isEmpty() ? null : Edn.read(text));
            case CLOCK_BACK -> ClockStep.of(text.isEmpty() ? null : Edn.read(text));
            case LOSS, DUPLICATE, REORDER, SLOW, HOLD, DROP -> {
                if (!text.isEmpty()) {
                    throw new IllegalArgumentException("the fault " + this + " takes no value");
                }
                yield FaultTarget.ALL;
            }
        };
    }

    /** Its name, such as {@code clock-back}. */
    @Override
    public String toString() {
        return label;
    }
}
