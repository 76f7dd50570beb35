package bench.engine.sim;

import module java.base;
import bench.node.jvm.JavaOptions;
import bench.node.jvm.Script;
import bench.program.java.Build;

/**
 * Keeps the script that was loaded last. All runs and threads of a command then use the same classes, which the JVM has
 * to warm up only once. A new version of the script replaces it.
 */
public final class ScriptCache {

    private Key key;
    private Script script;

    private record Key(Build build, List<String> args) {}

    public synchronized Script load(Build build, List<String> args) {
        if (!new Key(build, args).equals(key)) {
            script = new Script(build.classpath(), build.mainClass(), args, new JavaOptions(build.options()));
            key = new Key(build, args);
        }
        return script;
    }
}
