package bench.node.jvm;

import module java.base;

/**
 * Finds out why each node of a script needs a process of its own. Nodes that share the bench's JVM are faster. But they
 * share its static state and its options, too, and there, a library would have real time, threads and random numbers.
 */
public final class InJvmEligibility {

    /** The answers by jar. Its name is another one after each change. */
    private static final Map<Path, List<String>> KNOWN = new ConcurrentHashMap<>();

    private InJvmEligibility() {
    }

    /** The reasons, one a line; none if the nodes can share this JVM. */
    public static List<String> reasons(List<Path> classpath, JavaOptions options) {
        return KNOWN.computeIfAbsent(classpath.getFirst(), jar -> {
            List<String> reasons = new ArrayList<>(Purity.impureCalls(jar));
            List<String> own = options.ofProcess();
            if (!own.isEmpty()) {
                reasons.add("Only a process has the options " + String.join(" ", own));
            }
            classpath.stream().skip(1).filter(library -> !ClassFiles.belongToBench(library))
                    .filter(Purity::isImpure).findFirst().ifPresent(library -> reasons.add(library.getFileName()
                            + " has a clock, threads, random numbers or native code of its own"));
            return List.copyOf(reasons);
        });
    }
}
