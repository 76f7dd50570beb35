package bench.node.jvm;

import module java.base;

/** Runs the main method of a class, as the java launcher would. */
public final class MainMethod {

    private MainMethod() {}

    /** @param listener gets the instance before main runs, or the class if main is static */
    public static void run(Class<?> type, List<String> args, Consumer<Object> listener) throws Throwable {
        Method main = find(type).orElseThrow(() -> new IllegalArgumentException(type.getName() + " has no main"));
        main.setAccessible(true);
        Object[] given = main.getParameterCount() == 0 ? new Object[0] : new Object[] {args.toArray(String[]::new)};
        try {
            Object instance = null;
            if (!Modifier.isStatic(main.getModifiers())) {
                var constructor = type.getDeclaredConstructor();
                constructor.setAccessible(true);
                instance = constructor.newInstance();
            }
            listener.accept(instance != null ? instance : type);
            main.invoke(instance, given);
        } catch (InvocationTargetException e) {
            throw e.getCause();
        }
    }

    /** One with arguments takes precedence, and it may be inherited. Source: JLS 12.1.4. */
    private static Optional<Method> find(Class<?> type) {
        return Stream.<Class<?>>iterate(type, Objects::nonNull, Class::getSuperclass)
                .flatMap(each -> Stream.of(each.getDeclaredMethods()))
                .filter(method -> method.getName().equals("main"))
                .filter(method ->
                        method.getParameterCount() == 0
                                || List.of(method.getParameterTypes()).equals(List.of(String[].class)))
                .max(Comparator.comparing(Method::getParameterCount));
    }
}
