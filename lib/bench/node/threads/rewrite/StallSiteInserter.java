package bench.node.threads.rewrite;

import module java.base;
import bench.node.threads.SplitMix;
import bench.node.threads.substitute.StallingCallbacks;

/** Numbers and emits the {@linkplain StallSites stall sites} of one method. Emits nothing if it may not have any. */
final class StallSiteInserter {
    /** The functional interfaces that {@link StallingCallbacks} can wrap. */
    private static final Set<ClassDesc> CALLBACK_TYPES =
            Stream.of(Consumer.class, BiConsumer.class, Function.class, Predicate.class)
                    .map(Descriptors::describe)
                    .collect(Collectors.toSet());

    private final StallSites sites;
    private final boolean isAllowed;

    /**
     * The number of the last stall site. Sites count up from a hash of the method's name and type, so a site has the
     * same number in every JVM and in a replay.
     */
    private int lastSite;

    StallSiteInserter(MethodModel method, StallSites sites) {
        this.sites = sites;
        this.isAllowed = sites.areAllowedIn(method);

        ClassDesc owner = method.parent().orElseThrow().thisClass().asSymbol();
        String methodName = Descriptors.memberName(owner, method.methodName().stringValue());
        this.lastSite = (int) SplitMix.mix((methodName + method.methodType()).hashCode());
    }

    /** Emits a site. */
    void insert(CodeBuilder code) {
        if (isAllowed) {
            Hook.MAY_STALL.emitCall(code.loadConstant(takeNextNumber()));
        }
    }

    /** Emits a site if this instruction, which the caller emits next, gets one. */
    void insertIfNeededBefore(CodeBuilder code, CodeElement element) {
        if (isAllowed && sites.hasSiteBefore(element)) {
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
        code.invokestatic(Descriptors.describe(StallingCallbacks.class), factory, factoryType);
    }

    private int takeNextNumber() {
        lastSite++;
        return lastSite;
    }
}
