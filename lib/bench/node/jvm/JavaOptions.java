package bench.node.jvm;

import module java.base;
import bench.program.java.JavaCommand;

/**
 * The JVM options of a node's program, sorted into those that an in-process node gets and those that it does not.
 *
 * <p>An in-process node shares the bench's JVM, which is already running. It gets {@code -ea} and its own system
 * properties. All other options are {@linkplain #ignored ignored}.
 *
 * @param options the options, from a {@code java} command or a script's {@code //JAVA_OPTIONS}
 */
public record JavaOptions(List<String> options) {

    private static final Set<String> ENABLE_ASSERTIONS = Set.of("-ea", "-enableassertions");

    /**
     * The prefixes of the properties that belong to the JDK or the bench, as in {@code file.encoding}. They cannot be
     * set for one node, since the JDK reads some of them only at startup.
     */
    private static final String RESERVED_PREFIX = "(?:java|jdk|sun|user|file|native|os|std\\w+|bench)\\.";

    /** Matches a system property that can be set for one node, such as {@code -Dgossip.interval=100}. */
    private static final Pattern NODE_PROPERTY =
            Pattern.compile("(?s)-D(?!" + RESERVED_PREFIX + ")(?<name>[^=]+)=?(?<value>.*)");

    private static final Pattern AGENT = Pattern.compile("-(javaagent|agentlib|agentpath):|-Xrun");

    /** An option such as {@code -Xmx1g}, but no agent, boot class path or stack size, which can change behaviour. */
    private static final String TUNING = "-X(?!run|bootclasspath|ss).*|-server|-client";

    /** An option that asks for the JVM's default, such as {@code -Dfile.encoding=UTF-8}. */
    private static final String DEFAULT_SETTING = "-da|-D(file|std\\w+)\\.encoding=(?i:UTF-?8)";

    /** Matches the options that do not change what a program does. */
    private static final Pattern HARMLESS = Pattern.compile(TUNING + "|" + DEFAULT_SETTING);

    /** Whether a string of options, such as the value of {@code JAVA_TOOL_OPTIONS}, loads a Java or native agent. */
    public static boolean hasAgent(String options) {
        return AGENT.matcher(options).find();
    }

    /** Returns the options that only a separate process would obey. */
    public List<String> ignored() {
        return options.stream().filter(option -> !worksInProcess(option)).toList();
    }

    private static boolean worksInProcess(String option) {
        return ENABLE_ASSERTIONS.contains(option) || NODE_PROPERTY.matcher(option).matches();
    }

    /**
     * Returns the options that a program with simulated threads does not get. They are the {@link #ignored} ones,
     * except for the option that enables assertions in the unnamed package.
     */
    public List<String> ignoredWithThreads() {
        return ignored().stream().filter(option -> !option.equals(JavaCommand.SCRIPT_ASSERTIONS)).toList();
    }

    /** Returns the options that are {@linkplain #ignoredWithThreads ignored}, although they may change behaviour. */
    public List<String> ignoredButSignificant() {
        return ignoredWithThreads().stream().filter(option -> !HARMLESS.matcher(option).matches()).toList();
    }

    /**
     * Returns the options that keep a script from running as a {@link ScriptNode}. The list is empty if all
     * {@link #ignored} options only tune the JVM, such as {@code -Xmx1g}. Otherwise it has all ignored options.
     */
    List<String> requiringProcess() {
        List<String> ignored = ignored();
        boolean areOnlyTuning = ignored.stream().allMatch(option -> option.startsWith("-X") && option.matches(TUNING));
        return areOnlyTuning ? List.of() : ignored;
    }

    /** Whether the options enable assertions everywhere, including libraries. */
    public boolean checkLibraries() {
        return options.stream().anyMatch(ENABLE_ASSERTIONS::contains);
    }

    /**
     * Whether the options enable assertions in the unnamed package, where a script's classes are. A {@link ScriptNode}
     * does not ask, because it always enables them.
     */
    public boolean assertsInScript() {
        return checkLibraries() || options.contains(JavaCommand.SCRIPT_ASSERTIONS);
    }

    /** Returns the system properties that a node starts with: a copy of this JVM's, plus those of these options. */
    Properties newProperties() {
        Properties properties = (Properties) System.getProperties().clone();
        for (String option : options) {
            Matcher property = NODE_PROPERTY.matcher(option);
            if (property.matches()) {
                properties.setProperty(property.group("name"), property.group("value"));
            }
        }
        return properties;
    }
}
