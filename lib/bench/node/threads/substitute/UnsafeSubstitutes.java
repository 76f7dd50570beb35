package bench.node.threads.substitute;

import module java.base;
import bench.node.threads.NodeThread;
import bench.node.threads.ThreadedNode;

/**
 * Replaces {@code jdk.internal.misc.Unsafe} for the simulator's copy of {@code java.util.concurrent}. It uses
 * reflection, so the bench's JVM needs no option that opens the JDK's internals. Nothing here has to be atomic, because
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
    private static final List<Field> FIELDS = new CopyOnWriteArrayList<>();

    private UnsafeSubstitutes() {}

    // ---- Offsets ----

    public static synchronized long objectFieldOffset(Object unsafe, Class<?> type, String name) {
        // The fields of Thread are closed to reflection, so NodeThread has its own with the same names.
        Class<?> declaringClass = type == Thread.class ? NodeThread.class : type;
        try {
            Field field = declaringClass.getDeclaredField(name);
            FIELDS.add(field);
            field.setAccessible(true);
            return FIELDS.size() - 1;
        } catch (NoSuchFieldException | InaccessibleObjectException e) {
            throw ThreadedNode.current()
                    .scheduler
                    .abortAsUnsupported("uses the field " + type.getSimpleName() + "." + name);
        }
    }

    /**
     * Returns the owner for a static field. The only static field that the JDK accesses in this way is the int that
     * numbers the pools. So the owner is a counter, of which each node gets its own instance.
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

    // ---- References. The methods for int and long also use these, with boxed values. ----

    public static Object getReference(Object unsafe, Object owner, long offset) {
        try {
            if (owner instanceof Object[] array) {
                return array[(int) offset];
            }
            if (offset == STATIC_FIELD_OFFSET) {
                return counterOfNode(owner).get();
            }
            return FIELDS.get((int) offset).get(owner);
        } catch (IllegalAccessException e) {
            throw new IllegalStateException(e);
        }
    }

    public static void putReference(Object unsafe, Object owner, long offset, Object value) {
        try {
            if (owner instanceof Object[] array) {
                array[(int) offset] = value;
            } else if (offset == STATIC_FIELD_OFFSET) {
                counterOfNode(owner).set((int) value);
            } else {
                FIELDS.get((int) offset).set(owner, value);
            }
        } catch (IllegalAccessException e) {
            throw new IllegalStateException(e);
        }
    }

    private static AtomicInteger counterOfNode(Object staticFieldBase) {
        return (AtomicInteger) Hooks.perNode(staticFieldBase);
    }

    /** Applies a function to a variable, and returns the variable's old value. */
    @SuppressWarnings("unchecked") // the caller knows the type of its field
    private static <T> T update(Object owner, long offset, UnaryOperator<T> change) {
        T old = (T) getReference(/* unsafe= */ null, owner, offset);
        putReference(/* unsafe= */ null, owner, offset, change.apply(old));
        return old;
    }

    public static boolean compareAndSetReference(
            Object unsafe, Object owner, long offset, Object expected, Object value) {
        return compareAndExchangeReference(unsafe, owner, offset, expected, value) == expected;
    }

    public static Object compareAndExchangeReference(
            Object unsafe, Object owner, long offset, Object expected, Object value) {
        return update(owner, offset, (Object old) -> old == expected ? value : old);
    }

    public static Object getAndSetReference(Object unsafe, Object owner, long offset, Object value) {
        return update(owner, offset, _ -> value);
    }

    // ---- int ----

    public static int getInt(Object unsafe, Object owner, long offset) {
        return (int) getReference(unsafe, owner, offset);
    }

    public static void putInt(Object unsafe, Object owner, long offset, int value) {
        putReference(unsafe, owner, offset, value);
    }

    public static boolean compareAndSetInt(Object unsafe, Object owner, long offset, int expected, int value) {
        return compareAndExchangeInt(unsafe, owner, offset, expected, value) == expected;
    }

    public static int compareAndExchangeInt(Object unsafe, Object owner, long offset, int expected, int value) {
        return update(owner, offset, (Integer old) -> old == expected ? value : old);
    }

    public static int getAndSetInt(Object unsafe, Object owner, long offset, int value) {
        return update(owner, offset, _ -> value);
    }

    public static int getAndAddInt(Object unsafe, Object owner, long offset, int value) {
        return update(owner, offset, (Integer old) -> old + value);
    }

    public static int getAndBitwiseOrInt(Object unsafe, Object owner, long offset, int value) {
        return update(owner, offset, (Integer old) -> old | value);
    }

    public static int getAndBitwiseAndInt(Object unsafe, Object owner, long offset, int value) {
        return update(owner, offset, (Integer old) -> old & value);
    }

    // ---- long ----

    public static long getLong(Object unsafe, Object owner, long offset) {
        return (long) getReference(unsafe, owner, offset);
    }

    public static void putLong(Object unsafe, Object owner, long offset, long value) {
        putReference(unsafe, owner, offset, value);
    }

    public static boolean compareAndSetLong(Object unsafe, Object owner, long offset, long expected, long value) {
        return compareAndExchangeLong(unsafe, owner, offset, expected, value) == expected;
    }

    public static long compareAndExchangeLong(Object unsafe, Object owner, long offset, long expected, long value) {
        return update(owner, offset, (Long old) -> old == expected ? value : old);
    }

    public static long getAndSetLong(Object unsafe, Object owner, long offset, long value) {
        return update(owner, offset, _ -> value);
    }

    public static long getAndAddLong(Object unsafe, Object owner, long offset, long value) {
        return update(owner, offset, (Long old) -> old + value);
    }

    public static long getAndBitwiseOrLong(Object unsafe, Object owner, long offset, long value) {
        return update(owner, offset, (Long old) -> old | value);
    }

    public static long getAndBitwiseAndLong(Object unsafe, Object owner, long offset, long value) {
        return update(owner, offset, (Long old) -> old & value);
    }
}
