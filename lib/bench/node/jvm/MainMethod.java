package bench.node.jvm;

import module java.base;

/** Runs the main method of a class as the {@code java} launcher would, whether it is static or an instance method. */
public final class MainMethod {

    private MainMethod() {}

    /**
     * Runs main on the current thread, and rethrows whatever main or the class's constructor throws.
     *
     * @param listener is called before main with the new instance, or with the class if main is static
     */
    public static void run(Class<?> type, List<String> args, Consumer<Object> listener) throws Throwable {
        Method main = find(type).orElseThrow(() -> new IllegalArgumentException(type.getName() + " has no main"));
        main.setAccessible(true);
        boolean takesArgs = main.getParameterCount() > 0;
        Object[] arguments = takesArgs ? new Object[] {args.toArray(String[]::new)} : new Object[0];

        try {
            Object instance = null;
            if (!Modifier.isStatic(main.getModifiers())) {
                Constructor<?> constructor = type.getDeclaredConstructor();
                constructor.setAccessible(true);
                instance = constructor.newInstance();
            }
            listener.accept(instance != null ? instance : type);
            main.invoke(instance, arguments);
        } catch (InvocationTargetException e) {
            throw e.getCause();
        }
    }

    /** Finds main in the class or a superclass. {@code main(String[])} takes precedence, as in JLS 12.1.4. */
    private static Optional<Method> find(Class<?> type) {
        List<Method> methods = new ArrayList<>();
        for (Class<?> declarer = type; declarer != null; declarer = declarer.getSuperclass()) {
            Collections.addAll(methods, declarer.getDeclaredMethods());
        }
        return methods.stream().filter(MainMethod::isMain).max(Comparator.comparing(Method::getParameterCount));
    }

    private static boolean isMain(Method method) {
        if (!method.getName().equals("main")) {
            return false;
        }
        List<Class<?>> parameters = List.of(method.getParameterTypes());
        return parameters.isEmpty() || parameters.equals(List.of(String[].class));
    }
}
