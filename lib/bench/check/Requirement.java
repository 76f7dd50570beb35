package bench.check;

import module java.base;

/**
 * What a level asks of a node beyond upstream Maelstrom's checkers. A violation fails a test that has the requirement,
 * and is a warning in any other.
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

    /** The names that {@link #named} accepts. */
    public static List<String> names() {
        return Stream.of(values()).map(Requirement::toString).toList();
    }

    public static Set<Requirement> named(List<String> names) {
        return names.stream()
                .map(name -> valueOf(name.toUpperCase(Locale.ROOT).replace('-', '_')))
                .collect(Collectors.toUnmodifiableSet());
    }

    /** The value of {@code --require}, such as {@code liveness,safety}. */
    public static String join(Set<Requirement> requirements) {
        return requirements.stream().sorted().map(Requirement::toString).collect(Collectors.joining(","));
    }

    /** One sentence for the user. */
    public String rule() {
        return rule;
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
