package bench.node.threads.classpath;

import module java.base;
import bench.node.jvm.rewrite.NodeLocalRandom;

/**
 * Translates between the names of JDK classes and the names of their rewritten copies.
 *
 * <p>The simulator loads some classes of the JDK a second time, so that it can rewrite them. A class loader may not
 * define classes in {@code java.*}, so a copy's name has a prefix: the copy of {@code java.util.concurrent.FutureTask}
 * is {@code sim.java.util.concurrent.FutureTask}.
 */
public final class JdkCopyNames {
    private static final String PREFIX = "sim.";
    private static final String START_OF_NAME = PREFIX + "java.";
    private static final String START_OF_DESCRIPTOR = "L" + START_OF_NAME.replace('.', '/');

    private JdkCopyNames() {}

    /** Returns the name of the copy of this JDK class. */
    public static String copyName(String originalName) {
        return PREFIX + originalName;
    }

    /** Whether this is the name of a copied class. */
    public static boolean isCopy(String className) {
        return className.startsWith(START_OF_NAME);
    }

    /** Whether a text, such as the message of an exception, contains the name of a copied class. */
    public static boolean mentionsCopy(String text) {
        return text.contains(START_OF_NAME);
    }

    /** Whether a parameter or the result of a method is a copied class. */
    public static boolean mentionsCopy(MethodTypeDesc signature) {
        return signature.descriptorString().contains(START_OF_DESCRIPTOR);
    }

    /** Returns a copy's name without its prefix, and any other name unchanged. */
    public static String originalName(String className) {
        return isCopy(className) ? className.substring(PREFIX.length()) : className;
    }

    /** Returns the binary name of a class without a copy's prefix, or the descriptor of an array or a primitive. */
    public static String originalName(ClassDesc type) {
        String descriptor = type.descriptorString();
        if (!type.isClassOrInterface()) {
            return descriptor;
        }
        String internalName = descriptor.substring(1, descriptor.length() - 1); // between "L" and ";"
        return originalName(internalName.replace('/', '.'));
    }

    /**
     * Returns the descriptor that a method had before rewriting. Rewriting replaces JDK classes by their copies, and
     * {@code ThreadLocalRandom} by {@link NodeLocalRandom}.
     */
    public static String originalDescriptor(MethodTypeDesc signature) {
        return signature
                .descriptorString()
                .replace(START_OF_DESCRIPTOR, "Ljava/")
                .replace(NodeLocalRandom.class.descriptorString(), ThreadLocalRandom.class.descriptorString());
    }
}
