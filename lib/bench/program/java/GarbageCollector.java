package bench.program.java;

import module java.base;
import bench.launch.UserOptions;
import bench.program.ShellWords;

/**
 * Leaves our garbage collector out of a node's command if the environment may choose another, because a JVM with two
 * collectors does not start.
 */
final class GarbageCollector {

    static final String SERIAL = "-XX:+UseSerialGC";

    private GarbageCollector() {}

    /** The options that every JVM in this environment gets. */
    static Stream<String> userOptions(Map<String, String> environment) {
        return UserOptions.VARIABLES.stream()
                .flatMap(name -> Stream.of(environment.getOrDefault(name, "").split("\\s+")));
    }

    /** The command for a JVM that starts now, in this environment. */
    static List<String> command(List<String> command, Map<String, String> environment) {
        boolean isChosen =
                userOptions(environment)
                        .anyMatch(option -> UserOptions.COLLECTOR_CHOICES.stream().anyMatch(option::contains));
        return isChosen ? withoutOurs(command) : command;
    }

    /** The end of a shell script that starts the JVM later, in any environment, and passes its own arguments on. */
    static String script(List<String> command) {
        return """
        case "$%s" in
          *%s*) exec %s "$@" ;;
        esac
        exec %s "$@"
        """
                .formatted(
                        String.join(" $", UserOptions.VARIABLES),
                        String.join("* | *", UserOptions.COLLECTOR_CHOICES),
                        ShellWords.join(withoutOurs(command)),
                        ShellWords.join(command));
    }

    private static List<String> withoutOurs(List<String> command) {
        List<String> rest = new ArrayList<>(command);
        rest.remove(SERIAL);
        return rest;
    }
}
