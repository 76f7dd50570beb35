package bench.node.threads.rewrite;

import module java.base;
import bench.node.threads.classpath.RedirectTable;
import java.lang.classfile.attribute.StackMapFrameInfo.ObjectVerificationTypeInfo;
import java.lang.classfile.attribute.StackMapFrameInfo.VerificationTypeInfo;

/**
 * Emits the {@linkplain Hook hooks} that run when one method is entered or left, for {@link HookInserter}.
 *
 * <p>For example, the body of a synchronized method is put between a hook that takes the simulated monitor and one that
 * releases it, as if by {@code try} and {@code finally}.
 */
final class EntryAndExitHooks {
    /** The local variable that holds the receiver of an instance method. */
    private static final int THIS_SLOT = 0;

    /** The local variable that holds the first argument of an instance method. */
    private static final int FIRST_ARGUMENT_SLOT = 1;

    private final CodeAttribute original;
    private final ClassOrigin origin;
    private final StallSiteInserter stallSites;
    private final MethodModel method;
    private final ClassDesc thisClass;

    /** The method's name as in {@code redirects.txt}, such as {@code java.util.TaskQueue#add}. */
    private final String methodName;

    private final boolean isStaticInitializer;
    private final boolean isConstructor;

    /** Where the method's original code begins, after the hooks on entry. */
    private Label bodyStart;

    EntryAndExitHooks(CodeAttribute original, ClassOrigin origin, StallSiteInserter stallSites) {
        this.original = original;
        this.origin = origin;
        this.stallSites = stallSites;
        this.method = original.parent().orElseThrow();
        this.thisClass = method.parent().orElseThrow().thisClass().asSymbol();
        this.methodName = Descriptors.memberName(thisClass, method.methodName().stringValue());
        this.isStaticInitializer = method.methodName().equalsString(ConstantDescs.CLASS_INIT_NAME);
        this.isConstructor = method.methodName().equalsString(ConstantDescs.INIT_NAME);
    }

    /** Emits the hooks that go before the method's first instruction. */
    void emitEntry(CodeBuilder code) {
        if (isStaticInitializer) {
            Hook.BEGIN_INITIALIZER.emitCall(loadIsShared(code));
        } else if (isSynchronized()) {
            // A thread may wait here, so its stack trace needs the method's first line number.
            original.elementStream().filter(LineNumber.class::isInstance).findFirst().ifPresent(code::with);
            stallSites.insert(code);
            Hook.ENTER_MONITOR.emitCall(loadMonitor(code));
        } else if (origin == ClassOrigin.JDK) {
            reportArguments(code);
        } else if (RedirectTable.SENDS_TO_CHANNEL.includes(methodName)) {
            Hook.SEND_TO_CHANNEL.emitCall(code.aload(FIRST_ARGUMENT_SLOT));
        } else if (RedirectTable.CONTINUES_COROUTINE.includes(methodName)
                && method.methodTypeSymbol().returnType().isPrimitive()) {
            Hook.CONTINUE_COROUTINE.emitCall(code.aload(FIRST_ARGUMENT_SLOT));
        }
        bodyStart = code.newBoundLabel();
    }

    /** Makes the JDK's queues, futures and locks report the tasks, exceptions and owners that they are given. */
    private void reportArguments(CodeBuilder code) {
        if (RedirectTable.SCHEDULES.includes(methodName)) {
            Hook.SCHEDULE.emitCall(code.aload(FIRST_ARGUMENT_SLOT));
        } else if (RedirectTable.HANDS_OVER.includes(methodName)) {
            Hook.HAND_OVER.emitCall(code.aload(FIRST_ARGUMENT_SLOT));
        } else if (RedirectTable.TAKES_OVER.includes(methodName)
                && method.methodTypeSymbol().returnType().isPrimitive()) {
            Hook.TAKE_OVER.emitCall(code.aload(THIS_SLOT)); // the method returns no task, so its receiver is the task
        } else if (RedirectTable.KEEPS_EXCEPTION.includes(methodName)) {
            Hook.KEPT_IN_FUTURE.emitCall(code.aload(code.parameterSlot(0))); // the method may be static
        } else if (RedirectTable.SETS_OWNER.includes(methodName)) {
            Hook.SET_OWNER.emitCall(code.aload(THIS_SLOT).aload(FIRST_ARGUMENT_SLOT));
        }
    }

    /** Emits a return, after hooks that report a task taken from a queue, a new object, or the method's exit. */
    void emitReturn(CodeBuilder code, ReturnInstruction instruction) {
        boolean returnsObject = instruction.typeKind() == TypeKind.REFERENCE;
        if (returnsObject && RedirectTable.TAKES_OVER.includes(methodName)) {
            Hook.TAKE_OVER.emitCall(code.dup());
        } else if (returnsObject && RedirectTable.CONTINUES_COROUTINE.includes(methodName)) {
            Hook.CONTINUE_COROUTINE.emitCall(code.dup());
        } else if (isConstructor && origin == ClassOrigin.PROBED_PROGRAM) {
            Hook.CONSTRUCTED.emitCall(code.aload(THIS_SLOT));
        }
        insertExitHook(code);
        code.with(instruction);
    }

    /** Emits what follows the method's last instruction: an exception handler if needed, and the stack map frames. */
    void emitEnd(CodeBuilder code) {
        List<StackMapFrameInfo> newFrames = new ArrayList<>();
        if (isStaticInitializer || isSynchronized()) {
            newFrames.add(appendFinallyBlock(code));
        }
        CodeTransforms.emitFrames(code, original, newFrames);
    }

    /** Appends a handler that calls the exit hook if the method throws. Returns the handler's stack map frame. */
    private StackMapFrameInfo appendFinallyBlock(CodeBuilder code) {
        Label handler = code.newBoundLabel();
        insertExitHook(code);
        code.athrow();
        code.exceptionCatchAll(bodyStart, handler, handler); // covers everything from the body up to the handler

        List<VerificationTypeInfo> locals = isStatic() ? List.of() : List.of(ObjectVerificationTypeInfo.of(thisClass));
        List<VerificationTypeInfo> stack = List.of(ObjectVerificationTypeInfo.of(ConstantDescs.CD_Throwable));
        return StackMapFrameInfo.of(handler, locals, stack);
    }

    /** Reports the end of a static initializer, or releases the monitor of a synchronized method. */
    private void insertExitHook(CodeBuilder code) {
        if (isStaticInitializer) {
            Hook.END_INITIALIZER.emitCall(loadIsShared(code));
        } else if (isSynchronized()) {
            Hook.LEAVE_MONITOR.emitCall(loadMonitor(code));
        }
    }

    /** Pushes a boolean: whether all nodes share this class, as they do the copies of the JDK. */
    private CodeBuilder loadIsShared(CodeBuilder code) {
        return code.loadConstant(origin == ClassOrigin.JDK ? 1 : 0);
    }

    /** Pushes the object whose monitor a synchronized method takes. */
    private CodeBuilder loadMonitor(CodeBuilder code) {
        return isStatic() ? code.ldc(thisClass) : code.aload(THIS_SLOT);
    }

    private boolean isSynchronized() {
        return method.flags().has(AccessFlag.SYNCHRONIZED);
    }

    private boolean isStatic() {
        return method.flags().has(AccessFlag.STATIC);
    }
}
