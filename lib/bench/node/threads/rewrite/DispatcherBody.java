package bench.node.threads.rewrite;

import module java.base;
import bench.node.threads.substitute.InheritedMethods;
import java.lang.classfile.attribute.StackMapFrameInfo.ObjectVerificationTypeInfo;
import java.lang.classfile.attribute.StackMapFrameInfo.SimpleVerificationTypeInfo;
import java.lang.classfile.attribute.StackMapFrameInfo.VerificationTypeInfo;

/**
 * The code of a method that {@link InterfaceCalls} adds to a class. The method checks at run time whether a call of an
 * interface would reach a method of the JDK. If {@code Job.join} may be {@code Thread.join}, the code is:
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
 * @param callee the interface method, here {@code Job.join}
 * @param jdkMethod the method that the receiver may inherit, here {@code Thread.join}
 * @param refusal emits the instructions that end the simulation, if that method is unsupported
 * @param substitute emits the call that replaces that method, if it has a substitute
 */
record DispatcherBody(
        MemberRefEntry callee,
        Method jdkMethod,
        Optional<Consumer<CodeBuilder>> refusal,
        Optional<Consumer<CodeBuilder>> substitute) {
    /** A dispatcher's first parameter, and its first local variable, is the receiver of the original call. */
    static final int RECEIVER = 0;

    private static final ClassDesc INHERITED_METHODS = Descriptors.describe(InheritedMethods.class);
    private static final MethodTypeDesc INHERITS_TYPE =
            MethodTypeDesc.of(ConstantDescs.CD_boolean, ConstantDescs.CD_Object, ConstantDescs.CD_int);

    /** Emits the code for a dispatcher with this signature. */
    void emit(CodeBuilder code, MethodTypeDesc signature) {
        TypeKind result = TypeKind.from(signature.returnType());
        Label originalCall = code.newLabel();

        code.aload(RECEIVER).loadConstant(InheritedMethods.indexOf(jdkMethod));
        code.invokestatic(INHERITED_METHODS, "inherits", INHERITS_TYPE);
        code.ifeq(originalCall);

        // The receiver inherits the JDK's method, so do what a direct call of that method would do.
        refusal.ifPresent(instructions -> instructions.accept(code));
        if (substitute.isPresent()) {
            code.aload(RECEIVER).checkcast(Descriptors.describe(jdkMethod.getDeclaringClass()));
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
                signature.parameterList().stream().map(DispatcherBody::verificationTypeOf).toList();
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
}
