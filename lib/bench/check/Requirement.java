package bench.check;

import module java.base;

/**
 * A property that a test can require of the nodes, in addition to what upstream Maelstrom checks. Levels and the option
 * {@code --require} choose these. A violation fails a test that has the requirement. In other tests, it is a warning if
 * it may be only slowness.
 */
public enum Requirement {
    LIVENESS("Without faults, and after recovery, the nodes serve every kind of request."),
    SAFETY("Acknowledged writes become visible, and nothing is read that nobody wrote."),
    MAJORITY("During a partition, a majority of the nodes goes on serving requests."),
    NO_SERVICES("The nodes send nothing to a service, such as lin-kv.");

    private final String rule;

    Requirement(String rule) {
        this.rule = rule;
    }

    /** Returns the names that {@link #named} accepts. */
    public static List<String> names() {
        return Stream.of(values()).map(Requirement::toString).toList();
    }

    /** Parses names such as {@code no-services}. Throws an {@link IllegalArgumentException} for an unknown name. */
    public static Set<Requirement> named(List<String> names) {
        return names.stream()
                .map(name -> valueOf(name.toUpperCase(Locale.ROOT).replace('-', '_')))
                .collect(Collectors.toUnmodifiableSet());
    }

    /** Formats requirements as the value of {@code --require}, such as {@code liveness,safety}. */
    public static String join(Set<Requirement> requirements) {
        return requirements.stream().sorted().map(Requirement::toString).collect(Collectors.joining(","));
    }

    /** Returns a sentence that states this requirement for the user. */
    public String rule() {
        return rule;
    }

    /** Returns the name on the command line, such as {@code no-services}. */
    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
