package bench.node.threads.rewrite;

import module java.base;
import bench.node.jvm.rewrite.bytecode.Bytecode;
import bench.node.threads.substitute.Hooks;

/** The methods of {@link Hooks} that rewritten code can call, each with its name, result type and parameter types. */
enum Hook {
    ENTER_MONITOR("enter", void.class, Object.class),
    LEAVE_MONITOR("leave", void.class, Object.class),
    MAY_STALL("mayStall", void.class, int.class),
    BEGIN_INITIALIZER("beginInitializer", void.class, boolean.class),
    END_INITIALIZER("endInitializer", void.class, boolean.class),
    REQUIRE_INITIALIZED("requireInitialized", void.class, boolean.class, Class.class),
    REQUIRE_IF("requireIf", void.class, boolean.class, Class.class),
    REQUIRE_DECLARER("requireDeclarer", void.class, Field.class),
    UNSUPPORTED("unsupported", void.class, String.class),
    CHECK_REFLECTIVE_TARGET("checkReflectiveTarget", void.class, Executable.class),
    CHECK_METHOD_INVOKE("checkMethodInvoke", void.class, Method.class, Object.class),
    CHECK_METHOD_HANDLE("checkMethodHandle", void.class, MethodHandle.class),
    POLLED_PRIMITIVE("polled", void.class, int.class),
    POLLED_OBJECT("polled", void.class, Object.class),
    CREATED_CACHE("createdCache", void.class, Object.class),
    PER_NODE("perNode", Object.class, Object.class),
    INPUT_RETURNED("inputReturned", void.class, Object.class),
    HAND_OVER("handOver", void.class, Object.class),
    SCHEDULE("schedule", void.class, Object.class),
    TAKE_OVER("takeOver", void.class, Object.class),
    SEND_TO_CHANNEL("sendToChannel", void.class, Object.class),
    CONTINUE_COROUTINE("continueCoroutine", void.class, Object.class),
    SET_OWNER("setOwner", void.class, Object.class, Thread.class),
    CONSTRUCTED("constructed", void.class, Object.class),
    THROWN_BY_PERIODIC_TASK("thrownByPeriodicTask", void.class, Throwable.class),
    KEPT_IN_FUTURE("keptInFuture", void.class, Throwable.class),
    CAUGHT("caught", void.class, Throwable.class);

    private static final ClassDesc HOOKS = Bytecode.describe(Hooks.class);

    private final String methodName;
    private final MethodTypeDesc type;

    Hook(String methodName, Class<?> result, Class<?>... parameters) {
        this.methodName = methodName;
        this.type = MethodType.methodType(result, parameters).describeConstable().orElseThrow();
    }

    /** Emits a call of this hook. Its arguments must already be on the operand stack. */
    void emitCall(CodeBuilder code) {
        code.invokestatic(HOOKS, methodName, type);
    }
}
