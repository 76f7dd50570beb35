package bench.node.jvm.rewrite.bytecode;

import module java.base;
import bench.node.jvm.rewrite.LoggingSubstitutes;
import bench.node.jvm.rewrite.RandomSubstitutes;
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

    private static final SubstituteTable SUBSTITUTES = SubstituteTable.build();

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
        return SUBSTITUTES.find(owner, name, parameters);
    }

    /** Returns the class that rewritten code instantiates or extends in place of this one; usually the same class. */
    static ClassDesc instantiated(ClassDesc type) {
        return SUBCLASSES.getOrDefault(type, type);
    }

    static ClassDesc describe(Class<?> type) {
        return type.describeConstable().orElseThrow();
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
}
