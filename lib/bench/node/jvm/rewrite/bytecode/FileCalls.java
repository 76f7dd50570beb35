package bench.node.jvm.rewrite.bytecode;

import module java.base;
import bench.node.jvm.rewrite.KillHooks;
import bench.node.jvm.rewrite.MidCallKillHooks;
import bench.node.jvm.rewrite.SyncTracker;
import bench.node.jvm.rewrite.SyncSubstitutes;

/**
 * Recognizes the calls that may change a file, and emits the bytecode that surrounds such a call with hooks.
 *
 * <p>The hooks let a node be killed between its file operations ({@link KillHooks}) or inside one
 * ({@link MidCallKillHooks}). They also remove the options that would make each write wait for the real disk
 * ({@link SyncSubstitutes}), and track the open files for simulated power failures ({@link SyncTracker}). For example,
 * {@code out.write(bytes)} becomes:
 *
 * <pre>{@code
 * KillHooks.before(out, "FileOutputStream.write");
 * out.write(bytes);
 * KillHooks.after(out, "FileOutputStream.write");
 * }</pre>
 *
 * <p>An instance stands for one call. Calls are recognized by patterns over {@code package.Class#method}. Whether a
 * stream really leads to a file is only known at run time, so the hooks check that.
 */
final class FileCalls {

    private static final String STREAM_PACKAGE = "(java\\.io|java\\.util\\.zip)\\.";
    private static final String NOT_IN_MEMORY = "(?!String|CharArray|ByteArray)";
    private static final String STREAM_CLASS = "(\\w*(OutputStream|Writer|Output)|PrintStream|RandomAccessFile)";

    /** The classes of output streams and writers, such as {@code java.io.FileWriter}, but not {@code StringWriter}. */
    private static final String STREAM = STREAM_PACKAGE + NOT_IN_MEMORY + STREAM_CLASS;

    private static final String CHANNEL = "java\\.nio\\.channels\\.(File|\\w*Byte)Channel";
    private static final String FILES = "java\\.nio\\.file\\.Files";

    /** Jackson's mappers and writers. Nodes share Jackson, which is not rewritten, so calls into it get the hooks. */
    private static final String JACKSON_MAPPER = ".*\\.jackson\\.databind\\..*(Mapper|Writer)";

    /** Matches the start of the descriptor of any class above. A quick test that rules out most calls. */
    private static final Pattern CANDIDATE_OWNER = Pattern.compile("Ljava/(io|nio|util/zip)/|.*/jackson/databind/");

    /** Matches calls that change their receiver. Syncs are missing here, because they have substitutes. */
    private static final Pattern CHANGES_RECEIVER =
            anyOf(
                    STREAM + "#(write\\w*|print\\w*|append|format|newLine|flush|close|setLength)",
                    CHANNEL + "#(write|truncate|transferFrom)",
                    "java\\.io\\.File#(createNewFile|delete|renameTo|mkdirs?)");

    /** Matches calls that change, open or wrap the first file among their arguments. */
    private static final Pattern CHANGES_ARGUMENT =
            anyOf(
                    FILES + "#(create\\w+|delete\\w*|move|copy|newOutputStream|newBufferedWriter|newByteChannel)",
                    STREAM + "#<init>",
                    CHANNEL + "#open",
                    "java\\.nio\\.channels\\.Channels#new(OutputStream|Writer)");

    /** Matches calls that open and truncate the file that is their first argument, and then write to it. */
    private static final Pattern WRITES_WHOLE_FILE = anyOf(FILES + "#write(String)?", JACKSON_MAPPER + "#writeValue");

    /** Matches the types of parameters that can stand for a file. */
    private static final Pattern FILE_TYPE = anyOf("java\\.nio\\.file\\.Path", "java\\.io\\.File", STREAM, CHANNEL);

    private static final ClassDesc KILL_HOOKS = Bytecode.describe(KillHooks.class);
    private static final ClassDesc MID_CALL_KILL_HOOKS = Bytecode.describe(MidCallKillHooks.class);
    private static final ClassDesc OPEN_OPTIONS = Bytecode.describe(OpenOption[].class);

    // The types of the hooks. They take a file as an Object, since it may be a path, a name, a stream or a channel.
    private static final MethodTypeDesc TAKES_FILE = hookType(ConstantDescs.CD_Object);
    private static final MethodTypeDesc TAKES_FILE_AND_CALL =
            hookType(ConstantDescs.CD_Object, ConstantDescs.CD_String);
    private static final MethodTypeDesc TAKES_FILE_CALL_AND_OPTIONS =
            hookType(ConstantDescs.CD_Object, ConstantDescs.CD_String, OPEN_OPTIONS);
    private static final MethodTypeDesc TAKES_RESULT_AND_FILE =
            hookType(ConstantDescs.CD_Object, ConstantDescs.CD_Object);

    private final String name;
    private final MethodTypeDesc type;

    /** Emits the call itself. */
    private final Consumer<CodeBuilder> original;

    /** The call as a scenario names it in a kill point, such as {@code Files.move} or {@code FileWriter.new}. */
    private final String displayName;

    private FileCalls(ClassDesc owner, String name, MethodTypeDesc type, Consumer<CodeBuilder> original) {
        this.name = name;
        this.type = type;
        this.original = original;
        this.displayName = owner.displayName() + "." + (isConstructor() ? "new" : name);
    }

    private static Pattern anyOf(String... alternatives) {
        return Pattern.compile(String.join("|", alternatives));
    }

    private static MethodTypeDesc hookType(ClassDesc... parameters) {
        return MethodTypeDesc.of(ConstantDescs.CD_void, parameters);
    }

    /**
     * Returns a function that emits a call together with its hooks, or empty if the call cannot change a file. The
     * emitted instructions have no branches.
     *
     * @param original emits the call without hooks
     */
    static Optional<Consumer<CodeBuilder>> withHooks(
            ClassDesc owner, String name, MethodTypeDesc type, Consumer<CodeBuilder> original) {
        if (!CANDIDATE_OWNER.matcher(owner.descriptorString()).lookingAt()) {
            return Optional.empty();
        }

        String member = qualifiedName(owner) + "#" + name;
        FileCalls call = new FileCalls(owner, name, type, original);
        if (CHANGES_RECEIVER.matcher(member).matches()) {
            return Optional.of(call::emitChangeOfReceiver);
        }
        if (WRITES_WHOLE_FILE.matcher(member).matches()) {
            return Optional.of(call::emitWriteOfWholeFile);
        }
        // The overload that copies to an OutputStream has only two parameters.
        boolean copiesToPath = member.equals("java.nio.file.Files#copy") && type.parameterCount() == 3;
        if (copiesToPath) {
            return Optional.of(call::emitCopy);
        }
        if (CHANGES_ARGUMENT.matcher(member).matches()) {
            OptionalInt fileIndex = call.findFileParameter();
            if (fileIndex.isPresent()) {
                return Optional.of(code -> call.emitChangeOfArgument(code, fileIndex.getAsInt()));
            }
        }
        return Optional.empty();
    }

    private static String qualifiedName(ClassDesc type) {
        return type.packageName() + "." + type.displayName();
    }

    /** Returns the index of the first parameter that can stand for a file. In a constructor, a string can. */
    private OptionalInt findFileParameter() {
        for (int index = 0; index < type.parameterCount(); index++) {
            ClassDesc parameter = type.parameterType(index);
            boolean isFileName = isConstructor() && parameter.equals(ConstantDescs.CD_String);
            if (isFileName || FILE_TYPE.matcher(qualifiedName(parameter)).matches()) {
                return OptionalInt.of(index);
            }
        }
        return OptionalInt.empty();
    }

    private boolean isConstructor() {
        return name.equals(ConstantDescs.INIT_NAME);
    }

    private boolean returnsObject() {
        return !type.returnType().isPrimitive(); // void counts as primitive
    }

    // ---- the four kinds of calls ----

    /** Emits a call such as {@code stream.write(bytes)} or {@code file.delete()}. */
    private void emitChangeOfReceiver(CodeBuilder code) {
        Operands arguments = Operands.popIntoLocals(code, type.parameterList());
        // Only a copy of the receiver leaves the stack, so that a NullPointerException still names its variable.
        code.dup();
        Operands receiver = Operands.popIntoLocals(code, List.of(ConstantDescs.CD_Object));

        emitKillPoint(code, "before", receiver, 0);
        if (name.equals("renameTo")) {
            emitReportOfChange(code, arguments, 0); // file.renameTo(target)
        }
        emitOriginalCall(code, arguments);
        emitKillPoint(code, "after", receiver, 0);
    }

    /** Emits a call such as {@code Files.delete(path)} or {@code new FileOutputStream(file)}. */
    private void emitChangeOfArgument(CodeBuilder code, int fileIndex) {
        Operands arguments = Operands.popIntoLocals(code, type.parameterList());
        emitKillPoint(code, "before", arguments, fileIndex);
        if (name.equals("move")) {
            emitReportOfChange(code, arguments, 1); // Files.move(source, target, options)
            arguments.loadAll();
            code.invokestatic(MID_CALL_KILL_HOOKS, "beforeMove", type.changeReturnType(ConstantDescs.CD_void));
        }

        // The hooks need a copy of the result. A constructor returns nothing, so its object is copied beforehand.
        if (isConstructor()) {
            code.dup();
        }
        emitRemovalOfSyncOptions(code, arguments);
        emitOriginalCall(code, arguments);
        if (returnsObject()) {
            code.dup();
        }

        if (isConstructor() || returnsObject()) {
            emitReportOfOpenedFile(code, arguments, fileIndex);
            arguments.load(fileIndex);
            code.invokestatic(KILL_HOOKS, "trackStream", TAKES_RESULT_AND_FILE); // consumes the copy
        }
        emitKillPoint(code, "after", arguments, fileIndex);
    }

    /** Emits a call such as {@code Files.writeString(path, text)}. The file is the first argument. */
    private void emitWriteOfWholeFile(CodeBuilder code) {
        Operands arguments = Operands.popIntoLocals(code, type.parameterList());
        arguments.load(0);
        code.loadConstant(displayName);
        int optionsIndex = type.parameterList().indexOf(OPEN_OPTIONS);
        if (optionsIndex >= 0) {
            arguments.load(optionsIndex);
        } else {
            code.iconst_0().anewarray(OPEN_OPTIONS.componentType()); // new OpenOption[0]
        }
        code.invokestatic(MID_CALL_KILL_HOOKS, "beforeWholeFileWrite", TAKES_FILE_CALL_AND_OPTIONS);

        emitRemovalOfSyncOptions(code, arguments);
        emitOriginalCall(code, arguments);
        if (returnsObject()) {
            emitReportOfOpenedFile(code, arguments, 0);
        }
    }

    /** Emits {@code Files.copy(source, target, options)}, whose source is a path or an input stream. */
    private void emitCopy(CodeBuilder code) {
        Operands arguments = Operands.popIntoLocals(code, type.parameterList());
        MethodTypeDesc takesAnySource = type.changeParameterType(0, ConstantDescs.CD_Object);
        arguments.loadAll();
        code.invokestatic(MID_CALL_KILL_HOOKS, "beforeCopy", takesAnySource.changeReturnType(ConstantDescs.CD_void));
        emitOriginalCall(code, arguments);
    }

    // ---- their parts ----

    private void emitOriginalCall(CodeBuilder code, Operands arguments) {
        arguments.loadAll();
        original.accept(code);
    }

    /** Emits a call of {@link KillHooks#before} or {@link KillHooks#after}. */
    private void emitKillPoint(CodeBuilder code, String hook, Operands operands, int fileIndex) {
        operands.load(fileIndex);
        code.loadConstant(displayName);
        code.invokestatic(KILL_HOOKS, hook, TAKES_FILE_AND_CALL);
    }

    /** Emits a call of {@link KillHooks#reportChange}. */
    private static void emitReportOfChange(CodeBuilder code, Operands arguments, int fileIndex) {
        arguments.load(fileIndex);
        code.invokestatic(KILL_HOOKS, "reportChange", TAKES_FILE);
    }

    /** Emits a call of {@link SyncTracker#afterOpen} for the result on top of the stack, which stays there. */
    private static void emitReportOfOpenedFile(CodeBuilder code, Operands arguments, int fileIndex) {
        code.dup();
        arguments.load(fileIndex);
        code.invokestatic(Bytecode.describe(SyncTracker.class), "afterOpen", TAKES_RESULT_AND_FILE);
    }

    /**
     * Emits {@code options = SyncSubstitutes.withoutSync(file, options)} for each argument that says how to open the
     * file: an array or a set of options, or the mode of a {@code RandomAccessFile}. The file is the first argument.
     */
    private void emitRemovalOfSyncOptions(CodeBuilder code, Operands arguments) {
        boolean takesMode = displayName.equals("RandomAccessFile.new");
        for (int index = 1; index < type.parameterCount(); index++) {
            ClassDesc parameter = type.parameterType(index);
            if (takesMode || parameter.equals(OPEN_OPTIONS) || parameter.equals(ConstantDescs.CD_Set)) {
                MethodTypeDesc overload = MethodTypeDesc.of(parameter, ConstantDescs.CD_Object, parameter);
                arguments.load(0);
                arguments.load(index);
                code.invokestatic(Bytecode.describe(SyncSubstitutes.class), "withoutSync", overload);
                arguments.store(index);
            }
        }
    }
}
