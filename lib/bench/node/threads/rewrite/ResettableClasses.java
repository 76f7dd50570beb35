package bench.node.threads.rewrite;

import module java.base;
import bench.node.jvm.ClassFiles;
import bench.node.threads.classpath.RedirectTable;
import java.lang.classfile.Attributes;

/**
 * The classes of a program whose static state the simulator can reset, so that a later node can use them again. They
 * are then already loaded, linked and compiled, which saves about a quarter of the work of a search.
 *
 * <p>The JVM initializes a class only once, so {@link InitializerRewriter} takes that job away from it. That works only
 * if the simulator sees every use of a class's static fields. Any program for which this is not certain has no
 * resettable classes, and each of its nodes loads it again.
 */
public final class ResettableClasses {
    private static final String ENUM = "java/lang/Enum";

    /** All classes of the program, by their internal names. */
    private final Map<String, ClassModel> classes = new HashMap<>();

    /** The internal names of those that have a static variable or an initializer, or a superclass with one. */
    private final Set<String> stateful;

    /** For each class of the program and each static variable that it has or inherits, the class that declares it. */
    private final Map<Variable, String> declarers = new HashMap<>();

    private record Variable(String owner, String name) {}

    private ResettableClasses(List<ClassModel> models) {
        models.forEach(type -> classes.putIfAbsent(nameOf(type), type));
        this.stateful =
                classes.values().stream()
                        .filter(type -> !isEnum(type) && lineageOf(type).anyMatch(ResettableClasses::hasState))
                        .map(ResettableClasses::nameOf)
                        .collect(Collectors.toSet());
        stateful.forEach(this::addVariablesOf);
    }

    /**
     * Returns the classes of a program, or empty if some of its static state cannot be reset. That is assumed of every
     * library that the nodes do not share anyway.
     *
     * @param isOwn whether the class with this binary name is the program's own, and not a library's
     */
    public static Optional<ResettableClasses> of(List<Path> classpath, Predicate<String> isOwn) {
        Predicate<String> isPerNode = className -> !RedirectTable.SHARED.includes(className);
        Predicate<ClassModel> isOfLibrary = type -> !isOwn.test(nameOf(type).replace('/', '.'));
        if (classpath.stream().anyMatch(entry -> ClassFiles.anyWanted(entry, isPerNode, isOfLibrary))) {
            return Optional.empty();
        }
        List<ClassModel> own = classpath.stream().flatMap(entry -> ClassFiles.in(entry, isPerNode).stream()).toList();
        ResettableClasses program = new ResettableClasses(own);
        return own.stream().allMatch(program::allowsReset) ? Optional.of(program) : Optional.empty();
    }

    // ---- What the rewriter asks. All names are internal names. ----

    /** Whether this class has static state, and so is initialized by the simulator. */
    boolean isStateful(String className) {
        return stateful.contains(className);
    }

    /** Returns the class that an access to a static field initializes, if the simulator initializes that class. */
    Optional<String> declarerOf(FieldInstruction access) {
        return Optional.ofNullable(
                declarers.get(new Variable(access.owner().asInternalName(), access.name().stringValue())));
    }

    /** Whether a field is static, and no compile-time constant. */
    static boolean isVariable(FieldModel field) {
        return field.flags().has(AccessFlag.STATIC) && field.findAttribute(Attributes.constantValue()).isEmpty();
    }

    static boolean isInitializer(MethodModel method) {
        return method.methodName().equalsString(ConstantDescs.CLASS_INIT_NAME);
    }

    private void addVariablesOf(String owner) {
        for (ClassModel declarer : lineageOf(classes.get(owner)).toList()) {
            for (FieldModel field : declarer.fields()) {
                if (isVariable(field)) {
                    declarers.putIfAbsent(new Variable(owner, field.fieldName().stringValue()), nameOf(declarer));
                }
            }
        }
    }

    /** Returns a class, followed by those of its superclasses that belong to the program. */
    private Stream<ClassModel> lineageOf(ClassModel type) {
        UnaryOperator<ClassModel> superclass =
                child -> child.superclass().map(ClassEntry::asInternalName).map(classes::get).orElse(null);
        return Stream.iterate(type, Objects::nonNull, superclass);
    }

    private static boolean hasState(ClassModel type) {
        return type.fields().stream().anyMatch(ResettableClasses::isVariable)
                || type.methods().stream().anyMatch(ResettableClasses::isInitializer);
    }

    // ---- What cannot be reset ----

    /**
     * Whether a class leaves nothing behind for the next node. The fields of an interface are always final, and the JDK
     * caches the constants of an enum. So neither can be initialized again.
     */
    private boolean allowsReset(ClassModel type) {
        if (bypassesInitialization(type)) {
            return false;
        }
        if (type.flags().has(AccessFlag.INTERFACE)) {
            return !hasState(type);
        }
        return !isEnum(type) || isConstantEnum(type);
    }

    private static boolean bypassesInitialization(ClassModel type) {
        for (PoolEntry entry : type.constantPool()) {
            if (entry instanceof MemberRefEntry member && !member.owner().asSymbol().isArray()) {
                String name = Descriptors.memberName(member.owner().asSymbol(), member.name().stringValue());
                if (RedirectTable.BYPASSES_INITIALIZATION.includes(name)) {
                    return true;
                }
            }
        }
        return false;
    }

    /** Whether an enum never changes, and its initialization does nothing but create its constants from literals. */
    private boolean isConstantEnum(ClassModel type) {
        boolean hasOnlyConstants = type.fields().stream().allMatch(ResettableClasses::isConstantOfEnum);
        Stream<CodeElement> initialization =
                type.methods().stream()
                        .filter(method -> isInitializer(method) || isConstructor(method))
                        .flatMap(method -> method.code().orElseThrow().elementStream());
        return hasOnlyConstants && initialization.allMatch(element -> staysInEnum(element, type));
    }

    /** Whether a field is one of the constants, the compiler's array of them, or a final number or string. */
    private static boolean isConstantOfEnum(FieldModel field) {
        if (field.flags().has(AccessFlag.ENUM) || field.flags().has(AccessFlag.SYNTHETIC)) {
            return true;
        }
        ClassDesc type = field.fieldTypeSymbol();
        return field.flags().has(AccessFlag.FINAL) && (type.isPrimitive() || type.equals(ConstantDescs.CD_String));
    }

    /** Whether an instruction in the initialization of an enum runs no other code, and touches no other class. */
    private boolean staysInEnum(CodeElement element, ClassModel type) {
        return switch (element) {
            case InvokeInstruction call -> {
                String owner = call.owner().asInternalName();
                boolean isOfEnum = owner.equals(ENUM) || (classes.containsKey(owner) && isEnum(classes.get(owner)));
                yield isOfEnum && StallSiteInserter.createsEnumConstants(call.name().stringValue());
            }
            case FieldInstruction access -> access.owner().asInternalName().equals(nameOf(type));
            case InvokeDynamicInstruction _, BranchInstruction _ -> false;
            default -> true;
        };
    }

    private static boolean isConstructor(MethodModel method) {
        return method.methodName().equalsString(ConstantDescs.INIT_NAME);
    }

    private static boolean isEnum(ClassModel type) {
        return type.flags().has(AccessFlag.ENUM);
    }

    private static String nameOf(ClassModel type) {
        return type.thisClass().asInternalName();
    }
}
