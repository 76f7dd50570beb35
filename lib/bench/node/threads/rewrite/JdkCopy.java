package bench.node.threads.rewrite;

import module java.base;
import bench.node.jvm.rewrite.TypeRenamer;
import bench.node.threads.JdkCopyNames;
import bench.node.threads.RedirectTable;
import bench.node.threads.substitute.JdkSubstitutes;
import bench.rules.Rule;

/**
 * Loads classes of the running JDK once more, under another name, so that they can be rewritten. All nodes share them.
 * As the parent of a program's loaders, it also hides all of the bench that rewritten code does not call.
 */
public final class JdkCopy extends ClassLoader {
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

    public static final JdkCopy INSTANCE = new JdkCopy();

    /** Runs of all versions share these classes. Only those with this rule load the ones that it changes. */
    private final ThreadRewriter rewriter =
            new ThreadRewriter(new ClassHierarchy(getParent()), Set.of(Rule.SIMULATE_JDK_MONITORS), _ -> false);

    private JdkCopy() {
        super(getPlatformClassLoader());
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
            return JdkCopyNames.copyName(type);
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
        String original = JdkCopyNames.originalName(name);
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
