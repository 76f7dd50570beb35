package bench.node.jvm;

import module java.base;
import bench.program.java.JavaCommand;

/** What a command or {@code //JAVA_OPTIONS} asks of a JVM. The bench's JVM runs already, and can obey only some. */
public record JavaOptions(List<String> words) {

    private static final Set<String> ASSERTIONS = Set.of("-ea", "-enableassertions");

    /** A property. Java reads some of its own only when it starts. */
    private static final Pattern PROPERTY =
            Pattern.compile("(?s)-D(?!(?:java|jdk|sun|user|file|native|os|std\\w+|bench)\\.)([^=]+)=?(.*)");

    private static final Pattern AGENT = Pattern.compile("-(javaagent|agentlib|agentpath):|-Xrun");

    /** These only say how the JVM does its work, or ask for what it does anyway. */
    private static final Pattern TUNING =
            Pattern.compile("-X(?!run|bootclasspath|ss).*|-server|-client|-da|-D(file|std\\w+)\\.encoding=(?i:UTF-?8)");

    public static boolean hasAgent(String options) {
        return AGENT.matcher(options).find();
    }

    /** The ignored options without which a program may do something else. */
    public List<String> changingBehavior() {
        return ignoredWithThreads().stream().filter(word -> !TUNING.matcher(word).matches()).toList();
    }

    /** The options that a program with simulated threads does not get. */
    public List<String> ignoredWithThreads() {
        return ignored().stream().filter(word -> !word.equals(JavaCommand.SCRIPT_ASSERTIONS)).toList();
    }

    /** The options that only a process of the program's own obeys. */
    public List<String> ignored() {
        return words.stream().filter(word -> !ASSERTIONS.contains(word) && !PROPERTY.matcher(word).matches()).toList();
    }

    /** Those of them that matter to a script. The others, such as -Xmx1g, only say how the JVM does its work. */
    List<String> ofProcess() {
        return ignored().stream().anyMatch(word -> !word.startsWith("-X")) ? ignored() : List.of();
    }

    /** Whether assertions count in libraries. In the script itself they always do. */
    public boolean checkLibraries() {
        return words.stream().anyMatch(ASSERTIONS::contains);
    }

    /** Whether assertions count in classes without a package. */
    public boolean checkScript() {
        return checkLibraries() || words.contains(JavaCommand.SCRIPT_ASSERTIONS);
    }

    /** The system properties that a node starts with. */
    Properties newProperties() {
        Properties properties = (Properties) System.getProperties().clone();
        words.stream()
                .map(PROPERTY::matcher)
                .filter(Matcher::matches)
                .forEach(property -> properties.setProperty(property.group(1), property.group(2)));
        return properties;
    }
}
