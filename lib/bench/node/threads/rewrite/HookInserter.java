package bench.node.threads.rewrite;

import module java.base;
import bench.node.threads.RedirectTable;
import bench.node.threads.SplitMix;
import bench.node.threads.substitute.StallingCallbacks;
import bench.rules.Rule;
import java.lang.classfile.attribute.StackMapFrameInfo.ObjectVerificationTypeInfo;
import java.lang.classfile.attribute.StackMapFrameInfo.VerificationTypeInfo;

/**
 * Inserts {@linkplain Hook hooks} into the code of one method. A hook is a call that tells the simulator what the
 * method is doing, for example that it takes a monitor, catches an exception, or passes a
 * {@linkplain StallSites stall site}.
 *
 * <p>Each hook leaves the operand stack as it was, so the method's stack map frames stay valid.
 */
final class HookInserter implements CodeTransform {
    /** The local variable that holds the receiver of an instance method. */
    private static final int THIS_SLOT = 0;

    /** The local variable that holds the first argument of an instance method. */
    private static final int FIRST_ARGUMENT_SLOT = 1;

    /** The functional interfaces that {@link StallingCallbacks} can wrap. */
    private static final Set<ClassDesc> CALLBACK_TYPES =
            Stream.of(Consumer.class, BiConsumer.class, Function.class, Predicate.class)
                    .map(Descriptors::describe)
                    .collect(Collectors.toSet());

    private final CodeAttribute original;
    private final ThreadRedirector redirector;
    private final ClassOrigin origin;
    private final MethodModel method;
    private final ClassDesc thisClass;

    /** The method's name as in {@code redirects.txt}, such as {@code java.util.TaskQueue#add}. */
    private final String methodName;

    private final boolean isStaticInitializer;
    private final boolean isConstructor;
    private final boolean hasStallSites;

    /** Where the method's catch blocks begin. Finally blocks are not among them. */
    private final Set<Label> catchBlocks;

    /** Where the method's original code begins, after the hooks on entry. */
    private Label bodyStart;

    /** Whether the next instruction is the first one of a catch block. */
    private boolean isAtStartOfCatch;

    /**
     * The number of the last stall site. Sites count up from a hash of the method's name and type, so a site has the
     * same number in every JVM and in a replay. Released seeds depend on these numbers.
     */
    private int lastSite;

    HookInserter(CodeAttribute original, ThreadRedirector redirector) {
        this.original = original;
        this.redirector = redirector;
        this.origin = redirector.origin();
        this.method = original.parent().orElseThrow();
        this.thisClass = method.parent().orElseThrow().thisClass().asSymbol();
        this.methodName = Descriptors.memberName(thisClass, method.methodName().stringValue());
        this.isStaticInitializer = method.methodName().equalsString(ConstantDescs.CLASS_INIT_NAME);
        this.isConstructor = method.methodName().equalsString(ConstantDescs.INIT_NAME);
        this.hasStallSites = redirector.sites().areAllowedIn(method);
        this.catchBlocks =
                original.exceptionHandlers().stream()
                        .filter(handler -> handler.catchType().isPresent())
                        .map(ExceptionCatch::handler)
                        .collect(Collectors.toSet());
        this.lastSite = (int) SplitMix.mix((methodName + method.methodType()).hashCode());
    }

    // ---- Entering and leaving the method ----

    @Override
    public void atStart(CodeBuilder code) {
        if (isStaticInitializer) {
            Hook.BEGIN_INITIALIZER.call(loadIsShared(code));
        } else if (isSynchronized()) {
            // A thread may wait here, so its stack trace needs the method's first line number.
            original.elementStream().filter(LineNumber.class::isInstance).findFirst().ifPresent(code::with);
            insertStallSite(code);
            Hook.ENTER_MONITOR.call(loadMonitor(code));
        } else if (origin == ClassOrigin.JDK) {
            reportArguments(code);
        }
        bodyStart = code.newBoundLabel();
    }

    /** Makes the JDK's queues, futures and locks report the tasks, exceptions and owners that they are given. */
    private void reportArguments(CodeBuilder code) {
        if (RedirectTable.SCHEDULES.has(methodName)) {
            Hook.SCHEDULE.call(code.aload(FIRST_ARGUMENT_SLOT));
        } else if (RedirectTable.HANDS_OVER.has(methodName)) {
            Hook.HAND_OVER.call(code.aload(FIRST_ARGUMENT_SLOT));
        } else if (RedirectTable.TAKES_OVER.has(methodName) && method.methodTypeSymbol().returnType().isPrimitive()) {
            Hook.TAKE_OVER.call(code.aload(THIS_SLOT)); // the method returns no task, so its receiver is the task
        } else if (RedirectTable.KEEPS_EXCEPTION.has(methodName)) {
            Hook.KEEP_EXCEPTION.call(code.aload(code.parameterSlot(0))); // the method may be static
        } else if (RedirectTable.SETS_OWNER.has(methodName)) {
            Hook.SET_OWNER.call(code.aload(THIS_SLOT).aload(FIRST_ARGUMENT_SLOT));
        }
    }

    /** Emits a return, after hooks that report a task taken from a queue, a new object, or the method's exit. */
    private void rewriteReturn(CodeBuilder code, ReturnInstruction instruction) {
        if (instruction.typeKind() == TypeKind.REFERENCE && RedirectTable.TAKES_OVER.has(methodName)) {
            Hook.TAKE_OVER.call(code.dup());
        } else if (isConstructor && origin == ClassOrigin.PROBED_PROGRAM) {
            Hook.CONSTRUCTED.call(code.aload(THIS_SLOT));
        }
        insertExitHook(code);
        code.with(instruction);
    }

    @Override
    public void atEnd(CodeBuilder code) {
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
            Hook.END_INITIALIZER.call(loadIsShared(code));
        } else if (isSynchronized()) {
            Hook.LEAVE_MONITOR.call(loadMonitor(code));
        }
    }

    // ---- The instructions of the body ----

    @Override
    public void accept(CodeBuilder code, CodeElement element) {
        if (hasStallSites && redirector.sites().isNeededBefore(element)) {
            insertStallSite(code);
        }

        switch (element) {
            case MonitorInstruction monitor -> {
                Hook replacement = monitor.opcode() == Opcode.MONITORENTER ? Hook.ENTER_MONITOR : Hook.LEAVE_MONITOR;
                replacement.call(code);
            }
            case ReturnInstruction instruction -> rewriteReturn(code, instruction);
            case FieldInstruction read when read.opcode() == Opcode.GETSTATIC -> rewriteStaticRead(code, read);
            case InvokeInstruction call -> rewriteCall(code, call);
            case InvokeDynamicInstruction call when !redirector.checksReferencesWhenCalled() -> {
                refuseUnsupportedReferences(code, call);
                code.with(call);
            }
            case ConstantInstruction constant when origin.isProgram() && isUnsupportedFileName(constant) -> {
                code.with(constant);
                Hook.UNSUPPORTED.call(code.dup());
            }
            case StoreInstruction store when isAtStartOfCatch && origin.isProgram() -> {
                code.with(store); // a catch block begins by storing its exception
                Hook.CAUGHT.call(code.aload(store.slot()));
            }
            default -> code.with(element);
        }

        if (element instanceof LabelTarget target && catchBlocks.contains(target.label())) {
            isAtStartOfCatch = true;
        } else if (element instanceof Instruction) {
            isAtStartOfCatch = false;
        }
    }

    /** Replaces the read of a field such as {@code System.out} by a call of its substitute, if it has one. */
    private void rewriteStaticRead(CodeBuilder code, FieldInstruction read) {
        ClassDesc owner = read.owner().asSymbol();
        String name = read.name().stringValue();
        String field = Descriptors.memberName(owner, name);
        MethodTypeDesc getterType = MethodTypeDesc.of(read.typeSymbol());

        if (RedirectTable.SUBSTITUTED.has(field)) {
            Optional<Consumer<CodeBuilder>> substitute = SubstituteFinder.find(name, getterType);
            if (substitute.isPresent()) {
                substitute.get().accept(code);
                return;
            }
        }
        refuseIfUnsupported(code, owner, name, getterType);
        code.with(read);
        replaceIfPerNode(code, field, read.typeSymbol());
    }

    private void rewriteCall(CodeBuilder code, InvokeInstruction call) {
        String callee = Descriptors.calleeName(call);
        ClassDesc resultType = call.typeSymbol().returnType();

        if (hasStallSites && RedirectTable.STALLS_IN_CALLBACK.has(callee)) {
            wrapCallback(code, call.typeSymbol().parameterList());
        }
        refuseIfUnsupported(code, call.owner().asSymbol(), call.name().stringValue(), call.typeSymbol());
        reportReflectiveCall(code, callee);

        code.with(call);

        replaceIfPerNode(code, callee, resultType);
        reportResult(code, callee, resultType);
    }

    /** Reports the target of a reflective call. In the comments, the top of the operand stack is on the right. */
    private static void reportReflectiveCall(CodeBuilder code, String callee) {
        if (callee.equals("java.lang.reflect.Method#invoke")) {
            // method, receiver, arguments -> method, receiver, arguments, method, receiver
            Hook.REFLECTS_METHOD.call(code.dup_x2().pop().dup2_x1());
        } else if (callee.equals("java.lang.reflect.Constructor#newInstance")) {
            // constructor, arguments -> constructor, arguments, constructor
            Hook.REFLECTS_CONSTRUCTOR.call(code.dup2().pop());
        }
    }

    /** Reports the result of a call that looks up a method handle, or that polls. */
    private void reportResult(CodeBuilder code, String callee, ClassDesc resultType) {
        boolean isLookup = callee.startsWith("java.lang.invoke.MethodHandles$Lookup#");
        if (isLookup && resultType.equals(ConstantDescs.CD_MethodHandle)) {
            Hook.REFLECTS_HANDLE.call(code.dup());
        } else if (origin.isProgram() && isPoll(callee)) {
            Hook polled = resultType.isPrimitive() ? Hook.POLLED_PRIMITIVE : Hook.POLLED_OBJECT;
            polled.call(code.dup());
        }
    }

    /** Whether a program may call this method in a loop until it succeeds, as with {@code queue.poll()}. */
    private boolean isPoll(String callee) {
        if (RedirectTable.POLLS.has(callee)) {
            return true;
        }
        return redirector.rewriter().follows(Rule.YIELD_IN_RETRY_LOOPS) && RedirectTable.RETRIES.has(callee);
    }

    /** Whether a constant is a name such as {@code /dev/stdout}, which would open one of the bench's own streams. */
    private static boolean isUnsupportedFileName(ConstantInstruction constant) {
        return constant.constantValue() instanceof String text && RedirectTable.UNSUPPORTED_FILES.has(text);
    }

    /** Emits code that ends the simulation if this instruction creates a reference to an unsupported method. */
    private void refuseUnsupportedReferences(CodeBuilder code, InvokeDynamicInstruction call) {
        for (ConstantDesc argument : call.bootstrapArgs()) {
            if (argument instanceof DirectMethodHandleDesc target && !isHandleOfField(target)) {
                MethodTypeDesc type = MethodTypeDesc.ofDescriptor(target.lookupDescriptor());
                refuseIfUnsupported(code, target.owner(), target.methodName(), type);
            }
        }
    }

    /** Whether a handle accesses a field. Unlike a method, a field has a descriptor without parentheses. */
    private static boolean isHandleOfField(DirectMethodHandleDesc handle) {
        return !handle.lookupDescriptor().startsWith("(");
    }

    /** Emits code that ends the simulation, if this member cannot be simulated in-process. */
    private void refuseIfUnsupported(CodeBuilder code, ClassDesc owner, String member, MethodTypeDesc type) {
        redirector.refusal(owner, member, type).ifPresent(refusal -> refusal.accept(code));
    }

    /** If a member gives a shared object such as the common pool, replaces that object by the node's own instance. */
    private static void replaceIfPerNode(CodeBuilder code, String member, ClassDesc type) {
        if (RedirectTable.PER_NODE.has(member)) {
            Hook.PER_NODE.call(code);
            code.checkcast(type);
        }
    }

    /** Wraps the function on top of the operand stack, so that each call of the function passes a stall site. */
    private void wrapCallback(CodeBuilder code, List<ClassDesc> parameters) {
        if (parameters.size() != 1 || !CALLBACK_TYPES.contains(parameters.getFirst())) {
            return;
        }
        ClassDesc callback = parameters.getFirst();
        String factory = "of" + callback.displayName(); // such as ofConsumer
        MethodTypeDesc factoryType = MethodTypeDesc.of(callback, callback, ConstantDescs.CD_int);
        code.loadConstant(nextSite());
        code.invokestatic(Descriptors.describe(StallingCallbacks.class), factory, factoryType);
    }

    private void insertStallSite(CodeBuilder code) {
        if (hasStallSites) {
            Hook.MAY_STALL.call(code.loadConstant(nextSite()));
        }
    }

    private int nextSite() {
        lastSite++;
        return lastSite;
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
