package bench.node.jvm;

import module java.base;
import bench.node.jvm.rewrite.ClassRewriter;

/** The rewritten classes of a script and its libraries. Each is rewritten once, however many nodes load it. */
final class RewrittenClasses {

    private final List<URLClassLoader> entries;
    private final UnaryOperator<byte[]> scriptRewriter;
    private final Map<String, Optional<Definition>> definitions = new ConcurrentHashMap<>();

    record Definition(byte[] bytes, CodeSource source, Optional<Manifest> manifest) {
    }

    /** @param classpath the script's own jar, followed by its dependencies */
    RewrittenClasses(URL[] classpath, UnaryOperator<byte[]> scriptRewriter) {
        this.scriptRewriter = scriptRewriter;
        entries = Stream.of(classpath).map(entry -> new URLClassLoader(new URL[] {entry}, null)).toList();
    }

    Definition find(String name) throws ClassNotFoundException {
        return definitions.computeIfAbsent(name.replace('.', '/') + ".class", file -> entries.stream()
                        .filter(entry -> entry.findResource(file) != null).findFirst().map(entry -> read(entry, file)))
                .orElseThrow(() -> new ClassNotFoundException(name));
    }

    private Definition read(URLClassLoader entry, String file) {
        boolean isScript = entry == entries.getFirst();
        try {
            URLConnection connection = entry.findResource(file).openConnection();
            connection.setUseCaches(!isScript); // the cache would keep each version's jar open
            try (InputStream in = connection.getInputStream()) {
                byte[] original = in.readAllBytes();
                Optional<Manifest> manifest = connection instanceof JarURLConnection jar
                        ? Optional.ofNullable(jar.getManifest()) : Optional.empty();
                return new Definition(isScript ? scriptRewriter.apply(original) : ClassRewriter.ofLibrary(original),
                        new CodeSource(entry.getURLs()[0], (CodeSigner[]) null), manifest);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
