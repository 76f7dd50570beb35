package bench.node.jvm.rewrite;

import module java.base;
import bench.finding.Frame;
import java.lang.classfile.Attributes;
import java.lang.constant.DirectMethodHandleDesc.Kind;

/**
 * Applies the {@link Redirects}, the {@link FileCalls} and the {@link LoopCounter} to one class. Lines and local
 * variables stay as they are, so stack traces and breakpoints work. The stack maps are carried over, because computing
 * them would need the optional dependencies of every library.
 */
public final class ClassRewriter implements ClassTransform {

    private static final ClassFile FILES = ClassFile.of(ClassFile.StackMapsOption.DROP_STACK_MAPS);
    private static final MethodTypeDesc HASH_CODE = MethodTypeDesc.of(ConstantDescs.CD_int);
    private static final TypeRenamer RANDOM_RENAMER = TypeRenamer.of(ThreadLocalRandom.class, NodeLocalRandom.class);

    private final ClassModel model;
    private final Redirector redirector;
    private final boolean isScript;
    private final boolean hasProbes;
    private final boolean hasRedirects;

    /** For each redirected method reference, the name of a new method that makes the call. */
    private final Map<DirectMethodHandleDesc, String> bridges = new LinkedHashMap<>();

    private ClassRewriter(byte[] classFile, Redirector redirector, boolean isScript, boolean hasProbes) {
        this.model = FILES.parse(RANDOM_RENAMER.rename(classFile));
        this.redirector = redirector;
        this.isScript = isScript;
        this.hasProbes = hasProbes;
        this.hasRedirects =
                StreamSupport.stream(model.constantPool().spliterator(), false).anyMatch(this::isRedirected);
    }

    private boolean isRedirected(PoolEntry entry) {
        return switch (entry) {
            case FieldRefEntry _ -> false;
            case MemberRefEntry call ->
                    replacement(
                                    call.owner().asSymbol(),
                                    call.name().stringValue(),
                                    MethodTypeDesc.ofDescriptor(call.type().stringValue()),
                                    _ -> {})
                            .isPresent();
            case MethodHandleEntry handle ->
                    !(handle.reference() instanceof FieldRefEntry) && replacement(handle.asSymbol()).isPresent();
            default -> false;
        };
    }

    /**
     * Redirects calls, counts loops, and makes the default hash code depend on the seed.
     *
     * @param hasProbes whether to add {@link LineProbes} and an {@link InitializerProbe}
     */
    public static byte[] with(Redirector redirector, byte[] classFile, boolean hasProbes) {
        return new ClassRewriter(classFile, redirector, true, hasProbes).rewrite();
    }

    /** Only redirects calls. */
    public static byte[] ofLibrary(byte[] classFile) {
        return new ClassRewriter(classFile, Redirector.OF_MACHINE, false, false).rewrite();
    }

    private byte[] rewrite() {
        return FILES.transformClass(model, this);
    }

    @Override
    public void accept(ClassBuilder type, ClassElement element) {
        if (element instanceof Superclass parent) {
            type.withSuperclass(redirector.instantiated(parent.superclassEntry().asSymbol()));
        } else if (element instanceof MethodModel method) {
            type.transformMethod(method, this::rewriteMethod);
        } else {
            type.with(element);
        }
    }

    private void rewriteMethod(MethodBuilder method, MethodElement element) {
        if (!(element instanceof CodeAttribute code)) {
            method.with(element);
            return;
        }
        boolean countsLoops = isScript && !LineProbes.loopHeads(code).isEmpty();
        Optional<CodeTransform> probes = hasProbes ? probesFor(code) : Optional.empty();
        boolean locks = isScript && code.elementStream().anyMatch(MonitorInstruction.class::isInstance);
        if (!countsLoops && !hasRedirects && !locks && probes.isEmpty()) {
            method.with(element);
            return;
        }
        CodeTransform transform = probes.isEmpty() ? redirecting(code) : probes.get().andThen(redirecting(code));
        method.transformCode(code, countsLoops ? transform.andThen(new LoopCounter(code)) : transform);
    }

    private Optional<CodeTransform> probesFor(CodeAttribute code) {
        MethodModel method = code.parent().orElseThrow();
        if (InitializerProbe.isInitializer(method)) {
            return Optional.of(new InitializerProbe(model));
        }
        return model.findAttribute(Attributes.sourceFile())
                .filter(_ -> LineProbes.isHandwritten(model, method))
                .map(source -> Frame.fileOf(model.thisClass().asInternalName(), source.sourceFile().stringValue()))
                .map(file -> new LineProbes(file, code));
    }

    private CodeTransform redirecting(CodeAttribute original) {
        CodeTransform calls = this::redirect;
        return calls.andThen(
                CodeTransform.endHandler(code ->
                        original.findAttribute(Attributes.stackMapTable())
                                .ifPresent(table -> code.with(StackMapTableAttribute.of(table.entries())))));
    }

    private void redirect(CodeBuilder code, CodeElement element) {
        if (element instanceof InvokeInstruction call) {
            Consumer<CodeBuilder> original = unchanged -> unchanged.with(call);
            replacement(call.owner().asSymbol(), call.name().stringValue(), call.typeSymbol(), original)
                    .orElse(original)
                    .accept(code);
        } else if (element instanceof MonitorInstruction lock && lock.opcode() == Opcode.MONITORENTER) {
            code.dup()
                    .invokestatic(
                            Redirects.describe(KillHooks.class),
                            "locks",
                            MethodTypeDesc.of(ConstantDescs.CD_void, ConstantDescs.CD_Object))
                    .with(lock);
        } else if (element instanceof NewObjectInstruction creation) {
            code.new_(redirector.instantiated(creation.className().asSymbol()));
        } else if (element instanceof InvokeDynamicInstruction site
                && site.bootstrapMethod().owner().equals(Redirects.describe(LambdaMetafactory.class))) {
            code.invokedynamic(
                    DynamicCallSiteDesc.of(
                            site.bootstrapMethod(),
                            site.name().stringValue(),
                            typeOf(site),
                            site.bootstrapArgs().stream().map(this::bridged).toArray(ConstantDesc[]::new)));
        } else {
            code.with(element);
        }
    }

    /** A bridge is static, so a receiver that is bound to it must have exactly the type of its parameter. */
    private MethodTypeDesc typeOf(InvokeDynamicInstruction lambda) {
        MethodTypeDesc type = lambda.typeSymbol();
        return type.parameterCount() > 0
                        && lambda.bootstrapArgs().get(1) instanceof DirectMethodHandleDesc target
                        && target.refKind() != MethodHandleInfo.REF_invokeStatic
                        && replacement(target).isPresent()
                ? type.changeParameterType(0, target.owner())
                : type;
    }

    private ConstantDesc bridged(ConstantDesc argument) {
        if (argument instanceof DirectMethodHandleDesc target && replacement(target).isPresent()) {
            return MethodHandleDesc.ofMethod(
                    isInterface() ? Kind.INTERFACE_STATIC : Kind.STATIC,
                    model.thisClass().asSymbol(),
                    bridges.computeIfAbsent(target, _ -> "redirect$" + bridges.size()),
                    target.invocationType());
        }
        return argument;
    }

    private Optional<Consumer<CodeBuilder>> replacement(DirectMethodHandleDesc target) {
        MethodTypeDesc type = MethodTypeDesc.ofDescriptor(target.lookupDescriptor());
        Opcode opcode =
                switch (target.kind()) {
                    case STATIC, INTERFACE_STATIC -> Opcode.INVOKESTATIC;
                    case VIRTUAL -> Opcode.INVOKEVIRTUAL;
                    case INTERFACE_VIRTUAL -> Opcode.INVOKEINTERFACE;
                    default -> Opcode.INVOKESPECIAL;
                };
        Consumer<CodeBuilder> original =
                code -> code.invoke(opcode, target.owner(), target.methodName(), type, target.isOwnerInterface());
        Optional<Consumer<CodeBuilder>> replaced = replacement(target.owner(), target.methodName(), type, original);
        return redirector
                .beforeReferenced(target.owner(), target.methodName(), type)
                .map(first -> first.andThen(replaced.orElse(original)))
                .or(() -> replaced);
    }

    private Optional<Consumer<CodeBuilder>> replacement(
            ClassDesc owner, String name, MethodTypeDesc type, Consumer<CodeBuilder> original) {
        Optional<Consumer<CodeBuilder>> hooked = FileCalls.hooked(owner, name, type, original);
        Optional<Consumer<CodeBuilder>> replaced =
                redirector
                        .find(owner, name, type)
                        .or(() ->
                                redirector
                                        .guard(owner, name, type)
                                        .map(guard -> guard.andThen(hooked.orElse(original))))
                        .or(() -> hooked);
        return SyncReports.guard(owner, name, type)
                .map(guard -> guard.andThen(replaced.orElse(original)))
                .or(() -> replaced);
    }

    @Override
    public void atEnd(ClassBuilder type) {
        bridges.forEach((target, name) ->
                type.withMethodBody(
                        name,
                        target.invocationType(),
                        ClassFile.ACC_PRIVATE | ClassFile.ACC_STATIC | ClassFile.ACC_SYNTHETIC,
                        code -> bridge(code, target)));
        if (hasProbes) {
            new InitializerProbe(model).addIfMissing(type);
        }
        if (isScript && hasDefaultHashCode()) {
            type.withMethodBody(
                    "hashCode",
                    HASH_CODE,
                    ClassFile.ACC_PUBLIC | ClassFile.ACC_SYNTHETIC,
                    code ->
                            code.aload(0)
                                    .invokestatic(
                                            Redirects.describe(RandomSubstitutes.class),
                                            "identityHashCode",
                                            HASH_CODE.insertParameterTypes(0, ConstantDescs.CD_Object))
                                    .ireturn());
        }
    }

    private void bridge(CodeBuilder code, DirectMethodHandleDesc target) {
        MethodTypeDesc type = target.invocationType();
        if (target.kind() == Kind.CONSTRUCTOR) {
            code.new_(redirector.instantiated(target.owner())).dup();
        }
        for (int i = 0; i < type.parameterCount(); i++) {
            code.loadLocal(TypeKind.from(type.parameterType(i)), code.parameterSlot(i));
        }
        replacement(target).orElseThrow().accept(code);
        code.return_(TypeKind.from(type.returnType()));
    }

    private boolean hasDefaultHashCode() {
        return !isInterface()
                && model.superclass().orElseThrow().matches(ConstantDescs.CD_Object)
                && model.methods().stream()
                        .noneMatch(method ->
                                method.methodName().equalsString("hashCode")
                                        && method.methodTypeSymbol().equals(HASH_CODE));
    }

    private boolean isInterface() {
        return model.flags().has(AccessFlag.INTERFACE);
    }
}
