package bench.node.jvm.rewrite.bytecode;

import module java.base;
import bench.node.jvm.rewrite.InitializerProbe;
import java.lang.classfile.Attributes;

/**
 * Instruments the static initializer of a class, so that it calls the {@link InitializerProbe} before it returns.
 *
 * @param type the class that is being rewritten
 */
record InitializerProbeInserter(ClassModel type) implements CodeTransform {
    private static final MethodTypeDesc TAKES_CLASS = MethodTypeDesc.ofDescriptor("(Ljava/lang/Class;)V");

    static boolean isInitializer(MethodModel method) {
        return method.methodName().equalsString(ConstantDescs.CLASS_INIT_NAME);
    }

    @Override
    public void accept(CodeBuilder code, CodeElement element) {
        if (element instanceof ReturnInstruction) {
            emitProbe(code);
        }
        code.with(element);
    }

    /**
     * Adds an initializer that consists of the probe, if the class has static variables but no initializer. That is so
     * when they all start with their default values, as in {@code static int count;}.
     */
    void addIfMissing(ClassBuilder builder) {
        boolean hasVariables = type.fields().stream().anyMatch(InitializerProbeInserter::isStaticVariable);
        boolean hasInitializer = type.methods().stream().anyMatch(InitializerProbeInserter::isInitializer);
        if (hasVariables && !hasInitializer) {
            builder.withMethodBody(
                    ConstantDescs.CLASS_INIT_NAME, ConstantDescs.MTD_void, ClassFile.ACC_STATIC, this::emitInitializer);
        }
    }

    /** Whether a field is static, and not a compile-time constant. */
    private static boolean isStaticVariable(FieldModel field) {
        return field.flags().has(AccessFlag.STATIC) && field.findAttribute(Attributes.constantValue()).isEmpty();
    }

    private void emitInitializer(CodeBuilder code) {
        emitProbe(code);
        code.return_();
    }

    private void emitProbe(CodeBuilder code) {
        code.loadConstant(type.thisClass().asSymbol());
        code.invokestatic(Bytecode.describe(InitializerProbe.class), "initialized", TAKES_CLASS);
    }
}
