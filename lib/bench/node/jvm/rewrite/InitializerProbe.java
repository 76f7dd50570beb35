package bench.node.jvm.rewrite;

import module java.base;
import java.lang.classfile.Attributes;

/**
 * Instruments the static initializer of a class, so that it notifies the class's loader when it has finished.
 *
 * <p>A replay shows the static fields of a node. But reading a field of an uninitialized class would run its
 * initializer, which is code of the node and could change the run. Reflection cannot ask whether a class has been
 * initialized, so the class has to say so itself.
 *
 * @param type the class that is being rewritten
 */
public record InitializerProbe(ClassModel type) implements CodeTransform {
    private static final MethodTypeDesc TAKES_CLASS = MethodTypeDesc.ofDescriptor("(Ljava/lang/Class;)V");

    /** Implemented by a class loader that wants to know when its classes have been initialized. */
    public interface Listener {
        void initialized(Class<?> type);
    }

    /** Called by rewritten code just before a static initializer returns. */
    public static void initialized(Class<?> type) {
        if (type.getClassLoader() instanceof Listener loader) {
            loader.initialized(type);
        }
    }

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
        boolean hasVariables = type.fields().stream().anyMatch(InitializerProbe::isStaticVariable);
        boolean hasInitializer = type.methods().stream().anyMatch(InitializerProbe::isInitializer);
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
        code.invokestatic(Redirects.describe(InitializerProbe.class), "initialized", TAKES_CLASS);
    }
}
