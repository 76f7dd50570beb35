package bench.node.threads;

import module java.base;

/**
 * Initializes the resettable classes of one class loader in place of the JVM, and resets them when their node has
 * ended. {@code InitializerRewriter} has given each such class a method for either job.
 *
 * <p>It needs no locking: a loader serves one node at a time, and no thread is switched out in a static initializer.
 */
public final class StaticInitializers {
    /** The name of the method that has the code of a class's static initializer. */
    public static final String INITIALIZE = "$initialize";

    /** The name of the method that makes a class uninitialized, with default values in all its static fields. */
    public static final String RESET = "$reset";

    /** Whether the class with this name is one that the JVM leaves to the simulator. */
    private final Predicate<String> isResettable;

    private final Set<Class<?>> initialized = new LinkedHashSet<>();

    /** The classes whose initializer has thrown an exception. As in the JVM, the node cannot use them any more. */
    private final Set<Class<?>> failed = new HashSet<>();

    /** A class loader whose classes may be resettable. */
    public interface Owner {
        StaticInitializers initializers();
    }

    StaticInitializers(Predicate<String> isResettable) {
        this.isResettable = isResettable;
    }

    /** Initializes any class of this loader, unless that has been done, or is the JVM's job. */
    public void require(Class<?> type) {
        boolean isUsable = initialized.contains(type) && !failed.contains(type);
        if (!isUsable && isResettable.test(type.getName())) {
            initialize(type);
        }
    }

    /** Runs the initializer of a class that is not initialized. If that fails, throws what the JVM would throw. */
    public void initialize(Class<?> type) {
        if (failed.contains(type)) {
            throw new NoClassDefFoundError("Could not initialize class " + type.getName());
        }
        initialized.add(type);
        try {
            call(type, INITIALIZE);
        } catch (Throwable e) {
            failed.add(type);
            reset(type); // so that its next use comes here again
            throw e instanceof Error error ? error : new ExceptionInInitializerError(e);
        }
    }

    /** Returns all classes to the state that they had when they were loaded. */
    void resetAll() {
        initialized.forEach(StaticInitializers::reset);
        initialized.clear();
        failed.clear();
    }

    private static void reset(Class<?> type) {
        try {
            call(type, RESET);
        } catch (Error e) {
            throw e;
        } catch (Throwable e) {
            throw new IllegalStateException(e);
        }
    }

    /** Uses a method handle, because reflection would load every class that any method of this class names. */
    private static void call(Class<?> type, String method) throws Throwable {
        MethodHandles.Lookup lookup = MethodHandles.privateLookupIn(type, MethodHandles.lookup());
        lookup.findStatic(type, method, MethodType.methodType(void.class)).invokeExact();
    }
}
