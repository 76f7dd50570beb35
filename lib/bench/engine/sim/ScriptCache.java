package bench.engine.sim;

import module java.base;
import bench.node.jvm.JavaOptions;
import bench.node.jvm.Script;
import bench.program.java.Build;

/**
 * Keeps the classes of the JBang script that was loaded last. All runs and threads of a command then use the same
 * classes, which the JVM has to warm up only once. A new build of the script replaces the old one.
 */
public final class ScriptCache {

    // Both are null until the first script is loaded.
    private Key loadedKey;
    private Script loadedScript;

    private record Key(Build build, List<String> args) {}

    /** Returns the script for this build and these arguments, and loads it unless it was the last one asked for. */
    public synchronized Script load(Build build, List<String> args) {
        Key key = new Key(build, args);
        if (!key.equals(loadedKey)) {
            loadedScript = new Script(build.classpath(), build.mainClass(), args, new JavaOptions(build.options()));
            loadedKey = key;
        }
        return loadedScript;
    }
}
