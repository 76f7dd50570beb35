package bench.program.java;

import module java.base;

/**
 * The private names of {@code lib/Maelstrom.java} that the bench reads, in today's helper and in the older copies that
 * scripts bring along. No compiler checks these names, and most of them only add detail to a trace, so a wrong one
 * breaks no run. {@code HelperInternalsTest} tries them with the helper of each release.
 */
public final class HelperInternals {

    /** The classes through which a script calls the helper. They hold no data of the script. */
    private static final Set<String> HANDLES =
            Set.of("Maelstrom$Node", "Maelstrom$Kv", "Maelstrom$KvClient", "MaelstromKv");

    /** The fields that lead from a node to its alarms. They are in its event loop, or in older helpers in itself. */
    private static final ClassValue<List<Field>> WAY_TO_ALARMS =
            new ClassValue<>() {
                @Override
                protected List<Field> computeValue(Class<?> node) {
                    Optional<Field> loop = field(node, "events");
                    Optional<Field> alarms = field(loop.isPresent() ? loop.get().getType() : node, "alarms");
                    return Stream.concat(loop.stream(), alarms.stream()).toList();
                }
            };

    private HelperInternals() {}

    /** The static field with the JSON mapper of the bench's own helper. */
    public static Field mapper() throws ReflectiveOperationException {
        return accessible(Class.forName("Maelstrom").getDeclaredField("JSON"));
    }

    /** The static field that takes a helper's host. In two older versions, it is in a class of its own. */
    public static Field hostKey(ClassLoader helper) throws ReflectiveOperationException {
        boolean hasHostClass = helper.getResource("MaelstromHost.class") != null;
        return accessible(
                Class.forName(hasHostClass ? "MaelstromHost" : "Maelstrom", true, helper)
                        .getDeclaredField(hasHostClass ? "CURRENT" : "HOST"));
    }

    public static boolean isHandle(Class<?> type) {
        return HANDLES.contains(type.getName());
    }

    /** The alarms of a node, of which each timer and each wait has one. Empty for any other handle. */
    public static Optional<Collection<?>> alarmsOf(Object handle) {
        List<Field> way = WAY_TO_ALARMS.get(handle.getClass());
        Object value = handle;
        try {
            for (Field field : way) {
                value = field.get(value);
            }
        } catch (IllegalAccessException e) {
            throw new IllegalStateException(e);
        }
        return value instanceof Collection<?> alarms ? Optional.of(alarms) : Optional.empty();
    }

    /** Whether {@code rpc} has thrown this, for an error reply or a timeout. */
    public static boolean isErrorOfRpc(Throwable exception) {
        Class<?> type = exception.getClass();
        return HelperClasses.contains(type.getName()) && type.getSimpleName().equals("RemoteRpcError");
    }

    /** The frames of the handler or timer that a thread runs: those above the event loop, which has called it. */
    public static List<StackTraceElement> framesOfTask(StackTraceElement[] stack) {
        return Stream.of(stack).takeWhile(frame -> !isInHelper(frame, "loop")).toList();
    }

    /** Whether a handler or timer waits in the helper, so that others can run. */
    public static boolean isWaiting(List<StackTraceElement> frames) {
        return frames.stream().anyMatch(frame -> isInHelper(frame, "await"));
    }

    public static boolean isSleeping(List<StackTraceElement> frames) {
        return frames.stream().anyMatch(frame -> isInHelper(frame, "sleep"));
    }

    /** The method in which a thread waits, such as {@code node.rpc}. It is the nearest caller that a script knows. */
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

    private static Optional<Field> field(Class<?> owner, String name) {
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
