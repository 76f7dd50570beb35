package bench.node.threads.rewrite;

import module java.base;
import bench.node.jvm.rewrite.bytecode.Bytecode;
import bench.node.threads.substitute.StandardFiles;

/**
 * Rewrites {@code new FileOutputStream(FileDescriptor.out)} to {@link StandardFiles#out()}, and likewise for stdin and
 * stderr. Otherwise the program would open the bench's own standard streams.
 *
 * <p>The expression compiles to four instructions. The last two identify it, and are replaced:
 *
 * <pre>
 * new FileOutputStream                    new FileOutputStream
 * dup                                     dup
 * getstatic FileDescriptor.out            pop2
 * invokespecial FileOutputStream.&lt;init&gt;   invokestatic StandardFiles.out
 * </pre>
 */
final class StandardFileRewriter implements CodeTransform {
    private static final ClassDesc FILE_DESCRIPTOR = Bytecode.describe(FileDescriptor.class);
    private static final ClassDesc STANDARD_FILES = Bytecode.describe(StandardFiles.class);

    /** The previous instruction if it loads a standard file descriptor, or else null. It has not been emitted yet. */
    private FieldInstruction pendingLoad;

    @Override
    public void accept(CodeBuilder code, CodeElement element) {
        if (pendingLoad != null) {
            FieldInstruction load = pendingLoad;
            pendingLoad = null;

            String name = load.name().stringValue(); // "in", "out" or "err"
            ClassDesc stream = Bytecode.describe(name.equals("in") ? FileInputStream.class : FileOutputStream.class);
            if (element instanceof InvokeInstruction constructor && constructor.owner().matches(stream)) {
                code.pop2(); // the uninitialized stream and its duplicate
                code.invokestatic(STANDARD_FILES, name, MethodTypeDesc.of(stream));
                return;
            }
            code.with(load);
        }

        if (element instanceof FieldInstruction load && load.owner().matches(FILE_DESCRIPTOR)) {
            pendingLoad = load;
        } else {
            code.with(element);
        }
    }
}
