package bench.node.threads.rewrite;

import module java.base;
import bench.node.jvm.rewrite.bytecode.Bytecode;
import bench.node.threads.classpath.RedirectTable;

/**
 * Makes the only two changes to the JSON libraries that all nodes share (see {@link SharedLibraries}).
 *
 * <ul>
 *   <li>A serializer may stall before each element of a collection. Another thread of the node can then change the
 *       collection while it is being serialized, which is a race that the simulator should find.
 *   <li>A cache reports its creation, so that it can be cleared when a node ends.
 * </ul>
 */
final class SharedLibraryRewriter {
    private static final int NO_FLAGS = 0;

    /** The number of the stall site. All places in one class share it. */
    private final int site;

    private final boolean isSerializer;
    private final boolean isCache;

    SharedLibraryRewriter(String className) {
        this.site = className.hashCode();
        this.isSerializer = RedirectTable.STALLS_WITHIN.includes(className);
        this.isCache = RedirectTable.CACHES.includes(className);
    }

    /** Returns the rewritten class file, or the original if the class needs no change. */
    byte[] rewrite(byte[] classFile) {
        if (!isSerializer && !isCache) {
            return classFile;
        }
        return Bytecode.transformEachMethod(classFile, NO_FLAGS, this::transformFor);
    }

    private CodeTransform transformFor(CodeAttribute original) {
        MethodModel method = original.parent().orElseThrow();
        boolean createsCache = isCache && method.methodName().equalsString(ConstantDescs.INIT_NAME);
        CodeTransform insertHooks =
                (code, element) -> {
                    if (isSerializer && isCallOfNext(element)) {
                        Hook.MAY_STALL.emitCall(code.loadConstant(site));
                    } else if (createsCache && element instanceof ReturnInstruction) {
                        Hook.CREATED_CACHE.emitCall(code.aload(0)); // this
                    }
                    code.with(element);
                };
        return Bytecode.keepingFrames(original, insertHooks);
    }

    /** Whether an instruction advances an iterator. */
    private static boolean isCallOfNext(CodeElement element) {
        return element instanceof InvokeInstruction call && call.name().equalsString("next");
    }
}
