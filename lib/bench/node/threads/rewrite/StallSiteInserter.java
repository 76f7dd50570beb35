package bench.node.threads.rewrite;

import module java.base;
import bench.node.jvm.rewrite.bytecode.Bytecode;
import bench.node.threads.SplitMix;
import bench.node.threads.classpath.JdkCopyNames;
import bench.node.threads.classpath.RedirectTable;
import bench.node.threads.substitute.StallingCallbacks;

/**
 * Chooses, numbers and emits the stall sites of one method.
 *
 * <p>A <em>stall site</em> is a place where the simulator may hold a thread up, as an operating system may, so that
 * another thread overtakes it. That can only matter before an instruction that may touch shared state: one that takes a
 * monitor, accesses a field or an array, or calls the JDK or a library.
 */
final class StallSiteInserter {
    /** The functional interfaces that {@link StallingCallbacks} can wrap. */
    private static final Set<ClassDesc> CALLBACK_TYPES =
            Stream.of(Consumer.class, BiConsumer.class, Function.class, Predicate.class)
                    .map(Bytecode::describe)
                    .collect(Collectors.toSet());

    private static final ClassDesc LAMBDA_FACTORY = Bytecode.describe(LambdaMetafactory.class);

    private final ThreadRewriter rewriter;

    /** Only the program's own code gets sites. Its static initializers get none, because a thread cannot wait there. */
    private final boolean isAllowed;

    /**
     * The number of the last stall site. Sites count up from a hash of the method's name and type, so a site has the
     * same number in every JVM and in a replay.
     */
    private int lastSite;

    StallSiteInserter(MethodModel method, ClassOrigin origin, ThreadRewriter rewriter) {
        this.rewriter = rewriter;
        this.isAllowed = origin.isProgram() && !isPartOfInitialization(method);

        ClassDesc owner = method.parent().orElseThrow().thisClass().asSymbol();
        String methodName = Descriptors.memberName(owner, method.methodName().stringValue());
        this.lastSite = (int) SplitMix.mix((methodName + method.methodType()).hashCode());
    }

    /**
     * Whether a method is a static initializer, or creates or lists the constants of an enum. Only the first of the
     * nodes that use an enum's class may run such a method, so it must not count as a step.
     */
    private static boolean isPartOfInitialization(MethodModel method) {
        String name = method.methodName().stringValue();
        boolean isInEnum = method.parent().orElseThrow().flags().has(AccessFlag.ENUM);
        boolean listsConstants = name.equals("values") && method.methodTypeSymbol().parameterCount() == 0;
        return name.equals(ConstantDescs.CLASS_INIT_NAME)
                || (isInEnum && (createsEnumConstants(name) || listsConstants));
    }

    /** Whether a method of an enum is a constructor, or the one in which javac fills the array of constants. */
    static boolean createsEnumConstants(String methodName) {
        return methodName.equals(ConstantDescs.INIT_NAME) || methodName.equals("$values");
    }

    /** Emits a site. */
    void insert(CodeBuilder code) {
        if (isAllowed) {
            Hook.MAY_STALL.emitCall(code.loadConstant(takeNextNumber()));
        }
    }

    /** Emits a site if this instruction, which the caller emits next, gets one. */
    void insertIfNeededBefore(CodeBuilder code, CodeElement element) {
        if (isAllowed && hasSiteBefore(element)) {
            insert(code);
        }
    }

    /** Wraps the function on top of the operand stack, so that each call of the function passes a stall site. */
    void wrapCallback(CodeBuilder code, List<ClassDesc> parameters) {
        if (!isAllowed || parameters.size() != 1 || !CALLBACK_TYPES.contains(parameters.getFirst())) {
            return;
        }
        ClassDesc callback = parameters.getFirst();
        String factory = "of" + callback.displayName(); // such as ofConsumer
        MethodTypeDesc factoryType = MethodTypeDesc.of(callback, callback, ConstantDescs.CD_int);
        code.loadConstant(takeNextNumber());
        code.invokestatic(Bytecode.describe(StallingCallbacks.class), factory, factoryType);
    }

    private int takeNextNumber() {
        lastSite++;
        return lastSite;
    }

    // ---- Which instructions get a site ----

    /** Whether an instruction may touch shared state, and so gets a site before it. */
    private boolean hasSiteBefore(CodeElement element) {
        return switch (element) {
            case MonitorInstruction monitor -> monitor.opcode() == Opcode.MONITORENTER;
            // Even the write of a final field can race: an object can escape from its constructor before that write.
            case FieldInstruction access -> access.opcode() == Opcode.PUTFIELD || !isFinalField(access);
            case ArrayStoreInstruction _, ArrayLoadInstruction _ -> true;
            case InvokeInstruction call ->
                    hasSiteBeforeCallOf(
                            rewriter, call.owner().asSymbol(), call.name().stringValue(), call.typeSymbol());
            case InvokeDynamicInstruction call -> readsMutableOperand(call);
            default -> false;
        };
    }

    /**
     * Whether a call gets a site: it leaves the program's code, and may touch shared state there. The call may be that
     * of a method reference.
     */
    static boolean hasSiteBeforeCallOf(ThreadRewriter rewriter, ClassDesc owner, String name, MethodTypeDesc type) {
        String ownerName = JdkCopyNames.originalName(owner);
        if (rewriter.isProgramClass().test(ownerName)) {
            // The program's own methods have sites inside, but the class may inherit this one from the JDK.
            Optional<String> declaringClass = rewriter.hierarchy().declaringClass(ownerName, name, type);
            return declaringClass.isEmpty() || !rewriter.isProgramClass().test(declaringClass.get());
        }
        if (RedirectTable.STATELESS.includes(ownerName + "#" + name)) {
            return false;
        }
        return !RedirectTable.IMMUTABLE.includes(ownerName) || hasMutableParameter(type);
    }

    private boolean isFinalField(FieldInstruction access) {
        String ownerName = JdkCopyNames.originalName(access.owner().asSymbol());
        return rewriter.hierarchy().isFinalField(ownerName, access.name().stringValue());
    }

    /**
     * Whether an invokedynamic looks inside an object that can change. String concatenation and the generated methods
     * of a record read their operands, whereas a lambda only captures them.
     */
    private static boolean readsMutableOperand(InvokeDynamicInstruction call) {
        return hasMutableParameter(call.typeSymbol()) && !call.bootstrapMethod().owner().equals(LAMBDA_FACTORY);
    }

    private static boolean hasMutableParameter(MethodTypeDesc type) {
        return type.parameterList().stream().anyMatch(StallSiteInserter::isMutable);
    }

    private static boolean isMutable(ClassDesc type) {
        return !type.isPrimitive() && !RedirectTable.IMMUTABLE.includes(JdkCopyNames.originalName(type));
    }
}
