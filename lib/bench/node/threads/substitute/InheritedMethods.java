package bench.node.threads.substitute;

import module java.base;

/** The methods of the JDK that a class of the program can inherit, and with which it can implement an interface. */
public final class InheritedMethods {
    /** A simulated node can extend these types, and they have redirected or unsupported instance methods. */
    private static final List<Method> METHODS =
            Stream.of(Thread.class, ThreadGroup.class, ReferenceQueue.class, Collection.class)
                    .flatMap(type -> Stream.of(type.getDeclaredMethods()))
                    .filter(method ->
                            Modifier.isPublic(method.getModifiers()) && !Modifier.isStatic(method.getModifiers()))
                    .toList();

    private static final Map<String, List<Method>> BY_SIGNATURE =
            METHODS.stream().collect(Collectors.groupingBy(method -> method.getName() + descriptorOf(method)));

    private InheritedMethods() {}

    public static List<Method> matching(String name, String descriptor) {
        return BY_SIGNATURE.getOrDefault(name + descriptor, List.of());
    }

    private static String descriptorOf(Method method) {
        return MethodType.methodType(method.getReturnType(), method.getParameterTypes()).descriptorString();
    }

    /** The inherited method that a reflective call reaches through an interface, or else the called one. */
    static Method reachedBy(Method called, Object receiver) {
        if (!called.getDeclaringClass().isInterface()) {
            return called;
        }
        return matching(called.getName(), descriptorOf(called)).stream()
                .filter(method -> inherits(receiver, method))
                .findFirst()
                .orElse(called);
    }

    public static int indexOf(Method method) {
        return METHODS.indexOf(method);
    }

    public static boolean inherits(Object receiver, int methodIndex) {
        return inherits(receiver, METHODS.get(methodIndex));
    }

    private static boolean inherits(Object receiver, Method method) {
        try {
            return method.getDeclaringClass().isInstance(receiver)
                    && (Modifier.isFinal(method.getModifiers())
                            || receiver.getClass()
                                    .getMethod(method.getName(), method.getParameterTypes())
                                    .equals(method));
        } catch (NoSuchMethodException e) {
            throw new AssertionError("a subclass has all public methods", e);
        }
    }
}
