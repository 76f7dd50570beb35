package bench.program.java;

import module java.base;

/**
 * Collects what the bench knows about the private parts of the helper, {@code lib/Maelstrom.java}: the fields that it
 * reads by reflection, and the methods that it recognizes in stack traces. This covers the current helper, and the
 * older copies that users' scripts include.
 *
 * <p>No compiler checks these names. Most of them only add detail to a trace, so a wrong name would not fail a run, and
 * could go unnoticed. {@code HelperInternalsTest} therefore tries them with the helper of each release.
 */
public final class HelperInternals {

    /** The classes of <em>handles</em>: the objects through which a script calls the helper, such as its node. */
    private static final Set<String> HANDLES =
            Set.of("Maelstrom$Node", "Maelstrom$Kv", "Maelstrom$KvClient", "MaelstromKv");

    /** The fields that lead to a node's scheduled wake-ups: {@code events.alarms}, or {@code alarms} in old helpers. */
    private static final ClassValue<List<Field>> FIELDS_TO_ALARMS =
            new ClassValue<>() {
                @Override
                protected List<Field> computeValue(Class<?> handleClass) {
                    Optional<Field> eventLoop = findField(handleClass, "events");
                    Class<?> alarmsOwner = eventLoop.isPresent() ? eventLoop.get().getType() : handleClass;
                    Optional<Field> alarms = findField(alarmsOwner, "alarms");
                    return Stream.concat(eventLoop.stream(), alarms.stream()).toList();
                }
            };

    private HelperInternals() {}

    /** Returns the static field with the JSON mapper of the bench's own helper. */
    public static Field mapper() throws ReflectiveOperationException {
        return accessible(Class.forName("Maelstrom").getDeclaredField("JSON"));
    }

    /**
     * Returns the static field through which the simulator gives a helper its host, which supplies time and messages.
     * In two older versions of the helper, that field is in a class of its own.
     */
    public static Field hostKey(ClassLoader helper) throws ReflectiveOperationException {
        boolean hasHostClass = helper.getResource("MaelstromHost.class") != null;
        String className = hasHostClass ? "MaelstromHost" : "Maelstrom";
        String fieldName = hasHostClass ? "CURRENT" : "HOST";
        Class<?> owner = Class.forName(className, /* initialize= */ true, helper);
        return accessible(owner.getDeclaredField(fieldName));
    }

    /** Whether a script calls the helper through this class, such as {@code Node}. A handle holds no script data. */
    public static boolean isHandle(Class<?> type) {
        return HANDLES.contains(type.getName());
    }

    /** Returns a node's scheduled wake-ups, one for each timer and each wait. Empty if the handle is not a node. */
    public static Optional<Collection<?>> alarmsOf(Object handle) {
        List<Field> fields = FIELDS_TO_ALARMS.get(handle.getClass());
        Object value = handle;
        try {
            for (Field field : fields) {
                value = field.get(value);
            }
        } catch (IllegalAccessException e) {
            throw new IllegalStateException(e);
        }
        return value instanceof Collection<?> alarms ? Optional.of(alarms) : Optional.empty();
    }

    /** Whether this is the exception that the helper's {@code rpc} throws after an error reply or a timeout. */
    public static boolean isRpcError(Throwable exception) {
        Class<?> type = exception.getClass();
        return HelperClasses.contains(type.getName()) && type.getSimpleName().equals("RemoteRpcError");
    }

    /** Returns the frames of the handler or timer that a thread is running, without the event loop and its callers. */
    public static List<StackTraceElement> framesOfTask(StackTraceElement[] stack) {
        return Stream.of(stack).takeWhile(frame -> !isInHelper(frame, "loop")).toList();
    }

    /** Whether the handler or timer with these frames is waiting in the helper, which lets other tasks run. */
    public static boolean isWaiting(List<StackTraceElement> frames) {
        return frames.stream().anyMatch(frame -> isInHelper(frame, "await"));
    }

    /** Whether the handler or timer with these frames is in the helper's {@code sleep}. */
    public static boolean isSleeping(List<StackTraceElement> frames) {
        return frames.stream().anyMatch(frame -> isInHelper(frame, "sleep"));
    }

    /**
     * Returns the helper's method in which a thread is waiting, such as {@code node.rpc}, or empty if there is none.
     * That is the nearest caller of {@code await}. Lambdas and other methods named {@code await...} are skipped,
     * because the author of a script does not know them.
     */
    public static Optional<String> waitingCall(StackTraceElement[] stack) {
        return Stream.of(stack)
                .filter(frame -> HelperClasses.contains(frame.getClassName()))
                .map(StackTraceElement::getMethodName)
                .dropWhile(name -> !name.equals("await"))
                .filter(name -> !name.startsWith("await") && !name.startsWith("lambda$"))
                .findFirst()
                .map("node."::concat);
    }

    private static boolean isInHelper(StackTraceElement frame, String method) {
        return frame.getMethodName().equals(method) && HelperClasses.contains(frame.getClassName());
    }

    private static Optional<Field> findField(Class<?> owner, String name) {
        return Stream.of(owner.getDeclaredFields())
                .filter(field -> field.getName().equals(name))
                .findFirst()
                .map(HelperInternals::accessible);
    }

    private static Field accessible(Field field) {
        field.setAccessible(true);
        return field;
    }
}
