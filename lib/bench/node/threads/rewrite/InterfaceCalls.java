package bench.node.threads.rewrite;

import module java.base;
import bench.node.threads.JdkCopyNames;
import bench.node.threads.substitute.InheritedMethods;
import java.lang.classfile.attribute.StackMapFrameInfo.ObjectVerificationTypeInfo;
import java.lang.classfile.attribute.StackMapFrameInfo.SimpleVerificationTypeInfo;
import java.lang.classfile.attribute.StackMapFrameInfo.VerificationTypeInfo;
import java.lang.constant.DirectMethodHandleDesc.Kind;

/**
 * Redirects the calls that reach a method of the JDK through an interface of the program or a library. With
 * {@code class Worker extends Thread implements Job}, only the receiver shows that {@code Job.join} is
 * {@code Thread.join}. So such a call goes to a new method of the calling class, which looks at the receiver.
 *
 * <p>This is the last step of rewriting, so that the new methods get no hooks and add no steps to a run.
 */
final class InterfaceCalls implements ClassTransform {
    private final ClassModel model;
    private final ThreadRedirector redirector;

    /** For each method of an interface, the new method that is called in its place. */
    private final Map<MemberRefEntry, DirectMethodHandleDesc> dispatchers = new LinkedHashMap<>();

    InterfaceCalls(ClassModel model, ThreadRedirector redirector) {
        this.model = model;
        this.redirector = redirector;
    }

    /** Whether the class may have such calls. An interface from before Java 8 can get no new method with code. */
    boolean areNeeded() {
        return (!isInterface() || model.majorVersion() >= ClassFile.JAVA_8_VERSION)
                && StreamSupport.stream(model.constantPool().spliterator(), false)
                        .anyMatch(entry -> entry instanceof InterfaceMethodRefEntry call && reached(call).isPresent());
    }

    /** The redirected or unsupported method of the JDK that a call of this method of an interface may reach. */
    private Optional<Method> reached(MemberRefEntry call) {
        if (JdkCopyNames.originalName(call.owner().asSymbol()).startsWith("java.")) {
            return Optional.empty();
        }
        return InheritedMethods.matching(call.name().stringValue(), call.type().stringValue()).stream()
                .filter(method -> refusal(method).isPresent() || substitute(method).isPresent())
                .findFirst();
    }

    private Optional<Consumer<CodeBuilder>> refusal(Method method) {
        return redirector.refusal(ownerOf(method), method.getName(), Descriptors.typeOf(method));
    }

    private Optional<Consumer<CodeBuilder>> substitute(Method method) {
        return redirector.find(ownerOf(method), method.getName(), Descriptors.typeOf(method));
    }

    @Override
    public void accept(ClassBuilder type, ClassElement element) {
        if (element instanceof MethodModel method && method.code().orElse(null) instanceof CodeAttribute original) {
            CodeTransform calls = this::redirect;
            type.transformMethod(
                    method,
                    MethodTransform.transformingCode(
                            calls.andThen(
                                    CodeTransform.endHandler(
                                            code -> HookInserter.keepFrames(code, original, List.of())))));
        } else {
            type.with(element);
        }
    }

    private void redirect(CodeBuilder code, CodeElement element) {
        if (element instanceof InvokeInstruction call
                && call.opcode() == Opcode.INVOKEINTERFACE
                && reached(call.method()).isPresent()) {
            DirectMethodHandleDesc dispatcher = dispatcherOf(call.method());
            code.invokestatic(dispatcher.owner(), dispatcher.methodName(), dispatcher.invocationType(), isInterface());
        } else if (element instanceof InvokeDynamicInstruction site
                && isPlainLambda(site)
                && site.invokedynamic().bootstrap().arguments().get(1) instanceof MethodHandleEntry target
                && target.kind() == MethodHandleInfo.REF_invokeInterface
                && reached(target.reference()).isPresent()) {
            code.invokedynamic(referringTo(dispatcherOf(target.reference()), site));
        } else {
            code.with(element);
        }
    }

    /** A serializable lambda is found again by the method that it refers to, so that must stay. */
    private static boolean isPlainLambda(InvokeDynamicInstruction site) {
        return site.bootstrapMethod().owner().equals(Descriptors.describe(LambdaMetafactory.class))
                && (site.bootstrapMethod().methodName().equals("metafactory")
                        || ((Integer) site.bootstrapArgs().get(3) & LambdaMetafactory.FLAG_SERIALIZABLE) == 0);
    }

    /** A dispatcher is static, so a receiver that is bound to it must have exactly the type of its parameter. */
    private static DynamicCallSiteDesc referringTo(DirectMethodHandleDesc dispatcher, InvokeDynamicInstruction site) {
        ConstantDesc[] arguments = site.bootstrapArgs().toArray(ConstantDesc[]::new);
        arguments[1] = dispatcher;
        MethodTypeDesc type =
                MethodTypeDesc.of(
                        site.typeSymbol().returnType(),
                        dispatcher.invocationType().parameterList().subList(0, site.typeSymbol().parameterCount()));
        return DynamicCallSiteDesc.of(site.bootstrapMethod(), site.name().stringValue(), type, arguments);
    }

    private DirectMethodHandleDesc dispatcherOf(MemberRefEntry call) {
        MethodTypeDesc type = MethodTypeDesc.ofDescriptor(call.type().stringValue());
        return dispatchers.computeIfAbsent(
                call,
                _ ->
                        MethodHandleDesc.ofMethod(
                                isInterface() ? Kind.INTERFACE_STATIC : Kind.STATIC,
                                model.thisClass().asSymbol(),
                                "dispatch$" + dispatchers.size(),
                                type.insertParameterTypes(0, call.owner().asSymbol())));
    }

    @Override
    public void atEnd(ClassBuilder type) {
        dispatchers.forEach((call, dispatcher) ->
                type.withMethodBody(
                        dispatcher.methodName(),
                        dispatcher.invocationType(),
                        ClassFile.ACC_PRIVATE | ClassFile.ACC_STATIC | ClassFile.ACC_SYNTHETIC,
                        code -> dispatch(code, call, dispatcher.invocationType())));
    }

    /** If the receiver inherits the JDK's method, this does what a direct call would. Otherwise it makes the call. */
    private void dispatch(CodeBuilder code, MemberRefEntry call, MethodTypeDesc operands) {
        Method method = reached(call).orElseThrow();
        TypeKind result = TypeKind.from(operands.returnType());
        Label unchanged = code.newLabel();
        code.aload(0)
                .loadConstant(InheritedMethods.indexOf(method))
                .invokestatic(
                        Descriptors.describe(InheritedMethods.class),
                        "inherits",
                        MethodTypeDesc.of(ConstantDescs.CD_boolean, ConstantDescs.CD_Object, ConstantDescs.CD_int))
                .ifeq(unchanged);
        refusal(method).ifPresent(refusal -> refusal.accept(code));
        substitute(method)
                .ifPresent(substitute -> {
                    substitute.accept(loadArguments(code.aload(0).checkcast(ownerOf(method)), operands));
                    code.return_(result);
                });
        loadArguments(code.labelBinding(unchanged).aload(0), operands)
                .invoke(Opcode.INVOKEINTERFACE, call)
                .return_(result);
        code.with(
                StackMapTableAttribute.of(
                        List.of(
                                StackMapFrameInfo.of(
                                        unchanged,
                                        operands.parameterList().stream().map(InterfaceCalls::inFrame).toList(),
                                        List.of()))));
    }

    private static CodeBuilder loadArguments(CodeBuilder code, MethodTypeDesc operands) {
        for (int i = 1; i < operands.parameterCount(); i++) {
            code.loadLocal(TypeKind.from(operands.parameterType(i)), code.parameterSlot(i));
        }
        return code;
    }

    private static VerificationTypeInfo inFrame(ClassDesc type) {
        return switch (TypeKind.from(type)) {
            case REFERENCE -> ObjectVerificationTypeInfo.of(type);
            case LONG -> SimpleVerificationTypeInfo.LONG;
            case FLOAT -> SimpleVerificationTypeInfo.FLOAT;
            case DOUBLE -> SimpleVerificationTypeInfo.DOUBLE;
            default -> SimpleVerificationTypeInfo.INTEGER;
        };
    }

    private static ClassDesc ownerOf(Method method) {
        return Descriptors.describe(method.getDeclaringClass());
    }

    private boolean isInterface() {
        return model.flags().has(AccessFlag.INTERFACE);
    }
}
