package bench.node.threads.rewrite;

import module java.base;
import bench.node.jvm.rewrite.bytecode.Bytecode;
import bench.node.jvm.rewrite.bytecode.Operands;
import bench.node.threads.classpath.RedirectTable;
import bench.node.threads.substitute.StreamMonitors;

/**
 * Inserts calls of {@link StreamMonitors} before the methods of output streams and {@code StringBuffer} that take their
 * receiver's monitor inside the JDK, where the simulator cannot see it.
 *
 * <p>For example, {@code out.println(value)} becomes:
 *
 * <pre>{@code
 * value = StreamMonitors.text(out, value); // runs the program's toString() before the JDK takes the real monitor
 * StreamMonitors.await(out);               // waits until no other thread holds the simulated monitor
 * out.println(value);
 * }</pre>
 */
final class StreamMonitorGuard {
    private static final ClassDesc STREAM_MONITORS = Bytecode.describe(StreamMonitors.class);
    private static final ClassDesc OBJECT = ConstantDescs.CD_Object;
    private static final MethodTypeDesc AWAIT_TYPE = MethodTypeDesc.of(ConstantDescs.CD_void, OBJECT);
    private static final MethodTypeDesc TEXT_TYPE = MethodTypeDesc.of(OBJECT, OBJECT, OBJECT);

    /** The index of the receiver among the operands of a call. */
    private static final int RECEIVER = 0;

    private StreamMonitorGuard() {}

    /** Returns the instructions to insert before a call, or empty if the call takes no such monitor. */
    static Optional<Consumer<CodeBuilder>> before(ClassDesc owner, String name, MethodTypeDesc type) {
        if (name.equals("printStackTrace")) {
            return beforePrintStackTrace(type.parameterList());
        }
        if (!RedirectTable.TAKES_MONITOR.includes(Descriptors.memberName(owner, name))) {
            return Optional.empty();
        }
        MethodTypeDesc withReceiver = type.insertParameterTypes(RECEIVER, OBJECT);
        return Optional.of(code -> convertArgumentsAndAwait(code, name, withReceiver));
    }

    /** A stack trace goes to stderr, or to the stream that is the last argument. */
    private static Optional<Consumer<CodeBuilder>> beforePrintStackTrace(List<ClassDesc> parameters) {
        if (parameters.isEmpty()) {
            return Optional.of(code -> code.invokestatic(STREAM_MONITORS, "awaitStderr", ConstantDescs.MTD_void));
        }
        if (parameters.getLast().isPrimitive()) {
            return Optional.empty();
        }
        return Optional.of(code -> code.dup().invokestatic(STREAM_MONITORS, "await", AWAIT_TYPE));
    }

    /** Emits the instructions that turn the arguments into text, and then wait for the receiver's monitor. */
    private static void convertArgumentsAndAwait(CodeBuilder code, String name, MethodTypeDesc withReceiver) {
        Operands operands = Operands.popIntoLocals(code, withReceiver.parameterList());
        int last = withReceiver.parameterCount() - 1;

        if (name.equals("printf") || name.equals("format")) {
            int format = last - 1; // the format string precedes the array of arguments
            operands.loadAll();
            code.invokestatic(STREAM_MONITORS, "formatted", withReceiver.changeReturnType(ConstantDescs.CD_String));
            operands.store(format);
        } else if (last != RECEIVER && withReceiver.parameterType(last).equals(OBJECT)) {
            operands.load(RECEIVER);
            operands.load(last);
            code.invokestatic(STREAM_MONITORS, "text", TEXT_TYPE);
            operands.store(last);
        }

        operands.load(RECEIVER);
        code.invokestatic(STREAM_MONITORS, "await", AWAIT_TYPE);
        operands.loadAll();
    }
}
