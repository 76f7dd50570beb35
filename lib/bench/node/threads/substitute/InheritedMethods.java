package bench.node.threads.substitute;

import module java.base;
import bench.node.jvm.rewrite.bytecode.Bytecode;

/**
 * Finds out whether a call through one of the program's interfaces ends in a method of the JDK.
 *
 * <p>For example, {@code class Worker extends Thread implements Job} implements {@code Job.join} with the inherited
 * {@code Thread.join}. The simulator must treat {@code job.join()} like any other call of {@code Thread.join}, but only
 * the receiver shows, at run time, which method is called.
 */
public final class InheritedMethods {
    /** The types that a program can extend, and that have redirected or unsupported instance methods. */
    private static final List<Class<?>> EXTENSIBLE_TYPES =
            List.of(Thread.class, ThreadGroup.class, ReferenceQueue.class, Collection.class);

    /** The public instance methods of those types. Rewritten code refers to a method by its index in this list. */
    private static final List<Method> METHODS =
            EXTENSIBLE_TYPES.stream()
                    .flatMap(type -> Stream.of(type.getDeclaredMethods()))
                    .filter(InheritedMethods::isPublicInstanceMethod)
                    .toList();

    /** The same methods by their names and descriptors, as in {@code join(J)V}. */
    private static final Map<String, List<Method>> BY_SIGNATURE =
            METHODS.stream().collect(Collectors.groupingBy(method -> method.getName() + descriptorOf(method)));

    private InheritedMethods() {}

    /** Returns the methods of the JDK that could implement an interface's method with this name and descriptor. */
    public static List<Method> matching(String name, String descriptor) {
        return BY_SIGNATURE.getOrDefault(name + descriptor, List.of());
    }

    /** Returns the number by which {@link #inherits(Object, int)} knows one of the {@link #matching} methods. */
    public static int indexOf(Method method) {
        return METHODS.indexOf(method);
    }

    /** Whether the receiver's class inherits this method of the JDK, and does not override it. */
    public static boolean inherits(Object receiver, int methodIndex) {
        return inherits(receiver, METHODS.get(methodIndex));
    }

    /** Returns the JDK's method that a reflective call of an interface's method reaches, or else the called method. */
    static Method reachedBy(Method called, Object receiver) {
        if (!called.getDeclaringClass().isInterface()) {
            return called;
        }
        for (Method candidate : matching(called.getName(), descriptorOf(called))) {
            if (inherits(receiver, candidate)) {
                return candidate;
            }
        }
        return called;
    }

    private static boolean inherits(Object receiver, Method method) {
        if (!method.getDeclaringClass().isInstance(receiver)) {
            return false;
        }
        if (Modifier.isFinal(method.getModifiers())) {
            return true;
        }
        try {
            Method implementation = receiver.getClass().getMethod(method.getName(), method.getParameterTypes());
            return implementation.equals(method);
        } catch (NoSuchMethodException e) {
            throw new AssertionError("a subclass has all public methods", e);
        }
    }

    private static boolean isPublicInstanceMethod(Method method) {
        return Modifier.isPublic(method.getModifiers()) && !Modifier.isStatic(method.getModifiers());
    }

    private static String descriptorOf(Method method) {
        return Bytecode.typeOf(method).descriptorString();
    }
}
