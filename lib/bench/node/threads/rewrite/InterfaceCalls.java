package bench.node.threads.rewrite;

import module java.base;
import bench.node.jvm.rewrite.bytecode.Bytecode;
import bench.node.threads.classpath.JdkCopyNames;
import bench.node.threads.substitute.InheritedMethods;
import java.lang.classfile.Attributes;
import java.lang.classfile.attribute.StackMapFrameInfo.ObjectVerificationTypeInfo;
import java.lang.classfile.attribute.StackMapFrameInfo.SimpleVerificationTypeInfo;
import java.lang.classfile.attribute.StackMapFrameInfo.VerificationTypeInfo;
import java.lang.constant.DirectMethodHandleDesc.Kind;

/**
 * Redirects the calls that reach a method of the JDK through an interface of the program or of a library.
 *
 * <p>With {@code class Worker extends Thread implements Job}, a call of {@code Job.join} may be {@code Thread.join},
 * and only the receiver shows that, at run time. So the call goes to a <em>dispatcher</em>: a new static method of the
 * calling class, which looks at the receiver. For example:
 *
 * <pre>{@code
 * private static void dispatch$0(Job job) {
 *     if (InheritedMethods.inherits(job, indexOfThreadJoin)) {
 *         ThreadSubstitutes.join((Thread) job);
 *         return;
 *     }
 *     job.join();
 * }
 * }</pre>
 *
 * <p>This is the last pass of rewriting, so that dispatchers get no hooks and add no stall sites to a run.
 */
final class InterfaceCalls implements ClassTransform {
    private static final ClassDesc LAMBDA_FACTORY = Bytecode.describe(LambdaMetafactory.class);
    private static final int DISPATCHER_FLAGS = ClassFile.ACC_PRIVATE | ClassFile.ACC_STATIC | ClassFile.ACC_SYNTHETIC;

    /** A dispatcher's first parameter, and its first local variable, is the receiver of the original call. */
    private static final int RECEIVER = 0;

    private static final ClassDesc INHERITED_METHODS = Bytecode.describe(InheritedMethods.class);
    private static final MethodTypeDesc INHERITS_TYPE =
            MethodTypeDesc.of(ConstantDescs.CD_boolean, ConstantDescs.CD_Object, ConstantDescs.CD_int);

    // Indexes among the bootstrap arguments of a lambda; see LambdaMetafactory.altMetafactory.
    private static final int TARGET_ARGUMENT = 1;
    private static final int FLAGS_ARGUMENT = 3;

    private final ClassModel model;
    private final ThreadRedirector redirector;

    /** The dispatchers that the class needs, by the interface method that each one replaces. */
    private final Map<MemberRefEntry, DirectMethodHandleDesc> dispatchers = new LinkedHashMap<>();

    private InterfaceCalls(ClassModel model, ThreadRedirector redirector) {
        this.model = model;
        this.redirector = redirector;
    }

    /** Returns the class file with its interface calls redirected, or the original if it has none to redirect. */
    static byte[] redirectAll(byte[] classFile, ThreadRedirector redirector) {
        ClassModel model = Bytecode.CLASS_FILES.parse(classFile);
        InterfaceCalls transform = new InterfaceCalls(model, redirector);
        if (!transform.canAddDispatchers() || !transform.needsDispatchers()) {
            return classFile;
        }
        return Bytecode.CLASS_FILES.transformClass(model, transform);
    }

    /** Whether the class can get new methods with code. An interface from before Java 8 cannot. */
    private boolean canAddDispatchers() {
        return !isInterface() || model.majorVersion() >= ClassFile.JAVA_8_VERSION;
    }

    private boolean needsDispatchers() {
        for (PoolEntry entry : model.constantPool()) {
            if (entry instanceof InterfaceMethodRefEntry callee && jdkMethodBehind(callee).isPresent()) {
                return true;
            }
        }
        return false;
    }

    /** Returns the redirected or unsupported JDK method that may implement this interface method, if there is one. */
    private Optional<Method> jdkMethodBehind(MemberRefEntry callee) {
        boolean isInterfaceOfJdk = JdkCopyNames.originalName(callee.owner().asSymbol()).startsWith("java.");
        if (isInterfaceOfJdk) {
            return Optional.empty();
        }
        return InheritedMethods.matching(callee.name().stringValue(), callee.type().stringValue()).stream()
                .filter(method -> refusalOf(method).isPresent() || substituteOf(method).isPresent())
                .findFirst();
    }

    private Optional<Consumer<CodeBuilder>> refusalOf(Method method) {
        return redirector.refusal(ownerOf(method), method.getName(), Bytecode.typeOf(method));
    }

    private Optional<Consumer<CodeBuilder>> substituteOf(Method method) {
        return redirector.find(ownerOf(method), method.getName(), Bytecode.typeOf(method));
    }

    // ---- Making the existing methods call dispatchers ----

    @Override
    public void accept(ClassBuilder type, ClassElement element) {
        if (element instanceof MethodModel method && method.code().isPresent()) {
            CodeAttribute original = method.findAttribute(Attributes.code()).orElseThrow();
            CodeTransform transform = Bytecode.keepingFrames(original, this::redirect);
            type.transformMethod(method, MethodTransform.transformingCode(transform));
        } else {
            type.with(element);
        }
    }

    private void redirect(CodeBuilder code, CodeElement element) {
        switch (element) {
            case InvokeInstruction call when call.opcode() == Opcode.INVOKEINTERFACE -> redirectCall(code, call);
            case InvokeDynamicInstruction lambda when isPlainLambda(lambda) -> redirectMethodReference(code, lambda);
            default -> code.with(element);
        }
    }

    private void redirectCall(CodeBuilder code, InvokeInstruction call) {
        if (jdkMethodBehind(call.method()).isEmpty()) {
            code.with(call);
            return;
        }
        DirectMethodHandleDesc dispatcher = registerDispatcher(call.method());
        code.invokestatic(dispatcher.owner(), dispatcher.methodName(), dispatcher.invocationType(), isInterface());
    }

    /** Makes a method reference such as {@code Job::join} refer to a dispatcher. */
    private void redirectMethodReference(CodeBuilder code, InvokeDynamicInstruction lambda) {
        LoadableConstantEntry target = lambda.invokedynamic().bootstrap().arguments().get(TARGET_ARGUMENT);
        if (target instanceof MethodHandleEntry handle
                && handle.kind() == MethodHandleInfo.REF_invokeInterface
                && jdkMethodBehind(handle.reference()).isPresent()) {
            code.invokedynamic(withTarget(lambda, registerDispatcher(handle.reference())));
        } else {
            code.with(lambda);
        }
    }

    /**
     * Whether an instruction creates a lambda that is not serializable. Deserialization identifies a lambda by its
     * target method, so the target of a serializable one must stay.
     */
    private static boolean isPlainLambda(InvokeDynamicInstruction instruction) {
        DirectMethodHandleDesc bootstrap = instruction.bootstrapMethod();
        if (!bootstrap.owner().equals(LAMBDA_FACTORY)) {
            return false;
        }
        if (bootstrap.methodName().equals("metafactory")) {
            return true; // only altMetafactory has flags
        }
        int flags = (Integer) instruction.bootstrapArgs().get(FLAGS_ARGUMENT);
        return (flags & LambdaMetafactory.FLAG_SERIALIZABLE) == 0;
    }

    /** Returns a call site that creates the same lambda, with a dispatcher as its target. */
    private static DynamicCallSiteDesc withTarget(InvokeDynamicInstruction lambda, DirectMethodHandleDesc dispatcher) {
        ConstantDesc[] arguments = lambda.bootstrapArgs().toArray(ConstantDesc[]::new);
        arguments[TARGET_ARGUMENT] = dispatcher;

        // A dispatcher is static, so a captured receiver must have exactly the type of the dispatcher's parameter.
        int capturedCount = lambda.typeSymbol().parameterCount();
        List<ClassDesc> captured = dispatcher.invocationType().parameterList().subList(0, capturedCount);
        MethodTypeDesc type = MethodTypeDesc.of(lambda.typeSymbol().returnType(), captured);
        return DynamicCallSiteDesc.of(lambda.bootstrapMethod(), lambda.name().stringValue(), type, arguments);
    }

    /** Returns the dispatcher for an interface method. Its code is added in {@link #atEnd}. */
    private DirectMethodHandleDesc registerDispatcher(MemberRefEntry callee) {
        return dispatchers.computeIfAbsent(callee, this::describeNewDispatcher);
    }

    private DirectMethodHandleDesc describeNewDispatcher(MemberRefEntry callee) {
        Kind kind = isInterface() ? Kind.INTERFACE_STATIC : Kind.STATIC;
        String name = "dispatch$" + dispatchers.size();
        MethodTypeDesc calleeType = MethodTypeDesc.ofDescriptor(callee.type().stringValue());
        MethodTypeDesc type = calleeType.insertParameterTypes(RECEIVER, callee.owner().asSymbol());
        return MethodHandleDesc.ofMethod(kind, model.thisClass().asSymbol(), name, type);
    }

    // ---- Adding the dispatchers ----

    @Override
    public void atEnd(ClassBuilder type) {
        for (Map.Entry<MemberRefEntry, DirectMethodHandleDesc> entry : dispatchers.entrySet()) {
            MemberRefEntry callee = entry.getKey();
            String name = entry.getValue().methodName();
            MethodTypeDesc signature = entry.getValue().invocationType();
            type.withMethodBody(name, signature, DISPATCHER_FLAGS, code -> emitDispatcher(code, callee, signature));
        }
    }

    /** Emits the code of the dispatcher for an interface method. */
    private void emitDispatcher(CodeBuilder code, MemberRefEntry callee, MethodTypeDesc signature) {
        Method jdkMethod = jdkMethodBehind(callee).orElseThrow();
        TypeKind result = TypeKind.from(signature.returnType());
        Label originalCall = code.newLabel();

        code.aload(RECEIVER).loadConstant(InheritedMethods.indexOf(jdkMethod));
        code.invokestatic(INHERITED_METHODS, "inherits", INHERITS_TYPE);
        code.ifeq(originalCall);

        // The receiver inherits the JDK's method, so do what a direct call of that method would do.
        refusalOf(jdkMethod).ifPresent(refusal -> refusal.accept(code));
        Optional<Consumer<CodeBuilder>> substitute = substituteOf(jdkMethod);
        if (substitute.isPresent()) {
            code.aload(RECEIVER).checkcast(ownerOf(jdkMethod));
            loadArguments(code, signature);
            substitute.get().accept(code);
            code.return_(result);
        }

        code.labelBinding(originalCall);
        code.aload(RECEIVER);
        loadArguments(code, signature);
        code.invoke(Opcode.INVOKEINTERFACE, callee);
        code.return_(result);

        // The target of the branch needs a stack map frame.
        List<VerificationTypeInfo> locals =
                signature.parameterList().stream().map(InterfaceCalls::verificationTypeOf).toList();
        StackMapFrameInfo frame = StackMapFrameInfo.of(originalCall, locals, /* stack= */ List.of());
        code.with(StackMapTableAttribute.of(List.of(frame)));
    }

    /** Pushes the parameters of a dispatcher that follow the receiver. */
    private static void loadArguments(CodeBuilder code, MethodTypeDesc signature) {
        for (int i = RECEIVER + 1; i < signature.parameterCount(); i++) {
            code.loadLocal(TypeKind.from(signature.parameterType(i)), code.parameterSlot(i));
        }
    }

    /** Returns how a stack map frame describes a value of this type. */
    private static VerificationTypeInfo verificationTypeOf(ClassDesc type) {
        return switch (TypeKind.from(type)) {
            case REFERENCE -> ObjectVerificationTypeInfo.of(type);
            case LONG -> SimpleVerificationTypeInfo.LONG;
            case FLOAT -> SimpleVerificationTypeInfo.FLOAT;
            case DOUBLE -> SimpleVerificationTypeInfo.DOUBLE;
            default -> SimpleVerificationTypeInfo.INTEGER;
        };
    }

    private static ClassDesc ownerOf(Method method) {
        return Bytecode.describe(method.getDeclaringClass());
    }

    private boolean isInterface() {
        return model.flags().has(AccessFlag.INTERFACE);
    }
}
