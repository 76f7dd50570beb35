package bench.node.threads.rewrite;

import module java.base;
import bench.node.threads.classpath.RedirectTable;

/**
 * The caches that a shared JSON library keeps in static fields. They refer to the classes of the nodes that have used
 * the library, and must be emptied when a node ends, so that those classes can be unloaded.
 */
public final class StaticCaches {
    /** One action for each static cache in the libraries, which empties that cache. */
    private final Queue<Runnable> cacheClearers = new ConcurrentLinkedQueue<>();

    StaticCaches() {}

    /**
     * Registers a new cache for {@link #clearInBackground} if a static initializer of the libraries is creating it. Any
     * other cache belongs to one node, and is garbage-collected with that node.
     */
    public void registerIfStatic(Object cache) {
        boolean isStatic = StackWalker.getInstance().walk(frames -> frames.anyMatch(StaticCaches::isInitializer));
        if (!isStatic) {
            return;
        }
        for (Method method : cache.getClass().getMethods()) {
            if (method.getName().equals("clear") || method.getName().equals("flush")) {
                cacheClearers.add(() -> invoke(method, cache));
            }
        }
    }

    /** Whether a frame is the static initializer of a shared class. */
    private static boolean isInitializer(StackWalker.StackFrame frame) {
        return RedirectTable.SHARED.includes(frame.getClassName())
                && frame.getMethodName().equals(ConstantDescs.CLASS_INIT_NAME);
    }

    private static void invoke(Method method, Object receiver) {
        try {
            method.invoke(receiver);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(e);
        }
    }

    /**
     * Starts to clear the static caches in the background. The caller must not wait for that: clearing takes locks, and
     * a node that has overflowed its stack may have left one of them locked forever.
     */
    public void clearInBackground() {
        if (!cacheClearers.isEmpty()) {
            Thread.startVirtualThread(() -> cacheClearers.forEach(Runnable::run));
        }
    }
}
