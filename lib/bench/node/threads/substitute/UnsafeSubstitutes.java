package bench.node.threads.substitute;

import module java.base;
import bench.node.threads.NodeThread;
import bench.node.threads.ThreadedNode;

/**
 * Replaces {@code jdk.internal.misc.Unsafe} for the simulator's copy of {@code java.util.concurrent}. It uses
 * VarHandles, so the bench's JVM needs no option that opens the JDK's internals. Nothing here has to be atomic, because
 * only one thread of a node runs at a time.
 *
 * <p>Each public method has the name of the one that it replaces. Its first parameter is the receiver, which is always
 * null. Unsafe addresses a variable by an owner and an offset. Here, these mean one of three things:
 *
 * <ul>
 *   <li>If the owner is an array, the offset is the index of an element.
 *   <li>If the offset is {@link #STATIC_FIELD_OFFSET}, the owner is a counter that stands for a static field.
 *   <li>Otherwise, the offset is an index into {@link #FIELDS}.
 * </ul>
 */
public final class UnsafeSubstitutes {
    private static final long STATIC_FIELD_OFFSET = -1;

    /** The instance fields whose offsets have been asked for. All nodes share this list. */
    private static final List<Accessors> FIELDS = new CopyOnWriteArrayList<>();

    /** The two ways to reach a field. The handle is several times faster, but cannot write a final field. */
    private record Accessors(VarHandle handle, Field field) {}

    private UnsafeSubstitutes() {}

    // ---- Offsets ----

    public static synchronized long objectFieldOffset(Object unsafe, Class<?> type, String name) {
        // The fields of Thread are closed to reflection, so NodeThread has its own with the same names.
        Class<?> declaringClass = type == Thread.class ? NodeThread.class : type;
        try {
            Field field = declaringClass.getDeclaredField(name);
            field.setAccessible(true);
            MethodHandles.Lookup lookup = MethodHandles.privateLookupIn(declaringClass, MethodHandles.lookup());
            FIELDS.add(new Accessors(lookup.unreflectVarHandle(field), field));
            return FIELDS.size() - 1;
        } catch (ReflectiveOperationException | InaccessibleObjectException e) {
            throw ThreadedNode.current()
                    .scheduler
                    .abortAsUnsupported("uses the field " + type.getSimpleName() + "." + name);
        }
    }

    /**
     * Returns the owner for a static field. The only static field that the JDK accesses in this way is the int that
     * numbers the pools, with {@link #getAndAddInt}. So the owner is a counter, of which each node gets its own.
     */
    public static Object staticFieldBase(Object unsafe, Field field) {
        if (field.getType() != int.class) {
            throw ThreadedNode.current().scheduler.abortAsUnsupported("uses the field " + field.getName());
        }
        return new AtomicInteger();
    }

    public static long staticFieldOffset(Object unsafe, Field field) {
        return STATIC_FIELD_OFFSET;
    }

    /** Returns 0. Callers compute an offset as base + index * scale, so with a scale of 1, that is the index. */
    public static long arrayBaseOffset(Object unsafe, Class<?> type) {
        return 0;
    }

    public static int arrayIndexScale(Object unsafe, Class<?> type) {
        return 1;
    }

    private static VarHandle handleAt(long offset) {
        return FIELDS.get((int) offset).handle;
    }

    // ---- References ----

    public static Object getReference(Object unsafe, Object owner, long offset) {
        return owner instanceof Object[] array ? array[(int) offset] : (Object) handleAt(offset).get(owner);
    }

    public static void putReference(Object unsafe, Object owner, long offset, Object value) {
        if (owner instanceof Object[] array) {
            array[(int) offset] = value;
            return;
        }
        Accessors accessors = FIELDS.get((int) offset);
        if (Modifier.isFinal(accessors.field.getModifiers())) {
            putFinal(accessors.field, owner, value);
        } else {
            accessors.handle.set(owner, value);
        }
    }

    /** Writes a final field, as {@code CopyOnWriteArrayList.clone} does to give the clone a lock of its own. */
    private static void putFinal(Field field, Object owner, Object value) {
        try {
            field.set(owner, value);
        } catch (IllegalAccessException e) {
            throw new IllegalStateException(e);
        }
    }

    public static boolean compareAndSetReference(
            Object unsafe, Object owner, long offset, Object expected, Object value) {
        return compareAndExchangeReference(unsafe, owner, offset, expected, value) == expected;
    }

    public static Object compareAndExchangeReference(
            Object unsafe, Object owner, long offset, Object expected, Object value) {
        Object old = getReference(unsafe, owner, offset);
        if (old == expected) {
            putReference(unsafe, owner, offset, value);
        }
        return old;
    }

    public static Object getAndSetReference(Object unsafe, Object owner, long offset, Object value) {
        Object old = getReference(unsafe, owner, offset);
        putReference(unsafe, owner, offset, value);
        return old;
    }

    // ---- int ----

    public static int getInt(Object unsafe, Object owner, long offset) {
        return (int) handleAt(offset).get(owner);
    }

    public static void putInt(Object unsafe, Object owner, long offset, int value) {
        handleAt(offset).set(owner, value);
    }

    public static boolean compareAndSetInt(Object unsafe, Object owner, long offset, int expected, int value) {
        return handleAt(offset).compareAndSet(owner, expected, value);
    }

    public static int compareAndExchangeInt(Object unsafe, Object owner, long offset, int expected, int value) {
        return (int) handleAt(offset).compareAndExchange(owner, expected, value);
    }

    public static int getAndSetInt(Object unsafe, Object owner, long offset, int value) {
        return (int) handleAt(offset).getAndSet(owner, value);
    }

    public static int getAndAddInt(Object unsafe, Object owner, long offset, int value) {
        if (offset == STATIC_FIELD_OFFSET) {
            AtomicInteger counterOfNode = (AtomicInteger) Hooks.perNode(owner);
            return counterOfNode.getAndAdd(value);
        }
        return (int) handleAt(offset).getAndAdd(owner, value);
    }

    public static int getAndBitwiseOrInt(Object unsafe, Object owner, long offset, int value) {
        return (int) handleAt(offset).getAndBitwiseOr(owner, value);
    }

    public static int getAndBitwiseAndInt(Object unsafe, Object owner, long offset, int value) {
        return (int) handleAt(offset).getAndBitwiseAnd(owner, value);
    }

    // ---- long ----

    public static long getLong(Object unsafe, Object owner, long offset) {
        return (long) handleAt(offset).get(owner);
    }

    public static void putLong(Object unsafe, Object owner, long offset, long value) {
        handleAt(offset).set(owner, value);
    }

    public static boolean compareAndSetLong(Object unsafe, Object owner, long offset, long expected, long value) {
        return handleAt(offset).compareAndSet(owner, expected, value);
    }

    public static long compareAndExchangeLong(Object unsafe, Object owner, long offset, long expected, long value) {
        return (long) handleAt(offset).compareAndExchange(owner, expected, value);
    }

    public static long getAndSetLong(Object unsafe, Object owner, long offset, long value) {
        return (long) handleAt(offset).getAndSet(owner, value);
    }

    public static long getAndAddLong(Object unsafe, Object owner, long offset, long value) {
        return (long) handleAt(offset).getAndAdd(owner, value);
    }

    public static long getAndBitwiseOrLong(Object unsafe, Object owner, long offset, long value) {
        return (long) handleAt(offset).getAndBitwiseOr(owner, value);
    }

    public static long getAndBitwiseAndLong(Object unsafe, Object owner, long offset, long value) {
        return (long) handleAt(offset).getAndBitwiseAnd(owner, value);
    }
}
