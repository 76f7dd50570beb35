package bench.program.java;

import module java.base;
import bench.launch.UserOptions;
import bench.program.ShellWords;

/**
 * Keeps the bench's choice of a garbage collector for Java nodes from conflicting with the user's choice.
 *
 * <p>A JVM with two collectors does not start. So if a variable such as {@code JAVA_TOOL_OPTIONS} may select a
 * collector, the bench removes its own option from the node's command.
 */
final class GarbageCollector {

    /** The bench's choice for nodes. */
    static final String SERIAL = "-XX:+UseSerialGC";

    /**
     * The end of a launcher script. Its four placeholders are the variables with JVM options, the patterns that select
     * a collector, the command without {@link #SERIAL}, and the command with that option.
     */
    private static final String SCRIPT_TEMPLATE =
            """
            case "$%s" in
              *%s*) exec %s "$@" ;;
            esac
            exec %s "$@"
            """;

    private GarbageCollector() {}

    /** Returns the options that every JVM in this environment gets. */
    static Stream<String> userOptions(Map<String, String> environment) {
        return UserOptions.VARIABLES.stream()
                .flatMap(name -> Stream.of(environment.getOrDefault(name, "").split("\\s+")));
    }

    /** Returns a JVM's command without the bench's collector if this environment may select one, or else unchanged. */
    static List<String> command(List<String> command, Map<String, String> environment) {
        boolean userMayChoose = userOptions(environment).anyMatch(GarbageCollector::maySelectCollector);
        return userMayChoose ? withoutSerial(command) : command;
    }

    private static boolean maySelectCollector(String option) {
        return UserOptions.COLLECTOR_CHOICES.stream().anyMatch(option::contains);
    }

    /**
     * Returns the last lines of a shell script that starts the JVM, and passes its own arguments on. The script makes
     * the decision of {@link #command} each time it runs, because its environment is not known yet.
     */
    static String script(List<String> command) {
        String variables = String.join(" $", UserOptions.VARIABLES);
        String patterns = String.join("* | *", UserOptions.COLLECTOR_CHOICES);
        return SCRIPT_TEMPLATE.formatted(
                variables, patterns, ShellWords.join(withoutSerial(command)), ShellWords.join(command));
    }

    private static List<String> withoutSerial(List<String> command) {
        List<String> result = new ArrayList<>(command);
        result.remove(SERIAL);
        return result;
    }
}
