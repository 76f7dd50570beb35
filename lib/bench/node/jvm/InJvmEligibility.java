package bench.node.jvm;

import module java.base;

/**
 * Finds out why a script cannot run as a {@link ScriptNode}, where nodes share the JDK's static state and the JVM's
 * options, and threads and waits would be real. With {@code --sim-version 1} it then needs processes; later it gets
 * simulated threads. A new rule, here or in {@link Purity}, would change the histories of released seeds.
 */
public final class InJvmEligibility {

    /** The answers by jar. Its name is another one after each change. */
    private static final Map<Path, List<String>> KNOWN = new ConcurrentHashMap<>();

    private static final Pattern LOGGING = Pattern.compile("org/slf4j/|ch/qos/logback/");

    /** The parts of logback that start threads. */
    private static final Pattern BACKGROUND_LOGGING =
            Pattern.compile("logback.\\w+.(Async|net|rolling)|scan\\s*=\\s*.true");

    private InJvmEligibility() {}

    /** The reasons, one a line; none if the nodes can share this JVM. */
    public static List<String> reasons(List<Path> classpath, JavaOptions options) {
        return KNOWN.computeIfAbsent(
                classpath.getFirst(),
                jar -> {
                    List<String> reasons = new ArrayList<>(Purity.impureCalls(jar));
                    ClassFiles.namedHelperExtras(jar).stream()
                            .filter(name -> Script.class.getClassLoader().getResource(name + ".class") == null)
                            .forEach(name ->
                                    reasons.add(name + " is also a class of an earlier helper, which nodes share"));
                    List<String> own = options.ofProcess();
                    if (!own.isEmpty()) {
                        reasons.add("Only a separate process can take the options " + String.join(" ", own));
                    }
                    classpath.stream()
                            .skip(1)
                            .filter(library -> !ClassFiles.belongToBench(library))
                            .filter(library -> !isLogging(library) || logsInBackground(jar))
                            .filter(Purity::isImpure)
                            .findFirst()
                            .ifPresent(library ->
                                    reasons.add(
                                            library.getFileName() + " has threads, waits or native code of its own"));
                    return List.copyOf(reasons);
                });
    }

    /** These libraries have code for threads and sockets, but run it only if their configuration asks for it. */
    private static boolean isLogging(Path library) {
        return !ClassFiles.any(library, type -> !LOGGING.matcher(type.thisClass().asInternalName()).lookingAt());
    }

    private static boolean logsInBackground(Path jar) {
        return ClassFiles.anyText(jar, ".xml", BACKGROUND_LOGGING.asPredicate())
                || ClassFiles.anyText(jar, ".class", BACKGROUND_LOGGING.asPredicate());
    }
}
