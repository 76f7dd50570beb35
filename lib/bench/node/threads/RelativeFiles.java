package bench.node.threads;

import module java.base;
import bench.node.jvm.rewrite.Operands;

/**
 * Keeps relative file names away from the bench's working folder, which a JVM cannot change for one node. A question
 * about such a file is answered for the folder of the node's process. Any other use needs that process.
 */
public final class RelativeFiles {
    private static final Set<ClassDesc> FILE_TYPES =
            Set.of(ThreadRedirector.describe(Path.class), ThreadRedirector.describe(File.class));
    private static final MethodTypeDesc HOOK = MethodTypeDesc.of(ConstantDescs.CD_Object, ConstantDescs.CD_Object);
    private static final Path BENCH_FOLDER = Path.of("").toAbsolutePath();

    private RelativeFiles() {}

    /** The instructions that pass the files of a call through {@link #inspect} or {@link #use}, if it has any. */
    static Optional<Consumer<CodeBuilder>> guard(ClassDesc named, String name, MethodTypeDesc type) {
        String owner = JdkCopy.originalName(named);
        String call = owner + "#" + name;
        List<ClassDesc> operands =
                (FILE_TYPES.contains(named) ? ThreadRedirector.operandsOf(owner, name, type) : type).parameterList();
        if (operands.indexOf(ConstantDescs.CD_String) == 0 && RedirectTable.OPENS_BY_NAME.has(call)
                || call.equals("java.nio.file.Files#createSymbolicLink")) { // a target is relative to its link
            return Optional.of(code -> pass(code, operands, i -> i == 0, "use"));
        } else if (Collections.disjoint(operands, FILE_TYPES)) {
            return Optional.empty();
        }
        IntPredicate isFile = i -> FILE_TYPES.contains(operands.get(i));
        if (RedirectTable.INSPECTS_FILE.has(call)) {
            return Optional.of(code -> pass(code, operands, isFile, "inspect"));
        }
        return RedirectTable.USES_FILE.has(call) || RedirectTable.SHARED.has(owner)
                ? Optional.of(code -> pass(code, operands, isFile, "use"))
                : Optional.empty();
    }

    /** Takes the operands off the stack, and puts them back with the hook's result in place of each file. */
    private static void pass(CodeBuilder code, List<ClassDesc> operands, IntPredicate isFile, String hook) {
        Operands taken = Operands.take(code, operands);
        for (int i = 0; i < operands.size(); i++) {
            taken.load(i);
            if (isFile.test(i)) {
                code.invokestatic(ThreadRedirector.describe(RelativeFiles.class), hook, HOOK)
                        .checkcast(operands.get(i));
            }
        }
    }

    /** The Path or File that this one means to the node's process. */
    public static Object inspect(Object file) {
        if (!isElsewhere(file)) {
            return file;
        }
        Path folder = ThreadedNode.current().process.folder;
        return file instanceof Path path ? folder.resolve(path) : new File(folder.toFile(), file.toString());
    }

    /** Returns this Path, File or name, or stops the node if it would reach another file than its process. */
    public static Object use(Object file) {
        if (isElsewhere(file)) {
            String log =
                    ThreadedNode.current()
                            .stack
                            .logConfiguration()
                            .map(" for a log that %s configures (to run in-process, log to stderr)"::formatted)
                            .orElse("");
            Hooks.unsupported("the relative file name \"" + file + "\"" + log);
        }
        return file;
    }

    private static boolean isElsewhere(Object file) {
        boolean isRelative =
                switch (file) {
                    case null -> false;
                    case Path path -> !path.isAbsolute() && path.getFileSystem() == FileSystems.getDefault();
                    default -> !new File(file.toString()).isAbsolute();
                };
        return isRelative
                && ThreadedNode.current() instanceof ThreadedNode node
                && !node.process.folder.equals(BENCH_FOLDER);
    }
}
