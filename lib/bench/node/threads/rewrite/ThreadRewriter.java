package bench.node.threads.rewrite;

import module java.base;
import bench.node.jvm.rewrite.ClassRewriter;
import bench.node.threads.RedirectTable;
import bench.node.threads.ThreadedNode;
import bench.rules.Rule;

/**
 * Rewrites a class for simulated threads: it renames the copied classes, adds hooks, and redirects calls.
 *
 * @param isOwn whether the class with this name is the program's, and not a library's
 */
public record ThreadRewriter(ClassHierarchy hierarchy, Set<Rule> rules, Predicate<String> isOwn) {
    private static final ClassFile FILES = ClassFile.of(ClassFile.StackMapsOption.DROP_STACK_MAPS);

    /** Whose class it is. */
    public enum Part {
        JDK,
        LIBRARY,
        PROGRAM,
        /** The program's, in a replay. */
        PROBED_PROGRAM;

        boolean isOwn() {
            return this == PROGRAM || this == PROBED_PROGRAM;
        }
    }

    boolean follows(Rule rule) {
        return rules.contains(rule);
    }

    public byte[] rewrite(String name, byte[] classFile, Part part) {
        StallSites sites = new StallSites(this, part);
        ThreadRedirector redirector = new ThreadRedirector(this, name, part, sites);
        try {
            byte[] hooked =
                    transformCode(
                            JdkCopy.rename(name, classFile, rules),
                            ClassFile.ACC_SYNCHRONIZED,
                            code -> new StandardFileRewriter().andThen(new HookInserter(code, redirector)));
            byte[] redirected = ClassRewriter.with(redirector, hooked, part == Part.PROBED_PROGRAM);
            return part == Part.JDK ? redirected : redirectInterfaceCalls(redirected, redirector);
        } catch (IllegalArgumentException e) { // such as a method that has grown too long
            throw ThreadedNode.current()
                    .scheduler
                    .refuseAndUnwind(
                            "has the class %s, which cannot be rewritten (%s)".formatted(name, e.getMessage()));
        }
    }

    private static byte[] redirectInterfaceCalls(byte[] classFile, ThreadRedirector redirector) {
        ClassModel model = FILES.parse(classFile);
        InterfaceCalls calls = new InterfaceCalls(model, redirector);
        return calls.areNeeded() ? FILES.transformClass(model, calls) : classFile;
    }

    /** A shared library only reports its caches, and lets a thread stall before each step of some iterators. */
    static byte[] rewriteShared(String name, byte[] classFile) {
        boolean hasStalls = RedirectTable.STALLS_WITHIN.has(name);
        boolean isCache = RedirectTable.CACHES.has(name);
        if (!hasStalls && !isCache) {
            return classFile;
        }
        return transformCode(
                classFile,
                0,
                original -> {
                    boolean isConstructor =
                            original.parent().orElseThrow().methodName().equalsString(ConstantDescs.INIT_NAME);
                    CodeTransform hooks =
                            (code, element) -> {
                                if (hasStalls
                                        && element instanceof InvokeInstruction call
                                        && call.name().equalsString("next")) {
                                    HookInserter.call(code.loadConstant(name.hashCode()), "mayStall", "(I)V");
                                } else if (isCache && isConstructor && element instanceof ReturnInstruction) {
                                    HookInserter.call(code.aload(0), "createdCache", "(Ljava/lang/Object;)V");
                                }
                                code.with(element);
                            };
                    return hooks.andThen(
                            CodeTransform.endHandler(code -> HookInserter.keepFrames(code, original, List.of())));
                });
    }

    private static byte[] transformCode(
            byte[] classFile, int droppedFlags, Function<CodeAttribute, CodeTransform> transform) {
        return FILES.transformClass(
                FILES.parse(classFile),
                ClassTransform.transformingMethods((method, element) -> {
                    switch (element) {
                        case AccessFlags flags -> method.withFlags(flags.flagsMask() & ~droppedFlags);
                        case CodeAttribute code -> method.transformCode(code, transform.apply(code));
                        default -> method.with(element);
                    }
                }));
    }
}
