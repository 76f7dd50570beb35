package bench.node.threads;

import module java.base;

/**
 * One node's own instances of the objects that shared classes keep in static fields.
 *
 * <p>For example, all nodes share the class {@code ForkJoinPool}, but each needs its own common pool. Otherwise a task
 * of n1 could run on a thread of n2. No node uses the original object, so that stays in its initial state.
 */
public final class NodeSingletons {
    /** Maps each shared object to this node's instance. */
    private final Map<Object, Object> ownInstances = new IdentityHashMap<>();

    NodeSingletons() {}

    /** Returns this node's own instance of a shared object. Creates the instance on first use. */
    public Object ownInstanceOf(Object shared) {
        if (!ownInstances.containsKey(shared)) {
            ownInstances.put(shared, newInstanceLike(shared));
        }
        return ownInstances.get(shared);
    }

    /** Creates an object in the same initial state as the shared one, or aborts the simulation if it cannot. */
    private static Object newInstanceLike(Object shared) {
        try {
            return switch (shared) {
                case AtomicInteger counter -> new AtomicInteger(counter.get());
                case Executor _ -> newCommonPool(shared.getClass());
                default -> shared.getClass().getConstructor().newInstance();
            };
        } catch (ReflectiveOperationException e) {
            throw ThreadedNode.current()
                    .scheduler
                    .abortAsUnsupported("uses a shared " + shared.getClass().getSimpleName());
        }
    }

    /** Calls the private constructor that ForkJoinPool has for its common pool. Its parameter is a dummy. */
    private static Object newCommonPool(Class<?> poolClass) throws ReflectiveOperationException {
        Constructor<?> constructor = poolClass.getDeclaredConstructor(byte.class);
        constructor.setAccessible(true);
        return constructor.newInstance((byte) 0);
    }
}
