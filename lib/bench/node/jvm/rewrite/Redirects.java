package bench.node.jvm.rewrite;

import module java.base;
import java.util.logging.ConsoleHandler;

/** Decides which calls of the JDK are redirected, and emits the instructions that replace them. */
final class Redirects {

    private static final ClassDesc TIME = describe(TimeSubstitutes.class);
    private static final ClassDesc RANDOM = describe(RandomSubstitutes.class);
    private static final ClassDesc CLOCK = describe(Clock.class);
    private static final List<ClassDesc> ZONE = List.of(describe(ZoneId.class));
    private static final Map<ClassDesc, ClassDesc> SUBCLASSES =
            Map.of(
                    describe(SecureRandom.class), describe(RandomSubstitutes.NodeSecureRandom.class),
                    describe(ConsoleHandler.class), describe(LoggingSubstitutes.NodeConsoleHandler.class),
                    describe(GregorianCalendar.class), describe(TimeSubstitutes.NodeCalendar.class));

    /** The longest overload of {@code Map.of} takes ten keys and ten values. */
    private static final int MAX_ARGUMENTS = 20;

    private static final Map<Call, Consumer<CodeBuilder>> REPLACEMENTS = new HashMap<>();

    private record Call(ClassDesc owner, String name, List<ClassDesc> parameters) {}

    static {
        Stream.of(
                        TimeSubstitutes.class,
                        RandomSubstitutes.class,
                        CollectionSubstitutes.class,
                        CollectionSubstitutes.Maps.class,
                        PropertySubstitutes.class,
                        LoggingSubstitutes.class,
                        SyncSubstitutes.class)
                .flatMap(type -> Stream.of(type.getDeclaredMethods()))
                .filter(method -> method.isAnnotationPresent(Replaces.class))
                .forEach(Redirects::addSubstitute);
        addConstructorArgument(Random.class, RANDOM, "seed");
        addConstructorArgument(SplittableRandom.class, RANDOM, "seed");
        addConstructorArgument(Date.class, TIME, "currentTimeMillis");
    }

    private Redirects() {}

    static Optional<Consumer<CodeBuilder>> find(ClassDesc owner, String name, MethodTypeDesc type) {
        List<ClassDesc> parameters = type.parameterList();
        if (name.equals(ConstantDescs.INIT_NAME) && SUBCLASSES.containsKey(owner)) {
            return Optional.of(code -> code.invokespecial(instantiated(owner), name, type));
        }
        if (name.equals("now")
                && owner.packageName().startsWith("java.time")
                && (parameters.isEmpty() || parameters.equals(ZONE))) { // each has an overload that takes a clock
            String clock = parameters.isEmpty() ? "systemDefaultZone" : "system";
            return Optional.of(code ->
                    code.invokestatic(TIME, clock, type.changeReturnType(CLOCK))
                            .invokestatic(owner, name, MethodTypeDesc.of(type.returnType(), CLOCK)));
        }
        return Optional.ofNullable(REPLACEMENTS.get(new Call(owner, name, parameters)));
    }

    static ClassDesc instantiated(ClassDesc type) {
        return SUBCLASSES.getOrDefault(type, type);
    }

    static ClassDesc describe(Class<?> type) {
        return type.describeConstable().orElseThrow();
    }

    private static void addSubstitute(Method method) {
        List<ClassDesc> parameters = Stream.of(method.getParameterTypes()).map(Redirects::describe).toList();
        Class<?> holder = method.getDeclaringClass();
        String name = method.getName();
        Consumer<CodeBuilder> call =
                code ->
                        code.invokestatic(
                                describe(holder),
                                name,
                                MethodTypeDesc.of(describe(method.getReturnType()), parameters),
                                holder.isInterface());
        for (Class<?> original : method.getAnnotation(Replaces.class).value()) {
            ClassDesc owner = describe(original);
            REPLACEMENTS.put(new Call(owner, name, parameters), call);
            if (parameters.indexOf(owner) == 0) { // it may be the receiver
                REPLACEMENTS.put(new Call(owner, name, parameters.subList(1, parameters.size())), call);
            }
            for (int count = 2; method.isVarArgs() && count <= MAX_ARGUMENTS; count++) {
                REPLACEMENTS.put(
                        new Call(owner, name, Collections.nCopies(count, ConstantDescs.CD_Object)),
                        packIntoArray(count).andThen(call));
            }
        }
    }

    private static Consumer<CodeBuilder> packIntoArray(int count) {
        return code -> {
            code.loadConstant(count).anewarray(ConstantDescs.CD_Object);
            for (int index = count - 1; index >= 0; index--) {
                code.dup_x1().swap().loadConstant(index).swap().aastore(); // value, array -> array
            }
        };
    }

    /** Turns {@code new Random()} into {@code new Random(seed())}, and likewise {@code super()} in a subclass. */
    private static void addConstructorArgument(Class<?> type, ClassDesc holder, String supplier) {
        REPLACEMENTS.put(
                new Call(describe(type), ConstantDescs.INIT_NAME, List.of()),
                code ->
                        code.invokestatic(holder, supplier, MethodTypeDesc.of(ConstantDescs.CD_long))
                                .invokespecial(
                                        describe(type), ConstantDescs.INIT_NAME, MethodTypeDesc.ofDescriptor("(J)V")));
    }
}
