package bench.node.threads;

import module java.base;
import bench.node.jvm.rewrite.NodeLocalRandom;
import bench.node.jvm.rewrite.TypeRenamer;
import bench.rules.Rule;

/**
 * Loads classes of the running JDK once more, under another name, so that they can be rewritten. All nodes share them.
 * As the parent of a program's loaders, it also hides all of the bench that rewritten code does not call.
 */
final class JdkCopy extends ClassLoader {
    static final String PREFIX = "sim.";

    private static final String IN_DESCRIPTOR = "L" + PREFIX.replace('.', '/') + "java/";
    private static final Pattern TYPE = Pattern.compile("(?<=^|L)(?:java/util|jdk/internal)/[\\w/$]+");

    /** Only its synchronized views are needed, so other classes keep the original. */
    private static final String COLLECTIONS = "java.util.Collections";

    /** The iterators of Vector read a protected field of it, and so must be in its package. */
    private static final String ABSTRACT_LIST = "java.util.AbstractList";

    /** Internal types that copied classes extend. */
    private static final Map<String, Class<?>> STAND_INS =
            Map.of(
                    "jdk.internal.vm.ThreadContainer", JdkSubstitutes.Container.class,
                    "jdk.internal.access.JavaUtilConcurrentFJPAccess", JdkSubstitutes.Access.class);

    static final JdkCopy INSTANCE = new JdkCopy();

    /** Runs of all versions share these classes. Only those with this rule load the ones that it changes. */
    private final ThreadRewriter rewriter =
            new ThreadRewriter(new ClassHierarchy(getParent()), Set.of(Rule.SIMULATE_JDK_MONITORS), _ -> false);

    private JdkCopy() {
        super(getPlatformClassLoader());
    }

    /** The name that a class has in the JDK, or in the program. */
    static String originalName(String name) {
        return name.startsWith(PREFIX + "java.") ? name.substring(PREFIX.length()) : name;
    }

    static String originalName(ClassDesc type) {
        String descriptor = type.descriptorString();
        return !type.isClassOrInterface()
                ? descriptor
                : originalName(descriptor.substring(1, descriptor.length() - 1).replace('/', '.'));
    }

    static String originalDescriptor(MethodTypeDesc signature) {
        return signature
                .descriptorString()
                .replace(IN_DESCRIPTOR, "Ljava/")
                .replace(NodeLocalRandom.class.descriptorString(), ThreadLocalRandom.class.descriptorString());
    }

    static boolean isIn(MethodTypeDesc signature) {
        return signature.descriptorString().contains(IN_DESCRIPTOR);
    }

    /**
     * Whether a copied class has missed a class or a member, or could not be initialized, perhaps in an earlier run.
     * Deserialization misses the program's classes inside a copied collection, because it asks this loader.
     */
    static boolean hasFailedToLink(Throwable thrown) {
        if (!(thrown instanceof LinkageError || thrown instanceof ReflectiveOperationException)) {
            return false;
        }
        return String.valueOf(thrown.getMessage()).replace('/', '.').contains(PREFIX + "java.")
                || Stream.of(thrown.getStackTrace())
                        .map(StackTraceElement::getClassName)
                        .dropWhile(name -> Stream.of("java.", "jdk.", "bench.").anyMatch(name::startsWith))
                        .limit(1)
                        .anyMatch(name -> name.startsWith(PREFIX + "java."));
    }

    /** Makes a class refer to the copies. */
    static byte[] rename(String name, byte[] classFile, Set<Rule> rules) {
        return new TypeRenamer(text ->
                !text.contains("java/util/") && !text.contains("jdk/internal/")
                        ? text
                        : TYPE.matcher(text)
                                .replaceAll(type ->
                                        Matcher.quoteReplacement(
                                                newName(type.group().replace('/', '.'), name, rules)
                                                        .replace('.', '/'))))
                .rename(classFile);
    }

    private static String newName(String type, String user, Set<Rule> rules) {
        if (isCopiedFor(user, type, rules)) {
            return PREFIX + type;
        }
        return STAND_INS.containsKey(type) ? STAND_INS.get(type).getName() : type;
    }

    private static boolean isCopiedFor(String user, String type, Set<Rule> rules) {
        if (type.startsWith(COLLECTIONS)) {
            return user.startsWith(COLLECTIONS);
        } else if (type.startsWith(ABSTRACT_LIST)) {
            return user.startsWith(ABSTRACT_LIST) || RedirectTable.COPIED_FOR_MONITORS.has(user);
        } else if (RedirectTable.COPIED_FOR_MONITORS.has(type)) {
            return rules.contains(Rule.SIMULATE_JDK_MONITORS) && !RedirectTable.LIBRARY.has(user);
        }
        return RedirectTable.COPIED.has(type);
    }

    @Override
    protected Class<?> findClass(String name) throws ClassNotFoundException {
        if (name.startsWith("bench.node.")) {
            return JdkCopy.class.getClassLoader().loadClass(name);
        }
        String original = originalName(name);
        if (original.equals(name)) {
            throw new ClassNotFoundException(name);
        }
        byte[] bytes =
                rewriter.rewrite(
                        original,
                        rewriter.hierarchy().read(original).orElseThrow(() -> new ClassNotFoundException(name)),
                        ThreadRewriter.Part.JDK);
        return defineClass(name, bytes, 0, bytes.length);
    }
}
