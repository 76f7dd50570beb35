package bench.node.threads.rewrite;

import module java.base;
import bench.node.jvm.rewrite.bytecode.Bytecode;
import bench.node.jvm.rewrite.bytecode.Operands;
import bench.node.threads.substitute.ParallelStreams;

/**
 * Inserts a call of {@link ParallelStreams#evaluates} before each terminal operation of a stream, such as
 * {@code forEach}. That call makes a parallel stream sequential, so that it does not use the JDK's real threads. It
 * comes this late so that {@code isParallel()} still gives the usual answer until then.
 */
final class ParallelStreamGuard {
    private static final Set<ClassDesc> STREAM_TYPES =
            Stream.of(BaseStream.class, Stream.class, IntStream.class, LongStream.class, DoubleStream.class)
                    .map(Bytecode::describe)
                    .collect(Collectors.toSet());

    /** These methods look like terminal operations, because they return no stream, but they evaluate nothing. */
    private static final Set<String> NOT_TERMINAL = Set.of("isParallel", "close", "builder");

    private static final ClassDesc PARALLEL_STREAMS = Bytecode.describe(ParallelStreams.class);
    private static final MethodTypeDesc TAKES_STREAM =
            MethodTypeDesc.of(ConstantDescs.CD_void, Bytecode.describe(BaseStream.class));

    private ParallelStreamGuard() {}

    /** Returns the instructions to insert before a call, or empty if the call evaluates no stream. */
    static Optional<Consumer<CodeBuilder>> before(ClassDesc owner, String name, MethodTypeDesc type) {
        if (!STREAM_TYPES.contains(owner) || NOT_TERMINAL.contains(name)) {
            return Optional.empty();
        }
        if (name.equals("concat")) {
            // Although concat returns a stream, it evaluates its arguments, each in parallel if that one is parallel.
            return Optional.of(code -> reportStreams(code, type.parameterList()));
        }
        boolean isIntermediate = STREAM_TYPES.contains(type.returnType());
        if (isIntermediate) {
            return Optional.empty();
        }
        List<ClassDesc> receiverAndArguments = type.insertParameterTypes(0, owner).parameterList();
        return Optional.of(code -> reportStreams(code, receiverAndArguments));
    }

    /** Emits a call of {@code evaluates} for each stream among the operands, and leaves the operand stack as it was. */
    private static void reportStreams(CodeBuilder code, List<ClassDesc> operandTypes) {
        Operands operands = Operands.popIntoLocals(code, operandTypes);
        for (int i = 0; i < operandTypes.size(); i++) {
            if (STREAM_TYPES.contains(operandTypes.get(i))) {
                operands.load(i);
                code.invokestatic(PARALLEL_STREAMS, "evaluates", TAKES_STREAM);
            }
        }
        operands.loadAll();
    }
}
