package bench.node.threads.rewrite;

import module java.base;
import bench.node.jvm.rewrite.bytecode.Bytecode;
import bench.node.jvm.rewrite.bytecode.Operands;
import bench.node.threads.classpath.JdkCopyNames;
import bench.node.threads.classpath.RedirectTable;
import bench.node.threads.substitute.RelativeFiles;

/**
 * Makes a call that takes a file pass that file through {@link RelativeFiles} first, because a relative name would
 * otherwise be resolved against the bench's working directory, and not against the node's.
 *
 * <p>For example, {@code Files.exists(path)} becomes {@code Files.exists(RelativeFiles.inspect(path))}, and
 * {@code new FileReader(name)} becomes {@code new FileReader(RelativeFiles.use(name))}.
 */
final class RelativeFileGuard {
    private static final Set<ClassDesc> FILE_TYPES =
            Set.of(Bytecode.describe(Path.class), Bytecode.describe(File.class));

    private static final ClassDesc RELATIVE_FILES = Bytecode.describe(RelativeFiles.class);
    private static final MethodTypeDesc HOOK_TYPE = MethodTypeDesc.of(ConstantDescs.CD_Object, ConstantDescs.CD_Object);

    private RelativeFileGuard() {}

    /** Returns the instructions to insert before a call, or empty if the call touches no file. */
    static Optional<Consumer<CodeBuilder>> before(ClassDesc owner, String name, MethodTypeDesc type) {
        String ownerName = JdkCopyNames.originalName(owner);
        String callee = ownerName + "#" + name;
        // The receiver matters only if it is a file itself, as in file.exists().
        MethodTypeDesc signature = FILE_TYPES.contains(owner) ? Descriptors.operandsOf(ownerName, name, type) : type;
        List<ClassDesc> operands = signature.parameterList();

        boolean startsWithString = !operands.isEmpty() && operands.getFirst().equals(ConstantDescs.CD_String);
        boolean opensByName = startsWithString && RedirectTable.OPENS_BY_NAME.includes(callee);
        // The second argument, the link's target, is relative to the link and not to the working directory.
        boolean createsLink = callee.equals("java.nio.file.Files#createSymbolicLink");
        if (opensByName || createsLink) {
            return Optional.of(code -> passThroughHook(code, operands, index -> index == 0, "use"));
        }

        if (Collections.disjoint(operands, FILE_TYPES)) {
            return Optional.empty();
        }
        IntPredicate isFile = index -> FILE_TYPES.contains(operands.get(index));
        if (RedirectTable.INSPECTS_FILE.includes(callee)) {
            return Optional.of(code -> passThroughHook(code, operands, isFile, "inspect"));
        }
        if (RedirectTable.USES_FILE.includes(callee) || RedirectTable.SHARED.includes(ownerName)) {
            return Optional.of(code -> passThroughHook(code, operands, isFile, "use"));
        }
        return Optional.empty();
    }

    /**
     * Emits instructions that replace each file on the operand stack by what a hook returns for it.
     *
     * @param isFile whether the operand with this index is a file
     * @param hook the name of a method of {@link RelativeFiles}
     */
    private static void passThroughHook(CodeBuilder code, List<ClassDesc> types, IntPredicate isFile, String hook) {
        Operands operands = Operands.popIntoLocals(code, types);
        for (int i = 0; i < types.size(); i++) {
            operands.load(i);
            if (isFile.test(i)) {
                code.invokestatic(RELATIVE_FILES, hook, HOOK_TYPE);
                code.checkcast(types.get(i));
            }
        }
    }
}
