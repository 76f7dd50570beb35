package bench.node.threads.rewrite;

import module java.base;
import bench.node.threads.classpath.JdkCopyNames;
import bench.node.threads.classpath.UncachedUrls;

/**
 * Finds inherited methods and fields by reading class files. Reflection is not an option, because it would load a class
 * too early, in the middle of rewriting another one. All names are binary names, such as {@code java.lang.Thread}.
 */
public final class ClassHierarchy {
    /** Finds the class files as resources. It is never asked to load a class. */
    private final ClassLoader classpath;

    /** The classes that have been looked up, by name. A value is empty if the class has no file. */
    private final Map<String, Optional<Outline>> outlines = new ConcurrentHashMap<>();

    /**
     * What one class declares itself.
     *
     * @param superclass empty for {@code Object}
     * @param methods the name and descriptor of each method, as in {@code join(J)V}
     * @param finalFields the names of the final fields
     */
    private record Outline(Optional<String> superclass, Set<String> methods, Set<String> finalFields) {

        static Outline of(byte[] classFile) {
            ClassModel type = ClassFile.of().parse(classFile);
            Optional<String> superclass = type.superclass().map(entry -> JdkCopyNames.originalName(entry.asSymbol()));
            Set<String> methods =
                    type.methods().stream()
                            .map(method -> method.methodName().stringValue() + method.methodType())
                            .collect(Collectors.toSet());
            Set<String> finalFields =
                    type.fields().stream()
                            .filter(field -> field.flags().has(AccessFlag.FINAL))
                            .map(field -> field.fieldName().stringValue())
                            .collect(Collectors.toSet());
            return new Outline(superclass, methods, finalFields);
        }
    }

    public ClassHierarchy(ClassLoader classpath) {
        this.classpath = classpath;
    }

    /** Returns the original bytes of a class, or empty if it is not on the class path. */
    Optional<byte[]> readClassFile(String className) {
        URL file = classpath.getResource(className.replace('.', '/') + ".class");
        if (file == null) {
            return Optional.empty();
        }
        try (InputStream in = UncachedUrls.connect(file).getInputStream()) {
            return Optional.of(in.readAllBytes());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * Returns the nearest class that declares a method, beginning with the given class and going up its superclasses.
     * Returns empty if none does, as when only an interface declares the method.
     */
    Optional<String> declaringClass(String className, String method, MethodTypeDesc signature) {
        Optional<Outline> outline = outlineOf(className);
        if (outline.isEmpty()) {
            return Optional.empty();
        }
        if (outline.get().methods.contains(method + JdkCopyNames.originalDescriptor(signature))) {
            return Optional.of(className);
        }
        return outline.get().superclass.flatMap(superclass -> declaringClass(superclass, method, signature));
    }

    /** Whether a class or one of its superclasses declares a final field with this name. */
    boolean isFinalField(String className, String field) {
        Optional<Outline> outline = outlineOf(className);
        if (outline.isEmpty()) {
            return false;
        }
        if (outline.get().finalFields.contains(field)) {
            return true;
        }
        Optional<String> superclass = outline.get().superclass;
        return superclass.isPresent() && isFinalField(superclass.get(), field);
    }

    private Optional<Outline> outlineOf(String className) {
        return outlines.computeIfAbsent(className, _ -> readClassFile(className).map(Outline::of));
    }
}
