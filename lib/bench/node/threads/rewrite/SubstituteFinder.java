package bench.node.threads.rewrite;

import module java.base;
import bench.node.jvm.rewrite.bytecode.Bytecode;
import bench.node.threads.substitute.JdkSubstitutes;
import bench.node.threads.substitute.ParallelStreams;
import bench.node.threads.substitute.SystemSubstitutes;
import bench.node.threads.substitute.ThreadSubstitutes;
import bench.node.threads.substitute.UnsafeSubstitutes;

/**
 * Finds the static method that replaces a member of the JDK. Such a substitute has the member's name, and takes the
 * same operands. For example, {@code thread.join(100)} is replaced by {@code ThreadSubstitutes.join(thread, 100)}.
 */
final class SubstituteFinder {
    private static final List<Class<?>> SUBSTITUTE_CLASSES =
            List.of(
                    ThreadSubstitutes.class,
                    SystemSubstitutes.class,
                    ParallelStreams.class,
                    JdkSubstitutes.class,
                    UnsafeSubstitutes.class);

    private static final Map<String, List<Method>> SUBSTITUTES_BY_NAME =
            SUBSTITUTE_CLASSES.stream()
                    .flatMap(type -> Stream.of(type.getDeclaredMethods()))
                    .filter(method -> Modifier.isPublic(method.getModifiers()))
                    .collect(Collectors.groupingBy(Method::getName));

    /** Matches the memory ordering at the end of a method of Unsafe, as in {@code getIntVolatile}. */
    private static final Pattern MEMORY_ORDER_SUFFIX = Pattern.compile("Acquire$|Release$|Opaque$|Volatile$|Plain$");

    private SubstituteFinder() {}

    /**
     * Returns the instructions that call the substitute of a member, or empty if it has none.
     *
     * @param operands the member's signature, with the receiver as the first parameter if there is one
     */
    static Optional<Consumer<CodeBuilder>> find(String name, MethodTypeDesc operands) {
        for (Method candidate : SUBSTITUTES_BY_NAME.getOrDefault(withoutMemoryOrder(name), List.of())) {
            if (accepts(candidate, operands)) {
                return Optional.of(code -> call(code, candidate, operands.returnType()));
            }
        }
        return Optional.empty();
    }

    /**
     * Maps the variants of a method of Unsafe to one name, such as {@code weakCompareAndSetIntPlain} to
     * {@code compareAndSetInt}. They all behave the same, because only one thread of a node runs at a time.
     */
    private static String withoutMemoryOrder(String name) {
        return MEMORY_ORDER_SUFFIX.matcher(name).replaceFirst("").replace("weakCompare", "compare");
    }

    private static void call(CodeBuilder code, Method substitute, ClassDesc expectedResult) {
        ClassDesc owner = Bytecode.describe(substitute.getDeclaringClass());
        MethodTypeDesc type = Bytecode.typeOf(substitute);
        code.invokestatic(owner, substitute.getName(), type);
        if (!type.returnType().equals(expectedResult)) {
            code.checkcast(expectedResult);
        }
    }

    /** Whether a method can take these operands, and its result can stand in for the expected one. */
    private static boolean accepts(Method method, MethodTypeDesc operands) {
        Class<?>[] parameters = method.getParameterTypes();
        if (parameters.length != operands.parameterCount() || !fits(method.getReturnType(), operands.returnType())) {
            return false;
        }
        return IntStream.range(0, parameters.length).allMatch(i -> fits(parameters[i], operands.parameterType(i)));
    }

    /** Whether the types are the same, or the declared one is a type for which the verifier accepts any reference. */
    private static boolean fits(Class<?> declared, ClassDesc actual) {
        if (Bytecode.describe(declared).equals(actual)) {
            return true;
        }
        boolean acceptsAnyReference = declared == Object.class || declared.isInterface();
        return acceptsAnyReference && !actual.isPrimitive();
    }
}
