package bench.node.jvm.rewrite.bytecode;

import module java.base;
import bench.node.jvm.rewrite.CollectionSubstitutes;
import bench.node.jvm.rewrite.LoggingSubstitutes;
import bench.node.jvm.rewrite.PropertySubstitutes;
import bench.node.jvm.rewrite.RandomSubstitutes;
import bench.node.jvm.rewrite.Replaces;
import bench.node.jvm.rewrite.SyncSubstitutes;
import bench.node.jvm.rewrite.TimeSubstitutes;

/**
 * Maps each call of the JDK that has a fixed replacement to the instructions of that replacement. Most entries come
 * from the methods that are marked with {@link Replaces}. The table does not change once it is built.
 */
final class SubstituteTable {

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

    /** For each redirected call, a function that emits the instructions that replace it. */
    private final Map<Call, Consumer<CodeBuilder>> replacements = new HashMap<>();

    private record Call(ClassDesc owner, String name, List<ClassDesc> parameters) {}

    private SubstituteTable() {}

    static SubstituteTable build() {
        SubstituteTable table = new SubstituteTable();
        for (Class<?> substitutes : SUBSTITUTE_CLASSES) {
            for (Method method : substitutes.getDeclaredMethods()) {
                if (method.isAnnotationPresent(Replaces.class)) {
                    table.addSubstitute(method);
                }
            }
        }
        table.addConstructorArgument(Random.class, RandomSubstitutes.class, "seed");
        table.addConstructorArgument(SplittableRandom.class, RandomSubstitutes.class, "seed");
        table.addConstructorArgument(Date.class, TimeSubstitutes.class, "currentTimeMillis");
        return table;
    }

    /** Returns a function that emits the replacement for a call, or empty if the table has none. */
    Optional<Consumer<CodeBuilder>> find(ClassDesc owner, String name, List<ClassDesc> parameters) {
        return Optional.ofNullable(replacements.get(new Call(owner, name, parameters)));
    }

    /** Redirects all calls that a method with {@link Replaces} stands for. */
    private void addSubstitute(Method substitute) {
        Class<?> holder = substitute.getDeclaringClass();
        String name = substitute.getName();
        List<ClassDesc> parameters = Stream.of(substitute.getParameterTypes()).map(Redirects::describe).toList();
        MethodTypeDesc type = MethodTypeDesc.of(Redirects.describe(substitute.getReturnType()), parameters);
        Consumer<CodeBuilder> call =
                code -> code.invokestatic(Redirects.describe(holder), name, type, holder.isInterface());

        for (Class<?> replaced : substitute.getAnnotation(Replaces.class).value()) {
            ClassDesc owner = Redirects.describe(replaced);
            replacements.put(new Call(owner, name, parameters), call);

            // force(FileChannel channel, boolean metadata) also stands for the instance call channel.force(metadata).
            boolean mayTakeReceiver = !parameters.isEmpty() && parameters.getFirst().equals(owner);
            if (mayTakeReceiver) {
                replacements.put(new Call(owner, name, parameters.subList(1, parameters.size())), call);
            }
            if (substitute.isVarArgs()) {
                addFixedArityOverloads(owner, name, call);
            }
        }
    }

    /** Redirects overloads such as {@code Set.of(a, b, c)} to a substitute that takes {@code Object...}. */
    private void addFixedArityOverloads(ClassDesc owner, String name, Consumer<CodeBuilder> call) {
        for (int count = MIN_VARARGS; count <= MAX_VARARGS; count++) {
            List<ClassDesc> parameters = Collections.nCopies(count, ConstantDescs.CD_Object);
            replacements.put(new Call(owner, name, parameters), packIntoArray(count).andThen(call));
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
    private void addConstructorArgument(Class<?> type, Class<?> holder, String supplier) {
        ClassDesc owner = Redirects.describe(type);
        Consumer<CodeBuilder> replacement =
                code -> {
                    code.invokestatic(Redirects.describe(holder), supplier, MethodTypeDesc.of(ConstantDescs.CD_long));
                    code.invokespecial(owner, ConstantDescs.INIT_NAME, MethodTypeDesc.ofDescriptor("(J)V"));
                };
        replacements.put(new Call(owner, ConstantDescs.INIT_NAME, List.of()), replacement);
    }
}
