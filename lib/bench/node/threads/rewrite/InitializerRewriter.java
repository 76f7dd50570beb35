package bench.node.threads.rewrite;

import static java.lang.constant.ConstantDescs.CD_boolean;
import static java.lang.constant.ConstantDescs.MTD_void;

import module java.base;
import bench.node.jvm.rewrite.bytecode.Bytecode;
import bench.node.threads.StaticInitializers;

/**
 * Rewrites one of the {@link ResettableClasses}, so that {@link StaticInitializers} initializes it in place of the JVM,
 * and can do so again for the next node. For example, {@code class A { static final List<?> ALL = load(); }} becomes:
 *
 * <pre>
 * class A {
 *     static List&lt;?&gt; ALL;
 *     static boolean $isInitialized;
 *     static void $initialize() { $isInitialized = true; ALL = load(); }
 *     static void $reset() { $isInitialized = false; ALL = null; }
 *     static void $require$A() { Hooks.requireInitialized($isInitialized, A.class); }
 * }
 * </pre>
 *
 * <p>The last method is the class's <em>guard</em>. It is called wherever the JVM would initialize the class (JLS
 * 12.4.1): at each {@code new}, before each access to a static field, and at the start of each static method. A
 * constructor calls it, too, because reflection and method references need no {@code new}. {@code Class.forName} and
 * {@code Field.get} name their class only when they run, so a hook takes the guard's place there.
 */
public final class InitializerRewriter implements ClassTransform {
    private static final String FLAG = "$isInitialized";
    private static final int HIDDEN = ClassFile.ACC_PRIVATE | ClassFile.ACC_STATIC | ClassFile.ACC_SYNTHETIC;
    private static final int VISIBLE = ClassFile.ACC_PUBLIC | ClassFile.ACC_STATIC | ClassFile.ACC_SYNTHETIC;

    private final ResettableClasses program;
    private final ClassModel model;
    private final ClassEntry thisClass;
    private final boolean isStateful;

    private InitializerRewriter(ResettableClasses program, ClassModel model) {
        this.program = program;
        this.model = model;
        this.thisClass = model.thisClass();
        this.isStateful = program.isStateful(thisClass.asInternalName());
    }

    /** Returns the rewritten class file. This pass comes last, so that its code gets no hooks or stall sites. */
    public static byte[] rewrite(byte[] classFile, ResettableClasses program) {
        ClassModel model = Bytecode.CLASS_FILES.parse(classFile);
        return Bytecode.CLASS_FILES.transformClass(model, new InitializerRewriter(program, model));
    }

    @Override
    public void accept(ClassBuilder builder, ClassElement element) {
        switch (element) {
            case FieldModel field when isStateful && ResettableClasses.isVariable(field) ->
                    builder.transformField(field, InitializerRewriter::removeFinal);
            case MethodModel method when isStateful && ResettableClasses.isInitializer(method) -> {
                CodeAttribute code = (CodeAttribute) method.code().orElseThrow();
                CodeTransform transform = addingGuards(code, this::beginInitializer);
                builder.withMethod(
                        StaticInitializers.INITIALIZE, MTD_void, HIDDEN, copy -> copy.transformCode(code, transform));
            }
            case MethodModel method -> builder.transformMethod(method, this::rewriteMethod);
            default -> builder.with(element);
        }
    }

    private static void removeFinal(FieldBuilder field, FieldElement element) {
        if (element instanceof AccessFlags flags) {
            field.withFlags(flags.flagsMask() & ~ClassFile.ACC_FINAL);
        } else {
            field.with(element);
        }
    }

    // ---- Calls of the guards ----

    private void rewriteMethod(MethodBuilder builder, MethodElement element) {
        if (element instanceof CodeAttribute code) {
            MethodModel method = code.parent().orElseThrow();
            builder.transformCode(code, addingGuards(code, start -> guardEntry(start, method)));
        } else {
            builder.with(element);
        }
    }

    private void guardEntry(CodeBuilder code, MethodModel method) {
        if (method.flags().has(AccessFlag.STATIC) || method.methodName().equalsString(ConstantDescs.INIT_NAME)) {
            callGuardOf(thisClass, code);
        }
    }

    /** Returns a transform that emits a prologue, and then the original code with its guards. */
    private CodeTransform addingGuards(CodeAttribute original, Consumer<CodeBuilder> prologue) {
        CodeTransform guarded =
                new CodeTransform() {
                    @Override
                    public void atStart(CodeBuilder code) {
                        prologue.accept(code);
                    }

                    @Override
                    public void accept(CodeBuilder code, CodeElement element) {
                        emitWithGuard(code, element);
                    }
                };
        return Bytecode.keepingFrames(original, guarded);
    }

    private void emitWithGuard(CodeBuilder code, CodeElement element) {
        if (element instanceof FieldInstruction access && isStatic(access)) {
            // The guard is named after the declaring class, but is called through the same class as the field. The
            // caller may have no access to the former.
            ClassDesc owner = access.owner().asSymbol();
            program.declarerOf(access).ifPresent(declarer -> code.invokestatic(owner, guardName(declarer), MTD_void));
        }
        if (element instanceof InvokeInstruction call && guards(call.method())) {
            emitReflectiveCall(code, call);
            return;
        }
        code.with(element);
        if (element instanceof NewObjectInstruction creation) {
            callGuardOf(creation.className(), code); // not before, because stack map frames point at this instruction
        }
    }

    /** Whether this is a method of reflection that may initialize a class, and whose calls therefore get a hook. */
    static boolean guards(MemberRefEntry method) {
        String name = method.owner().asInternalName() + "#" + method.name().stringValue();
        return name.equals("java/lang/Class#forName") || name.equals("java/lang/reflect/Field#get");
    }

    /** The call stays where it is, because its result depends on its caller. */
    private static void emitReflectiveCall(CodeBuilder code, InvokeInstruction call) {
        if (call.name().equalsString("get")) {
            Hook.REQUIRE_DECLARER.emitCall(code.dup2().pop()); // field, owner -> field, owner, field
            code.with(call);
            return;
        }
        switch (call.typeSymbol().parameterCount()) {
            case 1 -> code.iconst_1().swap(); // name -> true, name
            case 2 -> code.iconst_0().dup_x2().pop(); // module, name -> false, module, name
            default -> code.swap().dup_x2().swap(); // name, initializes, loader -> initializes, and the same three
        }
        Hook.REQUIRE_IF.emitCall(code.with(call).dup_x1()); // initializes, class -> class, initializes, class
    }

    private static boolean isStatic(FieldInstruction access) {
        return access.opcode() == Opcode.GETSTATIC || access.opcode() == Opcode.PUTSTATIC;
    }

    /** Emits a call of a class's guard, if it has one. */
    private void callGuardOf(ClassEntry type, CodeBuilder code) {
        if (program.isStateful(type.asInternalName())) {
            code.invokestatic(type.asSymbol(), guardName(type.asInternalName()), MTD_void);
        }
    }

    private static String guardName(String internalName) {
        return "$require$" + internalName.replace('/', '$');
    }

    // ---- The new members ----

    @Override
    public void atEnd(ClassBuilder builder) {
        if (!isStateful) {
            return;
        }
        builder.withField(FLAG, CD_boolean, HIDDEN);
        builder.withMethodBody(guardName(thisClass.asInternalName()), MTD_void, VISIBLE, this::emitGuard);
        builder.withMethodBody(StaticInitializers.RESET, MTD_void, HIDDEN, this::emitReset);
        if (model.methods().stream().noneMatch(ResettableClasses::isInitializer)) {
            builder.withMethodBody(StaticInitializers.INITIALIZE, MTD_void, HIDDEN, this::emitEmptyInitializer);
        }
    }

    private void emitGuard(CodeBuilder code) {
        code.getstatic(thisClass.asSymbol(), FLAG, CD_boolean).loadConstant(thisClass.asSymbol());
        Hook.REQUIRE_INITIALIZED.emitCall(code);
        code.return_();
    }

    /** As in the JVM, a class is usable as soon as its initialization begins, and its superclass comes first. */
    private void beginInitializer(CodeBuilder code) {
        code.iconst_1().putstatic(thisClass.asSymbol(), FLAG, CD_boolean);
        callGuardOf(model.superclass().orElseThrow(), code);
    }

    private void emitEmptyInitializer(CodeBuilder code) {
        beginInitializer(code);
        code.return_();
    }

    private void emitReset(CodeBuilder code) {
        code.iconst_0().putstatic(thisClass.asSymbol(), FLAG, CD_boolean);
        for (FieldModel field : model.fields()) {
            if (ResettableClasses.isVariable(field)) {
                switch (TypeKind.from(field.fieldTypeSymbol())) {
                    case REFERENCE -> code.aconst_null();
                    case LONG -> code.lconst_0();
                    case FLOAT -> code.fconst_0();
                    case DOUBLE -> code.dconst_0();
                    default -> code.iconst_0();
                }
                code.putstatic(thisClass.asSymbol(), field.fieldName().stringValue(), field.fieldTypeSymbol());
            }
        }
        code.return_();
    }
}
