package bench.node.jvm.rewrite.bytecode;

import module java.base;
import bench.finding.Frame;
import bench.node.jvm.rewrite.NodeLocalRandom;
import bench.node.jvm.rewrite.RandomSubstitutes;
import java.lang.classfile.Attributes;

/**
 * Rewrites one class of an in-process node, so that the simulator controls the class's calls of the JDK.
 *
 * <p>The code of a method passes through up to three transforms, in this order:
 *
 * <ol>
 *   <li>In the replay of a failure, a {@link LineProbeInserter} or an {@link InitializerProbeInserter} makes the code
 *       report what it executes.
 *   <li>The {@link CallRewriter} redirects calls of the JDK, and adds hooks to file operations.
 *   <li>The {@link LoopCounterInserter} lets the simulator stop an endless loop.
 * </ol>
 *
 * <p>Line numbers and local variables stay as they are, so stack traces and breakpoints work. The stack maps are
 * carried over, because computing new ones would need the optional dependencies of every library. Therefore no
 * transform may insert a branch.
 */
public final class ClassRewriter implements ClassTransform {

    private static final MethodTypeDesc HASH_CODE_TYPE = MethodTypeDesc.of(ConstantDescs.CD_int);
    private static final TypeRenamer RANDOM_RENAMER = TypeRenamer.of(ThreadLocalRandom.class, NodeLocalRandom.class);

    /** How much of a class is rewritten. */
    public enum Scope {
        /** Only redirects calls. For the libraries of a script. */
        CALLS_ONLY,
        /** Redirects calls, counts loops, reports {@code synchronized} blocks, and replaces the default hash code. */
        FULL,
        /** Like {@link #FULL}, and adds the probes for the replay of a failure. */
        FULL_WITH_PROBES
    }

    private final ClassModel model;
    private final Redirector redirector;
    private final Scope scope;
    private final CallRewriter calls;
    private final boolean hasRedirectedCalls;

    private ClassRewriter(byte[] classFile, Redirector redirector, Scope scope) {
        this.model = Bytecode.CLASS_FILES.parse(RANDOM_RENAMER.rename(classFile));
        this.redirector = redirector;
        this.scope = scope;
        this.calls = new CallRewriter(model, redirector);
        this.hasRedirectedCalls = calls.hasRedirectedCalls();
    }

    /** Returns the rewritten class file. */
    public static byte[] rewrite(byte[] classFile, Redirector redirector, Scope scope) {
        ClassRewriter rewriter = new ClassRewriter(classFile, redirector, scope);
        return Bytecode.CLASS_FILES.transformClass(rewriter.model, rewriter);
    }

    @Override
    public void accept(ClassBuilder builder, ClassElement element) {
        if (element instanceof Superclass parent) {
            builder.withSuperclass(redirector.instantiated(parent.superclassEntry().asSymbol()));
        } else if (element instanceof MethodModel method) {
            builder.transformMethod(method, this::rewriteMethod);
        } else {
            builder.with(element);
        }
    }

    private void rewriteMethod(MethodBuilder method, MethodElement element) {
        if (!(element instanceof CodeAttribute code)) {
            method.with(element);
            return;
        }

        boolean isFull = scope != Scope.CALLS_ONLY;
        boolean countsLoops = isFull && !BackwardJumps.loopHeads(code).isEmpty();
        boolean reportsMonitors = isFull && code.elementStream().anyMatch(MonitorInstruction.class::isInstance);
        Optional<CodeTransform> probes = scope == Scope.FULL_WITH_PROBES ? probesFor(code) : Optional.empty();
        boolean needsRewriting = hasRedirectedCalls || countsLoops || reportsMonitors || probes.isPresent();
        if (!needsRewriting) {
            method.with(element);
            return;
        }

        CodeTransform transform = Bytecode.keepingFrames(code, calls);
        if (probes.isPresent()) {
            transform = probes.get().andThen(transform);
        }
        if (countsLoops) {
            transform = transform.andThen(new LoopCounterInserter(code));
        }
        method.transformCode(code, transform);
    }

    /** Returns the probes for a method. There are none if the compiler generated it, or its source file is unknown. */
    private Optional<CodeTransform> probesFor(CodeAttribute code) {
        MethodModel method = code.parent().orElseThrow();
        if (InitializerProbeInserter.isInitializer(method)) {
            return Optional.of(new InitializerProbeInserter(model));
        }

        Optional<SourceFileAttribute> source = model.findAttribute(Attributes.sourceFile());
        if (source.isEmpty() || GeneratedMethods.isGenerated(model, method)) {
            return Optional.empty();
        }
        String file = Frame.fileOf(model.thisClass().asInternalName(), source.get().sourceFile().stringValue());
        return Optional.of(new LineProbeInserter(file, code));
    }

    @Override
    public void atEnd(ClassBuilder builder) {
        calls.addBridges(builder);
        if (scope == Scope.FULL_WITH_PROBES) {
            new InitializerProbeInserter(model).addIfMissing(builder);
        }
        if (scope != Scope.CALLS_ONLY && hasDefaultHashCode()) {
            int flags = ClassFile.ACC_PUBLIC | ClassFile.ACC_SYNTHETIC;
            builder.withMethodBody("hashCode", HASH_CODE_TYPE, flags, ClassRewriter::emitSeededHashCode);
        }
    }

    /** Whether the class directly extends {@code Object}, and inherits a hash code that differs from run to run. */
    private boolean hasDefaultHashCode() {
        if (model.flags().has(AccessFlag.INTERFACE)) {
            return false;
        }
        boolean extendsObject = model.superclass().orElseThrow().matches(ConstantDescs.CD_Object);
        return extendsObject && model.methods().stream().noneMatch(ClassRewriter::isHashCode);
    }

    private static boolean isHashCode(MethodModel method) {
        return method.methodName().equalsString("hashCode") && method.methodTypeSymbol().equals(HASH_CODE_TYPE);
    }

    /** Emits {@code return RandomSubstitutes.identityHashCode(this)}. */
    private static void emitSeededHashCode(CodeBuilder code) {
        MethodTypeDesc type = MethodTypeDesc.of(ConstantDescs.CD_int, ConstantDescs.CD_Object);
        code.aload(0);
        code.invokestatic(Bytecode.describe(RandomSubstitutes.class), "identityHashCode", type);
        code.ireturn();
    }
}
