package bench.node.jvm.rewrite.bytecode;

import static bench.node.jvm.rewrite.bytecode.Bytecode.describe;

import module java.base;
import bench.node.jvm.rewrite.CollectionSubstitutes;
import bench.node.jvm.rewrite.LoggingSubstitutes;
import bench.node.jvm.rewrite.PropertySubstitutes;
import bench.node.jvm.rewrite.RandomSubstitutes;
import bench.node.jvm.rewrite.Replaces;
import bench.node.jvm.rewrite.SyncSubstitutes;
import bench.node.jvm.rewrite.TimeSubstitutes;
import java.util.logging.ConsoleHandler;

/**
 * Recognizes the JDK calls that rewritten code must not make, and returns the instructions that replace them.
 *
 * <p>A call is redirected in one of four ways:
 *
 * <ul>
 *   <li>to a static method that is marked with {@code Replaces}, as for {@code System.nanoTime()};
 *   <li>to an overload that takes a clock: {@code Instant.now()} becomes {@code Instant.now(clock)};
 *   <li>to a constructor with an argument: {@code new Random()} becomes {@code new Random(seed)};
 *   <li>to the constructor of a subclass: {@code new SecureRandom()} becomes {@code new NodeSecureRandom()}.
 * </ul>
 */
final class Redirects {

    private static final ClassDesc TIME_SUBSTITUTES = describe(TimeSubstitutes.class);
    private static final ClassDesc CLOCK = describe(Clock.class);
    private static final List<ClassDesc> ONLY_ZONE = List.of(describe(ZoneId.class));

    /** Maps a class of the JDK to the subclass that rewritten code instantiates and extends in its place. */
    private static final Map<ClassDesc, ClassDesc> SUBCLASSES =
            Map.of(
                    describe(SecureRandom.class), describe(RandomSubstitutes.NodeSecureRandom.class),
                    describe(ConsoleHandler.class), describe(LoggingSubstitutes.NodeConsoleHandler.class),
                    describe(GregorianCalendar.class), describe(TimeSubstitutes.NodeCalendar.class));

    /** The classes whose methods are searched for {@link Replaces}. */
    private static final List<Class<?>> SUBSTITUTE_CLASSES =
            List.of(
                    TimeSubstitutes.class,
                    RandomSubstitutes.class,
                    CollectionSubstitutes.class,
                    CollectionSubstitutes.Maps.class,
                    PropertySubstitutes.class,
                    LoggingSubstitutes.class,
                    SyncSubstitutes.class);

    /** A set or a map from fewer arguments has only one possible order, and needs no substitute. */
    private static final int MIN_VARARGS = 2;

    /** The longest overload of {@code Map.of} takes ten keys and ten values. */
    private static final int MAX_VARARGS = 20;

    /** For each call with a fixed replacement, a function that emits it. Filled when this class is initialized. */
    private static final Map<Call, Consumer<CodeBuilder>> REPLACEMENTS = new HashMap<>();

    private record Call(ClassDesc owner, String name, List<ClassDesc> parameters) {}

    static {
        for (Class<?> substitutes : SUBSTITUTE_CLASSES) {
            for (Method method : substitutes.getDeclaredMethods()) {
                if (method.isAnnotationPresent(Replaces.class)) {
                    addSubstitute(method);
                }
            }
        }
        addConstructorArgument(Random.class, RandomSubstitutes.class, "seed");
        addConstructorArgument(SplittableRandom.class, RandomSubstitutes.class, "seed");
        addConstructorArgument(Date.class, TimeSubstitutes.class, "currentTimeMillis");
    }

    private Redirects() {}

    /** Returns a function that emits the replacement for a call, or empty if the call is not redirected. */
    static Optional<Consumer<CodeBuilder>> find(ClassDesc owner, String name, MethodTypeDesc type) {
        List<ClassDesc> parameters = type.parameterList();
        if (name.equals(ConstantDescs.INIT_NAME) && SUBCLASSES.containsKey(owner)) {
            return Optional.of(code -> code.invokespecial(instantiated(owner), name, type));
        }
        if (isNowWithoutClock(owner, name, parameters)) {
            return Optional.of(code -> emitNowWithClock(code, owner, type));
        }
        return Optional.ofNullable(REPLACEMENTS.get(new Call(owner, name, parameters)));
    }

    /** Returns the class that rewritten code instantiates or extends in place of this one; usually the same class. */
    static ClassDesc instantiated(ClassDesc type) {
        return SUBCLASSES.getOrDefault(type, type);
    }

    /** Whether a call is {@code now()} or {@code now(zone)} of a class in {@code java.time}. */
    private static boolean isNowWithoutClock(ClassDesc owner, String name, List<ClassDesc> parameters) {
        boolean isNow = name.equals("now") && owner.packageName().startsWith("java.time");
        return isNow && (parameters.isEmpty() || parameters.equals(ONLY_ZONE));
    }

    /** Emits a call of the overload {@code now(clock)}, which each such class has, with the node's clock. */
    private static void emitNowWithClock(CodeBuilder code, ClassDesc owner, MethodTypeDesc type) {
        String clockFactory = type.parameterCount() == 0 ? "systemDefaultZone" : "system";
        code.invokestatic(TIME_SUBSTITUTES, clockFactory, type.changeReturnType(CLOCK));
        code.invokestatic(owner, "now", MethodTypeDesc.of(type.returnType(), CLOCK));
    }

    // ---- Filling the table ----

    /** Redirects all calls that a method with {@link Replaces} stands for. */
    private static void addSubstitute(Method substitute) {
        Class<?> holder = substitute.getDeclaringClass();
        String name = substitute.getName();
        MethodTypeDesc type = Bytecode.typeOf(substitute);
        List<ClassDesc> parameters = type.parameterList();
        Consumer<CodeBuilder> call = code -> code.invokestatic(describe(holder), name, type, holder.isInterface());

        for (Class<?> replaced : substitute.getAnnotation(Replaces.class).value()) {
            ClassDesc owner = describe(replaced);
            REPLACEMENTS.put(new Call(owner, name, parameters), call);

            // force(FileChannel channel, boolean metadata) also stands for the instance call channel.force(metadata).
            boolean mayTakeReceiver = !parameters.isEmpty() && parameters.getFirst().equals(owner);
            if (mayTakeReceiver) {
                REPLACEMENTS.put(new Call(owner, name, parameters.subList(1, parameters.size())), call);
            }
            if (substitute.isVarArgs()) {
                addFixedArityOverloads(owner, name, call);
            }
        }
    }

    /** Redirects overloads such as {@code Set.of(a, b, c)} to a substitute that takes {@code Object...}. */
    private static void addFixedArityOverloads(ClassDesc owner, String name, Consumer<CodeBuilder> call) {
        for (int count = MIN_VARARGS; count <= MAX_VARARGS; count++) {
            List<ClassDesc> parameters = Collections.nCopies(count, ConstantDescs.CD_Object);
            REPLACEMENTS.put(new Call(owner, name, parameters), packIntoArray(count).andThen(call));
        }
    }

    /** Returns a function that emits the instructions which move this many values from the stack into a new array. */
    private static Consumer<CodeBuilder> packIntoArray(int count) {
        return code -> {
            code.loadConstant(count).anewarray(ConstantDescs.CD_Object);
            for (int index = count - 1; index >= 0; index--) {
                // The top of the stack is: value, array. Each comment shows it after the instruction.
                code.dup_x1(); // array, value, array
                code.swap(); // array, array, value
                code.loadConstant(index); // array, array, value, index
                code.swap(); // array, array, index, value
                code.aastore(); // array
            }
        };
    }

    /**
     * Gives a constructor without arguments a {@code long} from a static method. For example, this turns
     * {@code new Random()} into {@code new Random(seed())}, and likewise {@code super()} in a subclass.
     */
    private static void addConstructorArgument(Class<?> type, Class<?> holder, String supplier) {
        ClassDesc owner = describe(type);
        Consumer<CodeBuilder> replacement =
                code -> {
                    code.invokestatic(describe(holder), supplier, MethodTypeDesc.of(ConstantDescs.CD_long));
                    code.invokespecial(owner, ConstantDescs.INIT_NAME, MethodTypeDesc.ofDescriptor("(J)V"));
                };
        REPLACEMENTS.put(new Call(owner, ConstantDescs.INIT_NAME, List.of()), replacement);
    }
}
