package bench.node.jvm.rewrite;

import module java.base;
import java.lang.classfile.Attributes;

/**
 * Makes a class tell its loader that it has been initialized. Reflection cannot ask for that, and reading a static
 * field any earlier would run the initializer, which is code of the script.
 */
public record InitializerProbe(ClassModel type) implements CodeTransform {
    private static final MethodTypeDesc OF_CLASS = MethodTypeDesc.ofDescriptor("(Ljava/lang/Class;)V");

    /** A class loader that takes these reports. */
    public interface Listener {
        void initialized(Class<?> type);
    }

    public static void initialized(Class<?> type) {
        if (type.getClassLoader() instanceof Listener loader) {
            loader.initialized(type);
        }
    }

    static boolean isInitializer(MethodModel method) {
        return method.methodName().equalsString(ConstantDescs.CLASS_INIT_NAME);
    }

    /** A class whose static variables all begin with their default values has no initializer yet. */
    void addIfMissing(ClassBuilder builder) {
        boolean hasVariables =
                type.fields().stream()
                        .anyMatch(field ->
                                field.flags().has(AccessFlag.STATIC)
                                        && field.findAttribute(Attributes.constantValue()).isEmpty());
        if (hasVariables && type.methods().stream().noneMatch(InitializerProbe::isInitializer)) {
            builder.withMethodBody(
                    ConstantDescs.CLASS_INIT_NAME,
                    ConstantDescs.MTD_void,
                    ClassFile.ACC_STATIC,
                    code -> accept(code, ReturnInstruction.of(TypeKind.VOID)));
        }
    }

    @Override
    public void accept(CodeBuilder code, CodeElement element) {
        if (element instanceof ReturnInstruction) {
            code.loadConstant(type.thisClass().asSymbol())
                    .invokestatic(Redirects.describe(InitializerProbe.class), "initialized", OF_CLASS);
        }
        code.with(element);
    }
}
