package bench.node.threads.classpath;

import module java.base;
import bench.node.jvm.RewrittenClasses;
import bench.program.java.HelperClasses;

/**
 * Tells the classes that the user has written from those of libraries. Only the user's own classes get stall sites, and
 * only their lines appear in reports.
 */
public final class OwnClasses {
    private final RewrittenClasses classes;
    private final List<Path> classpath;

    /** The index of the jar or folder on the class path that has the main class. */
    private final int mainEntry;

    /** For each class that rewriting has met so far, whether it is the program's own and not a library's. */
    private final Map<String, Boolean> isOwnByName = new ConcurrentHashMap<>();

    public OwnClasses(RewrittenClasses classes, List<Path> classpath, String mainClass) {
        this.classes = classes;
        this.classpath = classpath;
        this.mainEntry = classes.classpathIndexOf(mainClass).orElse(0);
    }

    /** Looks a class up on the class path, and returns whether it is the program's own. Remembers the answer. */
    public boolean classify(String className) {
        return isOwnByName.computeIfAbsent(className, this::looksLikeOwnClass);
    }

    /** Whether {@link #classify} has found this class to be the program's own. It has seen every rewritten class. */
    public boolean isKnownAsOwn(String className) {
        return isOwnByName.getOrDefault(className, false);
    }

    /** Whether a class is in the main class's jar or in a folder, and belongs to no known library or to the helper. */
    private boolean looksLikeOwnClass(String className) {
        if (RedirectTable.LIBRARY.includes(className) || HelperClasses.contains(className)) {
            return false;
        }
        Optional<Integer> entry = classes.classpathIndexOf(className);
        if (entry.isEmpty()) {
            return false;
        }
        int index = entry.get();
        return index == mainEntry || Files.isDirectory(classpath.get(index));
    }
}
