package bench.node.threads.rewrite;

import module java.base;
import bench.node.threads.JdkCopyNames;
import bench.node.threads.RedirectTable;
import bench.node.threads.SplitMix;
import bench.node.threads.substitute.Hooks;
import bench.node.threads.substitute.StallingCallbacks;
import bench.rules.Rule;
import java.lang.classfile.Attributes;

/** Makes one method call the {@link Hooks}. A hook leaves the operand stack as it was, so the stack maps stay valid. */
final class HookInserter implements CodeTransform {
    private static final ClassDesc HOOKS = Descriptors.describe(Hooks.class);
    private static final String OF_OBJECT = "(Ljava/lang/Object;)V";
    private static final String OF_EXECUTABLE = "(Ljava/lang/reflect/Executable;)V";

    private static final Set<ClassDesc> CALLBACK_TYPES =
            Stream.of(Consumer.class, BiConsumer.class, Function.class, Predicate.class)
                    .map(Descriptors::describe)
                    .collect(Collectors.toSet());

    private final CodeAttribute original;
    private final ThreadRewriter.Part part;
    private final ThreadRedirector redirector;
    private final MethodModel method;
    private final ClassDesc self;

    /** As in {@code redirects.txt}. */
    private final String name;

    private final boolean isInitializer;
    private final boolean isConstructor;
    private final boolean hasStalls;
    private final Set<Label> catchBlocks;
    private Label body;
    private boolean beginsCatchBlock;

    /** The number of the last place for a stall. It is the same in each JVM, and with probes. */
    private int site;

    HookInserter(CodeAttribute original, ThreadRedirector redirector) {
        this.original = original;
        this.part = redirector.part();
        this.redirector = redirector;
        this.method = original.parent().orElseThrow();
        this.self = method.parent().orElseThrow().thisClass().asSymbol();
        this.name = JdkCopyNames.originalName(self) + "#" + method.methodName();
        this.isInitializer = method.methodName().equalsString(ConstantDescs.CLASS_INIT_NAME);
        this.isConstructor = method.methodName().equalsString(ConstantDescs.INIT_NAME);
        this.hasStalls = redirector.sites().areIn(method);
        this.catchBlocks =
                original.exceptionHandlers().stream()
                        .filter(handler -> handler.catchType().isPresent())
                        .map(ExceptionCatch::handler)
                        .collect(Collectors.toSet());
        this.site = (int) SplitMix.mix((name + method.methodType()).hashCode());
    }

    static CodeBuilder call(CodeBuilder code, String hook, String descriptor) {
        return code.invokestatic(HOOKS, hook, MethodTypeDesc.ofDescriptor(descriptor));
    }

    static void keepFrames(CodeBuilder code, CodeAttribute original, List<StackMapFrameInfo> further) {
        List<StackMapFrameInfo> frames = new ArrayList<>();
        original.findAttribute(Attributes.stackMapTable()).ifPresent(table -> frames.addAll(table.entries()));
        frames.addAll(further);
        if (!frames.isEmpty()) {
            code.with(StackMapTableAttribute.of(frames));
        }
    }

    @Override
    public void atStart(CodeBuilder code) {
        if (isInitializer) {
            call(code.loadConstant(part == ThreadRewriter.Part.JDK ? 1 : 0), "beginInitializer", "(Z)V");
        } else if (isSynchronized()) {
            original.elementStream().filter(LineNumber.class::isInstance).findFirst().ifPresent(code);
            mayStall(code);
            call(loadMonitor(code), "enter", OF_OBJECT);
        } else if (part == ThreadRewriter.Part.JDK) {
            observeArguments(code);
        }
        body = code.newBoundLabel();
    }

    private void observeArguments(CodeBuilder code) {
        if (RedirectTable.SCHEDULES.has(name)) {
            call(code.aload(1), "schedule", OF_OBJECT);
        } else if (RedirectTable.HANDS_OVER.has(name)) {
            call(code.aload(1), "handOver", OF_OBJECT);
        } else if (RedirectTable.TAKES_OVER.has(name) && method.methodTypeSymbol().returnType().isPrimitive()) {
            call(code.aload(0), "takeOver", OF_OBJECT);
        } else if (RedirectTable.KEEPS_EXCEPTION.has(name)) {
            call(code.aload(code.parameterSlot(0)), "keep", "(Ljava/lang/Throwable;)V");
        } else if (RedirectTable.SETS_OWNER.has(name)) {
            call(code.aload(0).aload(1), "setOwner", "(Ljava/lang/Object;Ljava/lang/Thread;)V");
        }
    }

    @Override
    public void accept(CodeBuilder code, CodeElement element) {
        if (hasStalls && redirector.sites().isBefore(element)) {
            mayStall(code);
        }
        switch (element) {
            case MonitorInstruction monitor ->
                    call(code, monitor.opcode() == Opcode.MONITORENTER ? "enter" : "leave", OF_OBJECT);
            case ReturnInstruction end -> beforeReturn(code, end).with(end);
            case FieldInstruction access -> access(code, access);
            case InvokeInstruction call -> invoke(code, call);
            case InvokeDynamicInstruction lambda when !redirector.checksReferencesWhenCalled() -> {
                for (ConstantDesc argument : lambda.bootstrapArgs()) {
                    if (argument instanceof DirectMethodHandleDesc it && it.lookupDescriptor().startsWith("(")) {
                        check(code, it.owner(), it.methodName(), MethodTypeDesc.ofDescriptor(it.lookupDescriptor()));
                    }
                }
                code.with(lambda);
            }
            case ConstantInstruction constant
                    when part.isOwn()
                            && constant.constantValue() instanceof String text
                            && RedirectTable.UNSUPPORTED_FILES.has(text) ->
                    call(code.with(constant).dup(), "unsupported", "(Ljava/lang/String;)V");
            case StoreInstruction store when beginsCatchBlock && part.isOwn() ->
                    call(code.with(store).aload(store.slot()), "caught", "(Ljava/lang/Throwable;)V");
            default -> code.with(element);
        }
        beginsCatchBlock =
                element instanceof LabelTarget target && catchBlocks.contains(target.label())
                        || beginsCatchBlock && !(element instanceof Instruction);
    }

    private CodeBuilder beforeReturn(CodeBuilder code, ReturnInstruction end) {
        if (end.typeKind() == TypeKind.REFERENCE && RedirectTable.TAKES_OVER.has(name)) {
            call(code.dup(), "takeOver", OF_OBJECT);
        } else if (isConstructor && part == ThreadRewriter.Part.PROBED_PROGRAM) {
            call(code.aload(0), "constructed", OF_OBJECT);
        }
        return leaveMethod(code);
    }

    private void access(CodeBuilder code, FieldInstruction access) {
        String owner = JdkCopyNames.originalName(access.owner().asSymbol());
        String field = access.name().stringValue();
        if (access.opcode() != Opcode.GETSTATIC) {
            code.with(access);
            return;
        }
        MethodTypeDesc getter = MethodTypeDesc.of(access.typeSymbol());
        Optional<Consumer<CodeBuilder>> substitute =
                RedirectTable.SUBSTITUTED.has(owner + "#" + field)
                        ? ThreadRedirector.substitute(field, getter)
                        : Optional.empty();
        if (substitute.isPresent()) {
            substitute.get().accept(code);
            return;
        }
        check(code, access.owner().asSymbol(), field, getter);
        perNode(code.with(access), owner + "#" + field, access.typeSymbol());
    }

    private void invoke(CodeBuilder code, InvokeInstruction call) {
        String callee = JdkCopyNames.originalName(call.owner().asSymbol()) + "#" + call.name();
        if (hasStalls && RedirectTable.STALLS_IN_CALLBACK.has(callee)) {
            wrapCallback(code, call.typeSymbol().parameterList());
        }
        check(code, call.owner().asSymbol(), call.name().stringValue(), call.typeSymbol());
        if (callee.equals("java.lang.reflect.Method#invoke")) { // the method and its receiver lie below an array
            call(code.dup_x2().pop().dup2_x1(), "reflects", "(Ljava/lang/reflect/Method;Ljava/lang/Object;)V");
        } else if (callee.equals("java.lang.reflect.Constructor#newInstance")) {
            call(code.dup2().pop(), "reflects", OF_EXECUTABLE);
        }
        ClassDesc result = call.typeSymbol().returnType();
        perNode(code.with(call), callee, result);
        if (callee.startsWith("java.lang.invoke.MethodHandles$Lookup#")
                && result.equals(ConstantDescs.CD_MethodHandle)) {
            call(code.dup(), "reflects", "(Ljava/lang/invoke/MethodHandle;)V");
        } else if (part.isOwn() && isPoll(callee)) {
            call(code.dup(), "polled", result.isPrimitive() ? "(I)V" : OF_OBJECT);
        }
    }

    private boolean isPoll(String callee) {
        return RedirectTable.POLLS.has(callee)
                || redirector.rewriter().follows(Rule.YIELD_IN_RETRY_LOOPS) && RedirectTable.RETRIES.has(callee);
    }

    private void check(CodeBuilder code, ClassDesc owner, String member, MethodTypeDesc type) {
        redirector.refusal(owner, member, type).ifPresent(refusal -> refusal.accept(code));
    }

    private static void perNode(CodeBuilder code, String member, ClassDesc type) {
        if (RedirectTable.PER_NODE.has(member)) {
            call(code, "perNode", "(Ljava/lang/Object;)Ljava/lang/Object;").checkcast(type);
        }
    }

    private void wrapCallback(CodeBuilder code, List<ClassDesc> parameters) {
        if (parameters.size() == 1 && CALLBACK_TYPES.contains(parameters.getFirst())) {
            ClassDesc type = parameters.getFirst();
            code.loadConstant(++site)
                    .invokestatic(
                            Descriptors.describe(StallingCallbacks.class),
                            "of" + type.displayName(),
                            MethodTypeDesc.of(type, type, ConstantDescs.CD_int));
        }
    }

    private void mayStall(CodeBuilder code) {
        if (hasStalls) {
            call(code.loadConstant(++site), "mayStall", "(I)V");
        }
    }

    /** Adds a last handler, so that a method also releases its monitor if it throws. */
    @Override
    public void atEnd(CodeBuilder code) {
        if (!isInitializer && !isSynchronized()) {
            keepFrames(code, original, List.of());
            return;
        }
        Label handler = code.newBoundLabel();
        leaveMethod(code).athrow().exceptionCatchAll(body, handler, handler);
        keepFrames(
                code,
                original,
                List.of(
                        StackMapFrameInfo.of(
                                handler,
                                isStatic() ? List.of() : List.of(StackMapFrameInfo.ObjectVerificationTypeInfo.of(self)),
                                List.of(StackMapFrameInfo.ObjectVerificationTypeInfo.of(ConstantDescs.CD_Throwable)))));
    }

    private CodeBuilder leaveMethod(CodeBuilder code) {
        if (isInitializer) {
            return call(code.loadConstant(part == ThreadRewriter.Part.JDK ? 1 : 0), "endInitializer", "(Z)V");
        }
        return isSynchronized() ? call(loadMonitor(code), "leave", OF_OBJECT) : code;
    }

    private CodeBuilder loadMonitor(CodeBuilder code) {
        return isStatic() ? code.ldc(self) : code.aload(0);
    }

    private boolean isSynchronized() {
        return method.flags().has(AccessFlag.SYNCHRONIZED);
    }

    private boolean isStatic() {
        return method.flags().has(AccessFlag.STATIC);
    }
}
