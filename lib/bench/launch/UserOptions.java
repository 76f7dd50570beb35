package bench.launch;

import module java.base;
import bench.base.os.Platform;

/** The JVM options in a user's environment. */
public record UserOptions(Map<String, String> environment) {

    /** The variables that every JVM reads. */
    public static final List<String> VARIABLES = List.of("JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "_JAVA_OPTIONS");

    /** Parts of the options that choose a garbage collector, or name a file with more options. */
    public static final List<String> COLLECTOR_CHOICES =
            List.of("GC", "AggressiveHeap", "@", "Flags=", "VMOptionsFile=");

    /** The variable with options for the bench alone. */
    static final String OF_BENCH = "MAELSTROM_JAVA_OPTIONS";

    Stream<String> in(String variable) {
        return Stream.of(environment.getOrDefault(variable, "").split("\\s+")).filter(option -> !option.isEmpty());
    }

    Stream<String> all() {
        return Stream.concat(VARIABLES.stream(), Stream.of(OF_BENCH)).flatMap(this::in);
    }

    /** The option for a garbage collector. A JVM refuses two, so there is none if the user may have chosen one. */
    List<String> collector(String name) {
        return all().anyMatch(option -> COLLECTOR_CHOICES.stream().anyMatch(option::contains))
                ? List.of()
                : List.of("-XX:+Use" + name + "GC");
    }

    UserOptions with(String variable, String value) {
        Map<String, String> changed = Platform.copyOf(environment);
        changed.compute(variable, (_, _) -> value.isBlank() ? null : value);
        return new UserOptions(changed);
    }

    UserOptions withoutDebugger() {
        return without("-agentlib:jdwp.*|-Xrunjdwp.*");
    }

    /** What fills the cache must suit later commands with other options, and needs more heap than a node may get. */
    UserOptions forCache() {
        return with(OF_BENCH, "")
                .withoutDebugger()
                .without("-Xm[nsx].*|-XX:[+-]Use\\w*GC|-XX:\\w*(HeapSize|NewSize|RAM).*");
    }

    private UserOptions without(String unwanted) {
        UserOptions rest = this;
        for (String variable : Stream.concat(VARIABLES.stream(), Stream.of(OF_BENCH)).toList()) {
            rest = rest.with(variable, String.join(" ", in(variable).filter(each -> !each.matches(unwanted)).toList()));
        }
        return rest;
    }

    /** A process of this JDK's Java in this environment. */
    ProcessBuilder java(Stream<List<String>> arguments) {
        ProcessBuilder builder = new ProcessBuilder(Platform.java(Path.of(System.getProperty("java.home"))).toString());
        arguments.forEach(builder.command()::addAll);
        builder.environment().clear();
        builder.environment().putAll(environment);
        return builder;
    }
}
