package bench.node.threads.rewrite;

import module java.base;
import bench.node.threads.JdkCopyNames;
import bench.node.threads.UncachedUrls;

/** Answers questions about classes from their files. Loading one would be too early while another is rewritten. */
public final class ClassHierarchy {
    private final ClassLoader files;
    private final Map<String, Optional<Outline>> outlines = new ConcurrentHashMap<>();

    /** @param methods each with its descriptor */
    private record Outline(Optional<String> superclass, Set<String> methods, Set<String> finalFields) {

        static Outline of(byte[] classFile) {
            ClassModel type = ClassFile.of().parse(classFile);
            return new Outline(
                    type.superclass().map(parent -> JdkCopyNames.originalName(parent.asSymbol())),
                    type.methods().stream()
                            .map(method -> method.methodName().stringValue() + method.methodType())
                            .collect(Collectors.toSet()),
                    type.fields().stream()
                            .filter(field -> field.flags().has(AccessFlag.FINAL))
                            .map(field -> field.fieldName().stringValue())
                            .collect(Collectors.toSet()));
        }
    }

    public ClassHierarchy(ClassLoader files) {
        this.files = files;
    }

    Optional<byte[]> read(String name) {
        URL file = files.getResource(name.replace('.', '/') + ".class");
        if (file == null) {
            return Optional.empty();
        }
        try (InputStream in = UncachedUrls.connect(file).getInputStream()) {
            return Optional.of(in.readAllBytes());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The nearest class that declares a method, from this one upwards; empty if only an interface does. */
    Optional<String> declarer(String type, String method, MethodTypeDesc signature) {
        Optional<Outline> outline = outline(type);
        if (outline.isPresent()
                && outline.get().methods.contains(method + JdkCopyNames.originalDescriptor(signature))) {
            return Optional.of(type);
        }
        return outline.flatMap(Outline::superclass).flatMap(parent -> declarer(parent, method, signature));
    }

    boolean isFinal(String type, String field) {
        return outline(type)
                .filter(outline ->
                        outline.finalFields.contains(field)
                                || outline.superclass.isPresent() && isFinal(outline.superclass.get(), field))
                .isPresent();
    }

    private Optional<Outline> outline(String type) {
        return outlines.computeIfAbsent(type, _ -> read(type).map(Outline::of));
    }
}
