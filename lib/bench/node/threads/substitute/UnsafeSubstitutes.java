package bench.node.threads.substitute;

import module java.base;
import bench.node.threads.NodeThread;
import bench.node.threads.ThreadedNode;

/**
 * The JDK's internal Unsafe, by reflection, so that the bench's JVM needs no option for it. Nothing has to be atomic,
 * because one thread of a node runs at a time. An offset is the index of an element, or the number of a field.
 */
public final class UnsafeSubstitutes {
    private static final List<Field> FIELDS = new CopyOnWriteArrayList<>();

    private UnsafeSubstitutes() {}

    public static synchronized long objectFieldOffset(Object unsafe, Class<?> type, String name) {
        try {
            FIELDS.add((type == Thread.class ? NodeThread.class : type).getDeclaredField(name));
            FIELDS.getLast().setAccessible(true);
            return FIELDS.size() - 1;
        } catch (NoSuchFieldException | InaccessibleObjectException e) {
            throw ThreadedNode.current().scheduler.refuse("uses the field " + type.getSimpleName() + "." + name);
        }
    }

    /** The only such field counts pools. Each node gets its own counter. */
    public static Object staticFieldBase(Object unsafe, Field field) {
        if (field.getType() != int.class) {
            throw ThreadedNode.current().scheduler.refuse("uses the field " + field.getName());
        }
        return new AtomicInteger();
    }

    public static long staticFieldOffset(Object unsafe, Field field) {
        return -1;
    }

    public static long arrayBaseOffset(Object unsafe, Class<?> type) {
        return 0;
    }

    public static int arrayIndexScale(Object unsafe, Class<?> type) {
        return 1;
    }

    public static Object getReference(Object unsafe, Object owner, long offset) {
        try {
            return owner instanceof Object[] array
                    ? array[(int) offset]
                    : offset < 0 ? ((AtomicInteger) Hooks.perNode(owner)).get() : FIELDS.get((int) offset).get(owner);
        } catch (IllegalAccessException e) {
            throw new IllegalStateException(e);
        }
    }

    public static void putReference(Object unsafe, Object owner, long offset, Object value) {
        try {
            if (owner instanceof Object[] array) {
                array[(int) offset] = value;
            } else if (offset < 0) {
                ((AtomicInteger) Hooks.perNode(owner)).set((int) value);
            } else {
                FIELDS.get((int) offset).set(owner, value);
            }
        } catch (IllegalAccessException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Returns the old value. */
    @SuppressWarnings("unchecked") // the caller knows the type of its field
    private static <T> T update(Object owner, long offset, UnaryOperator<T> change) {
        T old = (T) getReference(null, owner, offset);
        putReference(null, owner, offset, change.apply(old));
        return old;
    }

    public static boolean compareAndSetReference(Object unsafe, Object owner, long offset, Object from, Object to) {
        return compareAndExchangeReference(unsafe, owner, offset, from, to) == from;
    }

    public static Object compareAndExchangeReference(Object unsafe, Object owner, long offset, Object from, Object to) {
        return update(owner, offset, (Object old) -> old == from ? to : old);
    }

    public static Object getAndSetReference(Object unsafe, Object owner, long offset, Object value) {
        return update(owner, offset, _ -> value);
    }

    public static int getInt(Object unsafe, Object owner, long offset) {
        return (int) getReference(unsafe, owner, offset);
    }

    public static void putInt(Object unsafe, Object owner, long offset, int value) {
        putReference(unsafe, owner, offset, value);
    }

    public static boolean compareAndSetInt(Object unsafe, Object owner, long offset, int from, int to) {
        return compareAndExchangeInt(unsafe, owner, offset, from, to) == from;
    }

    public static int compareAndExchangeInt(Object unsafe, Object owner, long offset, int from, int to) {
        return update(owner, offset, (Integer old) -> old == from ? to : old);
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

    public static long getLong(Object unsafe, Object owner, long offset) {
        return (long) getReference(unsafe, owner, offset);
    }

    public static void putLong(Object unsafe, Object owner, long offset, long value) {
        putReference(unsafe, owner, offset, value);
    }

    public static boolean compareAndSetLong(Object unsafe, Object owner, long offset, long from, long to) {
        return compareAndExchangeLong(unsafe, owner, offset, from, to) == from;
    }

    public static long compareAndExchangeLong(Object unsafe, Object owner, long offset, long from, long to) {
        return update(owner, offset, (Long old) -> old == from ? to : old);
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
