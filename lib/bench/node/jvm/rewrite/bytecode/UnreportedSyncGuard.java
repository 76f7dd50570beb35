package bench.node.jvm.rewrite.bytecode;

import module java.base;
import bench.node.jvm.rewrite.SyncTracker;

/**
 * Recognizes the calls through which a node could sync a file without the simulator noticing, and inserts a hook of
 * {@link SyncTracker} before each of them.
 *
 * <p>A direct call such as {@code channel.force(true)} is replaced by a substitute that reports the sync. The same call
 * through {@code Method.invoke} is not. Without the hook, a power failure would drop data that the node has synced.
 */
final class UnreportedSyncGuard {

    // The patterns match "package.Class#method", such as "java.nio.channels.AsynchronousFileChannel#open".
    private static final String OPENS_ASYNCHRONOUS_CHANNEL = "java\\.nio\\.channels\\.AsynchronousFileChannel#open";
    private static final String OPENS_WITH_LOW_LEVEL_API =
            "java\\.nio\\.file\\.(spi\\.FileSystemProvider|SecureDirectoryStream)#new\\w*(Channel|OutputStream)";
    private static final String LINKS_NATIVE_FUNCTION = "java\\.lang\\.foreign\\.Linker#downcallHandle";

    /**
     * Matches the calls after which a node can sync at any time without a report. They open a file in a way that
     * bypasses {@code SyncSubstitutes}, or give access to native functions such as {@code fsync}.
     */
    private static final Pattern BYPASSING_CALL =
            Pattern.compile(
                    String.join("|", OPENS_ASYNCHRONOUS_CHANNEL, OPENS_WITH_LOW_LEVEL_API, LINKS_NATIVE_FUNCTION));

    /** Matches {@code Method.invoke} and the {@code invoke} methods of a {@code MethodHandle}. */
    private static final Pattern REFLECTIVE_CALL =
            Pattern.compile("java\\.lang\\.(reflect\\.Method#invoke|invoke\\.MethodHandle#invoke\\w*)");

    private static final ClassDesc SYNC_TRACKER = Bytecode.describe(SyncTracker.class);
    private static final MethodTypeDesc TAKES_CALLEE =
            MethodTypeDesc.of(ConstantDescs.CD_void, ConstantDescs.CD_Object);

    private UnreportedSyncGuard() {}

    /**
     * Returns the instructions to insert before a call that may lead to an unreported sync, or empty for any other
     * call. The instructions leave the operands as they are.
     */
    static Optional<Consumer<CodeBuilder>> before(ClassDesc owner, String name, MethodTypeDesc type) {
        if (!owner.descriptorString().startsWith("Ljava/")) {
            return Optional.empty();
        }
        String member = owner.packageName() + "." + owner.displayName() + "#" + name;
        if (BYPASSING_CALL.matcher(member).matches()) {
            return Optional.of(code -> code.invokestatic(SYNC_TRACKER, "beforeBypassingCall", ConstantDescs.MTD_void));
        }
        if (REFLECTIVE_CALL.matcher(member).matches()) {
            return Optional.of(code -> emitReportOfReflection(code, type));
        }
        return Optional.empty();
    }

    /** Emits a call of {@link SyncTracker#beforeReflectiveCall} with the receiver, which lies below the arguments. */
    private static void emitReportOfReflection(CodeBuilder code, MethodTypeDesc type) {
        Operands arguments = Operands.popIntoLocals(code, type.parameterList());
        code.dup();
        code.invokestatic(SYNC_TRACKER, "beforeReflectiveCall", TAKES_CALLEE);
        arguments.loadAll();
    }
}
