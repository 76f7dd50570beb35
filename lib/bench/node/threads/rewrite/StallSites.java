package bench.node.threads.rewrite;

import module java.base;
import bench.node.threads.JdkCopyNames;
import bench.node.threads.RedirectTable;
import bench.rules.Rule;

/** Decides before which instructions of a class a thread may stall. Each such site that it passes is a step. */
record StallSites(ThreadRewriter rewriter, ThreadRewriter.Part part) {

    /** A thread cannot wait in a static initializer. */
    boolean areIn(MethodModel method) {
        return part.isOwn()
                && !method.methodName().equalsString(ConstantDescs.CLASS_INIT_NAME)
                && (isAnywhere() || !method.methodName().equalsString(ConstantDescs.INIT_NAME));
    }

    boolean isBefore(CodeElement element) {
        return switch (element) {
            case MonitorInstruction monitor -> monitor.opcode() == Opcode.MONITORENTER;
            // An object can escape from its constructor before its final fields are set.
            case FieldInstruction access when access.opcode() == Opcode.PUTFIELD && isAnywhere() -> true;
            case FieldInstruction access ->
                    !rewriter.hierarchy()
                            .isFinal(JdkCopyNames.originalName(access.owner().asSymbol()), access.name().stringValue());
            case ArrayStoreInstruction store -> isAnywhere() || store.typeKind() != TypeKind.REFERENCE;
            case ArrayLoadInstruction _ -> isAnywhere();
            case InvokeInstruction call when isAnywhere() ->
                    isBeforeCall(call.owner().asSymbol(), call.name().stringValue(), call.typeSymbol());
            case InvokeInstruction call -> isListed(call);
            // A concatenation or a record's method reads its operands. A lambda only keeps them.
            case InvokeDynamicInstruction call ->
                    isAnywhere()
                            && hasMutableParameter(call.typeSymbol())
                            && !call.bootstrapMethod().owner().equals(Descriptors.describe(LambdaMetafactory.class));
            default -> false;
        };
    }

    /** Whether a call, which may be that of a method reference, leaves the program and may touch shared state. */
    boolean isBeforeCall(ClassDesc named, String name, MethodTypeDesc type) {
        if (!part.isOwn() || !isAnywhere()) {
            return false;
        }
        String owner = JdkCopyNames.originalName(named);
        if (rewriter.isOwn().test(owner)) { // it may inherit the method from the JDK
            return rewriter.hierarchy().declarer(owner, name, type).filter(rewriter.isOwn()).isEmpty();
        }
        return !RedirectTable.STATELESS.has(owner + "#" + name)
                && (!RedirectTable.IMMUTABLE.has(owner) || hasMutableParameter(type));
    }

    private static boolean hasMutableParameter(MethodTypeDesc type) {
        return type.parameterList().stream()
                .anyMatch(each -> !each.isPrimitive() && !RedirectTable.IMMUTABLE.has(JdkCopyNames.originalName(each)));
    }

    private static boolean isListed(InvokeInstruction call) {
        return (call.opcode() == Opcode.INVOKEVIRTUAL || call.opcode() == Opcode.INVOKEINTERFACE)
                && RedirectTable.STALLS_BEFORE.has(
                        JdkCopyNames.originalName(call.owner().asSymbol()) + "#" + call.name());
    }

    private boolean isAnywhere() {
        return rewriter.follows(Rule.STALL_ANYWHERE);
    }
}
