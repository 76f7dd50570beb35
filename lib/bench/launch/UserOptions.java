package bench.launch;

import module java.base;
import bench.base.os.Platform;

/**
 * The JVM options that a user has set in environment variables, such as {@code JAVA_TOOL_OPTIONS}. They reach each JVM
 * that the bench starts, so the bench must avoid options that conflict with them, and sometimes remove them.
 *
 * @param environment all of the user's environment variables
 */
public record UserOptions(Map<String, String> environment) {

    /** The variables from which every JVM reads options. */
    public static final List<String> VARIABLES = List.of("JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "_JAVA_OPTIONS");

    /** An option that contains one of these chooses a garbage collector, or names a file with more options. */
    public static final List<String> COLLECTOR_CHOICES =
            List.of("GC", "AggressiveHeap", "@", "Flags=", "VMOptionsFile=");

    /** The variable with options that are only for the JVM of the bench. */
    static final String BENCH_VARIABLE = "MAELSTROM_JAVA_OPTIONS";

    /** Matches an option that loads the debugger agent (JDWP). */
    static final String DEBUGGER_REGEX = "-agentlib:jdwp.*|-Xrunjdwp.*";

    /** Matches an option that sizes the heap or chooses a collector, such as {@code -Xmx64m} or {@code -XX:+UseZGC}. */
    private static final String MEMORY_REGEX = "-Xm[nsx].*|-XX:[+-]Use\\w*GC|-XX:\\w*(HeapSize|NewSize|RAM).*";

    /** Returns the options in one variable. */
    Stream<String> in(String variable) {
        return Stream.of(environment.getOrDefault(variable, "").split("\\s+")).filter(option -> !option.isEmpty());
    }

    /** Returns the options that every JVM gets, including those of nodes. */
    public Stream<String> ofEveryJvm() {
        return VARIABLES.stream().flatMap(this::in);
    }

    /** Returns the options in all variables, including {@link #BENCH_VARIABLE}. */
    Stream<String> all() {
        return allVariables().flatMap(this::in);
    }

    private static Stream<String> allVariables() {
        return Stream.concat(VARIABLES.stream(), Stream.of(BENCH_VARIABLE));
    }

    /**
     * Returns the option that selects a garbage collector, such as "Serial". Returns no option if the user may have
     * chosen a collector, because a JVM refuses to start with two.
     */
    List<String> collectorOption(String name) {
        boolean mayHaveChosen = all().anyMatch(UserOptions::mayChooseCollector);
        return mayHaveChosen ? List.of() : List.of("-XX:+Use" + name + "GC");
    }

    public static boolean mayChooseCollector(String option) {
        return COLLECTOR_CHOICES.stream().anyMatch(option::contains);
    }

    /** Returns a copy in which a variable has this value. A blank value removes the variable. */
    UserOptions with(String variable, String value) {
        Map<String, String> changed = Platform.copyEnvironment(environment);
        if (value.isBlank()) {
            changed.remove(variable);
        } else {
            changed.put(variable, value);
        }
        return new UserOptions(changed);
    }

    UserOptions withoutDebugger() {
        return without(DEBUGGER_REGEX);
    }

    /**
     * Returns the options for a JVM that fills the cache with a build or a start-up archive. Its result must suit later
     * commands that have other options, and it needs more heap than the user may have allowed for a node.
     */
    UserOptions forCache() {
        return with(BENCH_VARIABLE, "").withoutDebugger().without(MEMORY_REGEX);
    }

    /** Returns a copy in which no variable has an option that matches the regex. */
    private UserOptions without(String regex) {
        UserOptions result = this;
        for (String variable : allVariables().toList()) {
            List<String> kept = in(variable).filter(option -> !option.matches(regex)).toList();
            result = result.with(variable, String.join(" ", kept));
        }
        return result;
    }

    /** Prepares a process that runs this JDK's {@code java} with these arguments, in exactly this environment. */
    ProcessBuilder javaProcess(List<String> arguments) {
        Path java = Platform.java(Path.of(System.getProperty("java.home")));
        ProcessBuilder builder = new ProcessBuilder(java.toString());
        builder.command().addAll(arguments);
        builder.environment().clear();
        builder.environment().putAll(environment);
        return builder;
    }
}
