package bench.node.jvm.rewrite;

import module java.base;

/**
 * Finds the calls that may change a file, and puts the hooks of {@link KillHooks} around them. The options with which
 * they open a file go through {@link SyncSubstitutes}, and {@link SyncReports} learns what they have opened.
 */
final class FileCalls {

    private static final String STREAM =
            "(java\\.io|java\\.util\\.zip)\\.(?!String|CharArray|ByteArray)"
                    + "(\\w*(OutputStream|Writer|Output)|PrintStream|RandomAccessFile)";
    private static final String CHANNEL = "java\\.nio\\.channels\\.(File|\\w*Byte)Channel";
    private static final String FILES = "java\\.nio\\.file\\.Files";

    /** Jackson is shared between nodes, and not rewritten. */
    private static final String MAPPER = ".*\\.jackson\\.databind\\..*(Mapper|Writer)";

    private static final Pattern OWNER = Pattern.compile("Ljava/(io|nio|util/zip)/|.*/jackson/databind/");

    /** Calls that change their receiver. A sync has a substitute instead. */
    private static final Pattern ON_RECEIVER =
            Pattern.compile(
                    String.join(
                            "|",
                            STREAM + "#(write\\w*|print\\w*|append|format|newLine|flush|close|setLength)",
                            CHANNEL + "#(write|truncate|transferFrom)",
                            "java\\.io\\.File#(createNewFile|delete|renameTo|mkdirs?)"));

    /** Calls that change, open or wrap the first file among their arguments. */
    private static final Pattern ON_ARGUMENT =
            Pattern.compile(
                    String.join(
                            "|",
                            FILES
                                    + "#(create\\w+|delete\\w*|move|copy|newOutputStream|newBufferedWriter|newByteChannel)",
                            STREAM + "#<init>",
                            CHANNEL + "#open",
                            "java\\.nio\\.channels\\.Channels#new(OutputStream|Writer)"));

    /** Calls that open and truncate the file that is their first argument, and then write to it. */
    private static final Pattern REWRITES = Pattern.compile(FILES + "#write(String)?|" + MAPPER + "#writeValue");

    private static final Pattern FILE =
            Pattern.compile("java\\.nio\\.file\\.Path|java\\.io\\.File|" + STREAM + "|" + CHANNEL);

    private static final ClassDesc HOOKS = Redirects.describe(KillHooks.class);
    private static final ClassDesc OPTIONS = Redirects.describe(OpenOption[].class);
    private static final MethodTypeDesc OF_FILE_AND_CALL =
            MethodTypeDesc.of(ConstantDescs.CD_void, ConstantDescs.CD_Object, ConstantDescs.CD_String);
    private static final MethodTypeDesc OF_RESULT_AND_FILE =
            OF_FILE_AND_CALL.changeParameterType(1, ConstantDescs.CD_Object);

    private final String name;
    private final MethodTypeDesc type;
    private final Consumer<CodeBuilder> original;

    /** The call as a scenario names it. */
    private final String shown;

    private FileCalls(ClassDesc owner, String name, MethodTypeDesc type, Consumer<CodeBuilder> original) {
        this.name = name;
        this.type = type;
        this.original = original;
        this.shown = owner.displayName() + "." + (isConstructor() ? "new" : name);
    }

    /** The instructions that make this call with its hooks, if it needs any. They have no branches. */
    static Optional<Consumer<CodeBuilder>> hooked(
            ClassDesc owner, String name, MethodTypeDesc type, Consumer<CodeBuilder> original) {
        if (!OWNER.matcher(owner.descriptorString()).lookingAt()) {
            return Optional.empty();
        }
        String member = nameOf(owner) + "#" + name;
        FileCalls call = new FileCalls(owner, name, type, original);
        if (ON_RECEIVER.matcher(member).matches()) {
            return Optional.of(call::onReceiver);
        } else if (REWRITES.matcher(member).matches()) {
            return Optional.of(call::rewriting);
        } else if (member.equals("java.nio.file.Files#copy") && type.parameterCount() == 3) { // not to a stream
            return Optional.of(call::copying);
        } else if (ON_ARGUMENT.matcher(member).matches()) {
            return call.fileArgument().map(index -> code -> call.onArgument(code, index));
        }
        return Optional.empty();
    }

    private static String nameOf(ClassDesc type) {
        return type.packageName() + "." + type.displayName();
    }

    /** A constructor may take the name of a file. */
    private Optional<Integer> fileArgument() {
        return IntStream.range(0, type.parameterCount())
                .boxed()
                .filter(index ->
                        FILE.matcher(nameOf(type.parameterType(index))).matches()
                                || isConstructor() && type.parameterType(index).equals(ConstantDescs.CD_String))
                .findFirst();
    }

    private boolean isConstructor() {
        return name.equals(ConstantDescs.INIT_NAME);
    }

    /** The receiver stays on the stack, so that a {@code NullPointerException} still names its variable. */
    private void onReceiver(CodeBuilder code) {
        Operands arguments = Operands.take(code, type.parameterList());
        Operands receiver = Operands.take(code.dup(), List.of(ConstantDescs.CD_Object));
        hook(receiver.load(0), "before");
        reportTargetOfMove(arguments, 0);
        arguments.loadAll();
        original.accept(code);
        hook(receiver.load(0), "after");
    }

    private void onArgument(CodeBuilder code, int file) {
        Operands arguments = Operands.take(code, type.parameterList());
        hook(arguments.load(file), "before");
        reportTargetOfMove(arguments, 1);
        if (name.equals("move")) {
            arguments.loadAll();
            code.invokestatic(HOOKS, "insideMove", type.changeReturnType(ConstantDescs.CD_void));
        }
        if (isConstructor()) {
            code.dup();
        }
        removeSyncOptions(code, arguments);
        arguments.loadAll();
        original.accept(code);
        if (!type.returnType().isPrimitive()) {
            code.dup();
        }
        if (isConstructor() || !type.returnType().isPrimitive()) {
            reportOpened(code, arguments, file);
            arguments.load(file).invokestatic(HOOKS, "made", OF_RESULT_AND_FILE);
        }
        hook(arguments.load(file), "after");
    }

    private void rewriting(CodeBuilder code) {
        Operands arguments = Operands.take(code, type.parameterList());
        arguments.load(0).loadConstant(shown);
        if (type.parameterList().contains(OPTIONS)) {
            arguments.load(type.parameterList().indexOf(OPTIONS));
        } else {
            code.iconst_0().anewarray(OPTIONS.componentType());
        }
        code.invokestatic(HOOKS, "beforeRewrite", OF_FILE_AND_CALL.insertParameterTypes(2, OPTIONS));
        removeSyncOptions(code, arguments);
        arguments.loadAll();
        original.accept(code);
        if (!type.returnType().isPrimitive()) {
            reportOpened(code, arguments, 0);
        }
    }

    /** The result of the call stays on the stack. */
    private static void reportOpened(CodeBuilder code, Operands arguments, int file) {
        code.dup();
        arguments.load(file).invokestatic(Redirects.describe(SyncReports.class), "opened", OF_RESULT_AND_FILE);
    }

    private void copying(CodeBuilder code) {
        Operands arguments = Operands.take(code, type.parameterList());
        arguments.loadAll();
        code.invokestatic(
                HOOKS,
                "beforeCopy",
                type.changeParameterType(0, ConstantDescs.CD_Object).changeReturnType(ConstantDescs.CD_void));
        arguments.loadAll();
        original.accept(code);
    }

    private void removeSyncOptions(CodeBuilder code, Operands arguments) {
        for (int index = 1; index < type.parameterCount(); index++) {
            ClassDesc options = type.parameterType(index);
            boolean isMode = shown.equals("RandomAccessFile.new");
            if (isMode || options.equals(OPTIONS) || options.equals(ConstantDescs.CD_Set)) {
                arguments.load(0);
                arguments.load(index);
                code.invokestatic(
                        Redirects.describe(SyncSubstitutes.class),
                        "withoutSync",
                        MethodTypeDesc.of(options, ConstantDescs.CD_Object, options));
                arguments.store(index);
            }
        }
    }

    private void reportTargetOfMove(Operands arguments, int target) {
        if (name.equals("move") || name.equals("renameTo")) {
            arguments.load(target).invokestatic(HOOKS, "changes", OF_FILE_AND_CALL.dropParameterTypes(1, 2));
        }
    }

    private void hook(CodeBuilder withFile, String hook) {
        withFile.loadConstant(shown).invokestatic(HOOKS, hook, OF_FILE_AND_CALL);
    }
}
