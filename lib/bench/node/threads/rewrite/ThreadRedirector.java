package bench.node.threads.rewrite;

import module java.base;
import bench.node.jvm.rewrite.NodeLocalRandom;
import bench.node.jvm.rewrite.Redirector;
import bench.node.threads.JdkCopyNames;
import bench.node.threads.NodeThread;
import bench.node.threads.RedirectTable;
import bench.node.threads.substitute.JdkSubstitutes;
import bench.node.threads.substitute.ParallelStreams;
import bench.node.threads.substitute.SystemSubstitutes;
import bench.node.threads.substitute.ThreadSubstitutes;
import bench.node.threads.substitute.UnsafeSubstitutes;
import bench.rules.Rule;

/**
 * Redirects the calls that {@code redirects.txt} names, besides those that are redirected for every script.
 *
 * @param caller the name of the class that is rewritten
 */
record ThreadRedirector(ThreadRewriter rewriter, String caller, ThreadRewriter.Part part, StallSites sites)
        implements Redirector {
    private static final ClassDesc THREAD = Descriptors.describe(Thread.class);
    private static final MethodTypeDesc INIT_CAUSE =
            MethodTypeDesc.of(ConstantDescs.CD_Throwable, ConstantDescs.CD_Throwable);
    private static final Map<String, List<Method>> SUBSTITUTES =
            Stream.of(
                            ThreadSubstitutes.class,
                            SystemSubstitutes.class,
                            ParallelStreams.class,
                            JdkSubstitutes.class,
                            UnsafeSubstitutes.class)
                    .flatMap(type -> Stream.of(type.getDeclaredMethods()))
                    .filter(method -> Modifier.isPublic(method.getModifiers()))
                    .collect(Collectors.groupingBy(Method::getName));

    /** A call of one of these may name a subclass as its owner. */
    private static final Set<String> INHERITED =
            Set.of(
                    "wait",
                    "notify",
                    "notifyAll",
                    "sleep",
                    "threadId",
                    "getId",
                    "currentThread",
                    "join",
                    "isAlive",
                    "isVirtual",
                    "interrupted",
                    "yield",
                    "onSpinWait",
                    "holdsLock",
                    "setDaemon",
                    "startVirtualThread",
                    "getDefaultUncaughtExceptionHandler",
                    "setDefaultUncaughtExceptionHandler");

    /** One thread runs at a time, so Unsafe's orderings of memory are all the same. */
    private static final Pattern MEMORY_ORDER = Pattern.compile("Acquire$|Release$|Opaque$|Volatile$|Plain$");

    @Override
    public ClassDesc instantiated(ClassDesc type) {
        return type.equals(THREAD) ? Descriptors.describe(NodeThread.class) : Redirector.super.instantiated(type);
    }

    @Override
    public Optional<Consumer<CodeBuilder>> find(ClassDesc named, String name, MethodTypeDesc type) {
        String owner = ownerOf(named, name, type);
        String call = owner + "#" + name;
        if (!owner.startsWith("java.") && !owner.startsWith("jdk.")) {
            return Optional.empty();
        } else if (named.equals(THREAD) && name.equals(ConstantDescs.INIT_NAME)) {
            return Optional.of(code -> code.invokespecial(instantiated(THREAD), name, type));
        } else if (RedirectTable.TAKES_CAUSE.has(call) && type.parameterCount() == 2) {
            return Optional.of(code ->
                    code.dup_x2()
                            .pop() // the cause goes below the receiver and the message
                            .invokespecial(named, name, type.dropParameterTypes(1, 2))
                            .invokevirtual(named, "initCause", INIT_CAUSE)
                            .checkcast(named));
        } else if (RedirectTable.CALLED_IN_COPY.has(call)) {
            return Optional.of(code -> code.invokestatic(ClassDesc.of(JdkCopyNames.copyName(owner)), name, type));
        } else if (RedirectTable.IGNORED.has(call)) {
            return Optional.of(code -> ignore(code, Descriptors.operandsOf(owner, name, type)));
        } else if (RedirectTable.SUBSTITUTED.has(call)) {
            return substitute(name, Descriptors.operandsOf(owner, name, type));
        }
        return Redirector.super.find(ClassDesc.of(owner), name, type);
    }

    @Override
    public Optional<Consumer<CodeBuilder>> guard(ClassDesc owner, String name, MethodTypeDesc type) {
        Optional<Consumer<CodeBuilder>> guard = RelativeFileGuard.before(owner, name, type);
        if (guard.isEmpty() && part != ThreadRewriter.Part.JDK && rewriter.follows(Rule.SIMULATE_JDK_MONITORS)) {
            guard = StreamMonitorGuard.before(owner, name, type);
        }
        if (guard.isEmpty() && rewriter.follows(Rule.EXACT_FALLBACK)) {
            guard = ParallelStreamGuard.before(owner, name, type);
        }
        return guard;
    }

    /** Gives a method reference the hooks that {@link HookInserter} gives a direct call. */
    @Override
    public Optional<Consumer<CodeBuilder>> beforeReferenced(ClassDesc owner, String name, MethodTypeDesc type) {
        Optional<Consumer<CodeBuilder>> refusal = refusal(owner, name, type).filter(_ -> checksReferencesWhenCalled());
        if (refusal.isPresent() || !sites.isBeforeCall(owner, name, type) || hasSerializableLambda()) {
            return refusal;
        }
        int site = (caller + owner.descriptorString() + name).hashCode();
        return Optional.of(code -> HookInserter.call(code.loadConstant(site), "mayStall", "(I)V"));
    }

    /** Such a lambda is found again by the method that it refers to, so that must stay. */
    private boolean hasSerializableLambda() {
        return rewriter.hierarchy()
                .declarer(
                        caller,
                        "$deserializeLambda$",
                        MethodTypeDesc.of(ConstantDescs.CD_Object, Descriptors.describe(SerializedLambda.class)))
                .isPresent();
    }

    /** Otherwise, a node needs a process as soon as it makes a reference to an unsupported method. */
    boolean checksReferencesWhenCalled() {
        return rewriter.follows(Rule.EXACT_FALLBACK);
    }

    /** The instructions that stop a node before this call, if it needs a process for it. */
    Optional<Consumer<CodeBuilder>> refusal(ClassDesc named, String name, MethodTypeDesc type) {
        String owner = JdkCopyNames.originalName(named);
        boolean isForLogging = RedirectTable.SUPPORTED_FOR_LOGGING.has(owner + "#" + name);
        if (owner.equals(caller)
                || isForLogging && rewriter.follows(Rule.LOGGING_IN_JVM)
                || !isUnsupported(named, name, type)) {
            return Optional.empty();
        }
        String shown =
                named.displayName()
                        + (name.equals(ConstantDescs.INIT_NAME) ? "" : "." + name)
                        + (isForLogging ? " (which runs in-process from --sim-version 3 on)" : "")
                        + (part == ThreadRewriter.Part.LIBRARY ? " through " + caller : "");
        return Optional.of(code -> HookInserter.call(code.loadConstant(shown), "unsupported", "(Ljava/lang/String;)V"));
    }

    private boolean isUnsupported(ClassDesc named, String name, MethodTypeDesc type) {
        String owner = JdkCopyNames.originalName(named);
        String call = owner + "#" + name;
        // A VarHandle or a MethodHandle takes any signature.
        boolean isOfRealJdk = named.descriptorString().startsWith("Ljava/") && !owner.startsWith("java.lang.invoke.");
        return RedirectTable.UNSUPPORTED.has(call)
                || isOfRealJdk && JdkCopyNames.mentionsCopy(type)
                || RedirectTable.SUBSTITUTED.has(call) && find(named, name, type).isEmpty();
    }

    private String ownerOf(ClassDesc named, String name, MethodTypeDesc type) {
        ClassHierarchy hierarchy = rewriter.hierarchy();
        String owner = JdkCopyNames.originalName(named);
        if (owner.equals(NodeLocalRandom.class.getName())) { // ClassRewriter has renamed it
            return ThreadLocalRandom.class.getName();
        } else if (name.equals("parallelStream")) {
            return hierarchy.declarer(owner, name, type).orElse(Collection.class.getName());
        }
        return INHERITED.contains(name) ? hierarchy.declarer(owner, name, type).orElse(owner) : owner;
    }

    private static void ignore(CodeBuilder code, MethodTypeDesc operands) {
        operands.parameterList()
                .reversed()
                .forEach(operand ->
                        code.with(
                                StackInstruction.of(
                                        TypeKind.from(operand).slotSize() == 2 ? Opcode.POP2 : Opcode.POP)));
        if (operands.returnType().equals(ConstantDescs.CD_boolean)) {
            code.iconst_0();
        } else if (!operands.returnType().isPrimitive()) {
            code.aconst_null();
        }
    }

    /** The call of the substitute that takes these operands, if there is one. */
    static Optional<Consumer<CodeBuilder>> substitute(String name, MethodTypeDesc operands) {
        String plain = MEMORY_ORDER.matcher(name).replaceFirst("").replace("weakCompare", "compare");
        return SUBSTITUTES.getOrDefault(plain, List.of()).stream()
                .filter(method -> takes(method, operands))
                .findFirst()
                .map(method ->
                        code -> {
                            code.invokestatic(
                                    Descriptors.describe(method.getDeclaringClass()),
                                    plain,
                                    Descriptors.typeOf(method));
                            if (!Descriptors.describe(method.getReturnType()).equals(operands.returnType())) {
                                code.checkcast(operands.returnType());
                            }
                        });
    }

    /** For the verifier, Object and each interface take any reference. */
    private static boolean takes(Method method, MethodTypeDesc operands) {
        Class<?>[] parameters = method.getParameterTypes();
        return parameters.length == operands.parameterCount()
                && fits(method.getReturnType(), operands.returnType())
                && IntStream.range(0, parameters.length).allMatch(i -> fits(parameters[i], operands.parameterType(i)));
    }

    private static boolean fits(Class<?> declared, ClassDesc actual) {
        return Descriptors.describe(declared).equals(actual)
                || !actual.isPrimitive() && (declared == Object.class || declared.isInterface());
    }
}
