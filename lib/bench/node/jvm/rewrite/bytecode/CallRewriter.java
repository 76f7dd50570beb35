package bench.node.jvm.rewrite.bytecode;

import module java.base;
import bench.node.jvm.rewrite.KillHooks;
import bench.node.jvm.rewrite.LoggingSubstitutes;
import java.lang.constant.DirectMethodHandleDesc.Kind;

/**
 * Rewrites the instructions of one class that call the JDK, create its objects, read its stdout, or enter a monitor.
 *
 * <p>A call can have a <i>replacement</i>: a sequence of instructions with the same effect on the operand stack, given
 * as a function that emits them. Replacements come from the {@link Redirector}, {@link FileCalls} and
 * {@link UnreportedSyncGuard}.
 *
 * <p>A method reference such as {@code System::nanoTime} has no call instruction that could be replaced. It is pointed
 * to a <i>bridge</i> instead: a new static method of the class, whose body is the replacement.
 */
final class CallRewriter implements CodeTransform {

    private static final ClassDesc KILL_HOOKS = Bytecode.describe(KillHooks.class);
    private static final ClassDesc LAMBDA_METAFACTORY = Bytecode.describe(LambdaMetafactory.class);
    private static final MethodTypeDesc TAKES_MONITOR =
            MethodTypeDesc.of(ConstantDescs.CD_void, ConstantDescs.CD_Object);

    private static final ClassDesc LOGGING_SUBSTITUTES = Bytecode.describe(LoggingSubstitutes.class);
    private static final ClassDesc PRINT_STREAM = Bytecode.describe(PrintStream.class);

    /** The index of the referenced method among the bootstrap arguments of {@link LambdaMetafactory}. */
    private static final int IMPLEMENTATION_ARGUMENT = 1;

    private final ClassModel model;
    private final Redirector redirector;

    /** The name of the bridge for each referenced method that has a replacement. */
    private final Map<DirectMethodHandleDesc, String> bridges = new LinkedHashMap<>();

    CallRewriter(ClassModel model, Redirector redirector) {
        this.model = model;
        this.redirector = redirector;
    }

    /** Whether the class refers to any method or field that has a replacement. Only the constant pool is read. */
    boolean hasRedirectedCalls() {
        for (PoolEntry entry : model.constantPool()) {
            if (hasReplacement(entry)) {
                return true;
            }
        }
        return false;
    }

    private boolean hasReplacement(PoolEntry entry) {
        return switch (entry) {
            case FieldRefEntry field -> isSystemOut(field);
            case MemberRefEntry method -> {
                ClassDesc owner = method.owner().asSymbol();
                MethodTypeDesc type = MethodTypeDesc.ofDescriptor(method.type().stringValue());
                Consumer<CodeBuilder> neverEmitted = _ -> {};
                yield replacement(owner, method.name().stringValue(), type, neverEmitted).isPresent();
            }
            case MethodHandleEntry handle when handle.reference() instanceof FieldRefEntry -> false;
            case MethodHandleEntry handle -> needsBridge(handle.asSymbol());
            default -> false;
        };
    }

    private static boolean isSystemOut(FieldRefEntry field) {
        return field.name().equalsString("out") && field.owner().name().equalsString("java/lang/System");
    }

    @Override
    public void accept(CodeBuilder code, CodeElement element) {
        if (element instanceof InvokeInstruction call) {
            rewriteCall(code, call);
        } else if (element instanceof InvokeDynamicInstruction site && createsLambda(site)) {
            rewriteLambda(code, site);
        } else if (element instanceof NewObjectInstruction creation) {
            code.new_(redirector.instantiated(creation.className().asSymbol()));
        } else if (element instanceof FieldInstruction read && isSystemOut(read.field())) {
            code.with(read);
            code.invokestatic(LOGGING_SUBSTITUTES, "systemOut", MethodTypeDesc.of(PRINT_STREAM, PRINT_STREAM));
        } else if (element instanceof MonitorInstruction monitor && monitor.opcode() == Opcode.MONITORENTER) {
            code.dup().invokestatic(KILL_HOOKS, "beforeMonitorEnter", TAKES_MONITOR);
            code.with(monitor);
        } else {
            code.with(element);
        }
    }

    // ---- direct calls ----

    private void rewriteCall(CodeBuilder code, InvokeInstruction call) {
        Consumer<CodeBuilder> original = builder -> builder.with(call);
        Optional<Consumer<CodeBuilder>> replacement =
                replacement(call.owner().asSymbol(), call.name().stringValue(), call.typeSymbol(), original);
        replacement.orElse(original).accept(code);
    }

    /**
     * Returns the replacement for a call, or empty if the call stays as it is.
     *
     * @param original emits the unchanged call, which a replacement may wrap
     */
    private Optional<Consumer<CodeBuilder>> replacement(
            ClassDesc owner, String name, MethodTypeDesc type, Consumer<CodeBuilder> original) {
        Optional<Consumer<CodeBuilder>> withFileHooks = FileCalls.withHooks(owner, name, type, original);

        // A call that is redirected needs neither the redirector's guard nor the file hooks.
        Optional<Consumer<CodeBuilder>> replacement = redirector.find(owner, name, type);
        if (replacement.isEmpty()) {
            replacement = prepend(redirector.guard(owner, name, type), withFileHooks, original);
        }

        // Redirected or not, a call that may sync a file unnoticed is reported first.
        return prepend(UnreportedSyncGuard.before(owner, name, type), replacement, original);
    }

    /** Puts a prefix before the replacement, or before the original call. Returns empty if there is nothing to add. */
    private static Optional<Consumer<CodeBuilder>> prepend(
            Optional<Consumer<CodeBuilder>> prefix,
            Optional<Consumer<CodeBuilder>> replacement,
            Consumer<CodeBuilder> original) {
        if (prefix.isEmpty()) {
            return replacement;
        }
        return Optional.of(prefix.get().andThen(replacement.orElse(original)));
    }

    // ---- method references ----

    /** Whether an {@code invokedynamic} instruction evaluates a lambda or a method reference. */
    private static boolean createsLambda(InvokeDynamicInstruction site) {
        return site.bootstrapMethod().owner().equals(LAMBDA_METAFACTORY);
    }

    private void rewriteLambda(CodeBuilder code, InvokeDynamicInstruction site) {
        MethodTypeDesc type = callSiteType(site);
        ConstantDesc[] arguments = site.bootstrapArgs().stream().map(this::pointToBridge).toArray(ConstantDesc[]::new);
        code.invokedynamic(DynamicCallSiteDesc.of(site.bootstrapMethod(), site.name().stringValue(), type, arguments));
    }

    /**
     * Returns the type of the rewritten call site, whose parameters are the values that the lambda captures.
     *
     * <p>A reference such as {@code stream::flush} captures its receiver, whose type may be a subclass of the method's
     * owner. A bridge is static, and a value that is captured for it must have exactly the type of its parameter.
     */
    private MethodTypeDesc callSiteType(InvokeDynamicInstruction site) {
        MethodTypeDesc type = site.typeSymbol();
        if (type.parameterCount() == 0) {
            return type;
        }
        if (site.bootstrapArgs().get(IMPLEMENTATION_ARGUMENT) instanceof DirectMethodHandleDesc target) {
            boolean capturesReceiver = target.refKind() != MethodHandleInfo.REF_invokeStatic;
            if (capturesReceiver && needsBridge(target)) {
                return type.changeParameterType(0, target.owner());
            }
        }
        return type;
    }

    /** Returns a handle of the bridge if a bootstrap argument is a method that needs one, and else the argument. */
    private ConstantDesc pointToBridge(ConstantDesc argument) {
        if (argument instanceof DirectMethodHandleDesc target && needsBridge(target)) {
            String name = bridges.computeIfAbsent(target, _ -> "redirect$" + bridges.size());
            Kind kind = model.flags().has(AccessFlag.INTERFACE) ? Kind.INTERFACE_STATIC : Kind.STATIC;
            return MethodHandleDesc.ofMethod(kind, model.thisClass().asSymbol(), name, target.invocationType());
        }
        return argument;
    }

    private boolean needsBridge(DirectMethodHandleDesc target) {
        return replacementOfReference(target).isPresent();
    }

    /** Returns the replacement for the call that a method reference makes, or empty if the reference stays as it is. */
    private Optional<Consumer<CodeBuilder>> replacementOfReference(DirectMethodHandleDesc target) {
        ClassDesc owner = target.owner();
        String name = target.methodName();
        MethodTypeDesc type = MethodTypeDesc.ofDescriptor(target.lookupDescriptor());
        Opcode opcode = opcodeOf(target.kind());
        Consumer<CodeBuilder> original = code -> code.invoke(opcode, owner, name, type, target.isOwnerInterface());

        Optional<Consumer<CodeBuilder>> replacement = replacement(owner, name, type, original);
        return prepend(redirector.beforeReferenced(owner, name, type), replacement, original);
    }

    private static Opcode opcodeOf(Kind kind) {
        return switch (kind) {
            case STATIC, INTERFACE_STATIC -> Opcode.INVOKESTATIC;
            case VIRTUAL -> Opcode.INVOKEVIRTUAL;
            case INTERFACE_VIRTUAL -> Opcode.INVOKEINTERFACE;
            default -> Opcode.INVOKESPECIAL;
        };
    }

    /** Adds the bridges to the class. Call this after all its methods have been rewritten. */
    void addBridges(ClassBuilder builder) {
        int flags = ClassFile.ACC_PRIVATE | ClassFile.ACC_STATIC | ClassFile.ACC_SYNTHETIC;
        for (Map.Entry<DirectMethodHandleDesc, String> bridge : bridges.entrySet()) {
            DirectMethodHandleDesc target = bridge.getKey();
            builder.withMethodBody(bridge.getValue(), target.invocationType(), flags, code -> emitBridge(code, target));
        }
    }

    /** Emits the body of a bridge, which passes its parameters to the replacement and returns the result. */
    private void emitBridge(CodeBuilder code, DirectMethodHandleDesc target) {
        MethodTypeDesc type = target.invocationType();
        if (target.kind() == Kind.CONSTRUCTOR) {
            code.new_(redirector.instantiated(target.owner())).dup();
        }
        for (int i = 0; i < type.parameterCount(); i++) {
            code.loadLocal(TypeKind.from(type.parameterType(i)), code.parameterSlot(i));
        }
        replacementOfReference(target).orElseThrow().accept(code);
        code.return_(TypeKind.from(type.returnType()));
    }
}
