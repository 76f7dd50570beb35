package bench.node.jvm.rewrite;

/**
 * The hook through which a rewritten class tells its loader that its static initializer has finished.
 *
 * <p>A replay shows the static fields of a node. But reading a field of an uninitialized class would run its
 * initializer, which is code of the node and could change the run. Reflection cannot ask whether a class has been
 * initialized, so the class has to say so itself.
 */
public final class InitializerProbe {

    private InitializerProbe() {}

    /** Implemented by a class loader that wants to know when its classes have been initialized. */
    public interface Listener {
        void initialized(Class<?> type);
    }

    /** Called by rewritten code just before a static initializer returns. */
    public static void initialized(Class<?> type) {
        if (type.getClassLoader() instanceof Listener loader) {
            loader.initialized(type);
        }
    }
}
