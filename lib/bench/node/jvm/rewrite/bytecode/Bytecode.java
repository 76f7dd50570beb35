package bench.node.jvm.rewrite.bytecode;

import module java.base;
import java.lang.classfile.Attributes;

/**
 * What all passes of rewriting share: ways to describe classes and methods, and to transform code without computing new
 * stack map frames.
 *
 * <p>To compute frames, the class-file API would need every class that a method mentions, including the optional
 * dependencies of libraries. So it is told to drop them, and each transform copies the original frames. They stay valid
 * as long as inserted code does not branch, and leaves the types on the operand stack as they were.
 */
public final class Bytecode {
    /** Parses and writes class files. It writes only those frames that a transform emits. */
    public static final ClassFile CLASS_FILES = ClassFile.of(ClassFile.StackMapsOption.DROP_STACK_MAPS);

    private Bytecode() {}

    public static ClassDesc describe(Class<?> type) {
        return type.describeConstable().orElseThrow();
    }

    /** Returns the types of a method's parameters and result. The receiver is not among the parameters. */
    public static MethodTypeDesc typeOf(Method method) {
        MethodType type = MethodType.methodType(method.getReturnType(), method.getParameterTypes());
        return type.describeConstable().orElseThrow();
    }

    /** Returns the labels at which {@code catch} blocks begin. Those of {@code finally} blocks are left out. */
    public static Set<Label> catchBlocks(CodeAttribute code) {
        return code.exceptionHandlers().stream()
                .filter(handler -> handler.catchType().isPresent())
                .map(ExceptionCatch::handler)
                .collect(Collectors.toSet());
    }

    /**
     * Returns a class file in which the code of each method is transformed.
     *
     * @param droppedFlags a mask of the access flags to remove from every method
     * @param transformFor creates the transform for one method, given the method's original code
     */
    public static byte[] transformEachMethod(
            byte[] classFile, int droppedFlags, Function<CodeAttribute, CodeTransform> transformFor) {
        MethodTransform transform =
                (method, element) -> {
                    switch (element) {
                        case AccessFlags flags -> method.withFlags(flags.flagsMask() & ~droppedFlags);
                        case CodeAttribute code -> method.transformCode(code, transformFor.apply(code));
                        default -> method.with(element);
                    }
                };
        return CLASS_FILES.transformClass(CLASS_FILES.parse(classFile), ClassTransform.transformingMethods(transform));
    }

    /** Returns a transform that applies the given one, and then emits the frames of the original code. */
    public static CodeTransform keepingFrames(CodeAttribute original, CodeTransform transform) {
        return transform.andThen(CodeTransform.endHandler(code -> emitFrames(code, original, List.of())));
    }

    /** Emits the frames of the original code, followed by those for code that was appended to the method. */
    public static void emitFrames(CodeBuilder code, CodeAttribute original, List<StackMapFrameInfo> appended) {
        List<StackMapFrameInfo> frames = new ArrayList<>();
        original.findAttribute(Attributes.stackMapTable()).ifPresent(table -> frames.addAll(table.entries()));
        frames.addAll(appended);
        if (!frames.isEmpty()) {
            code.with(StackMapTableAttribute.of(frames));
        }
    }
}
