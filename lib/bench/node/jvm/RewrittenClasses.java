package bench.node.jvm;

import module java.base;

/**
 * Reads the classes of a program and its libraries from a class path, rewrites their bytecode, and caches the result.
 * Each node may have a class loader of its own, but a class is rewritten only once for all of them.
 */
public final class RewrittenClasses {

    /** A loader for each <i>entry</i> of the class path, a jar or a folder. The loaders only locate files. */
    private final List<URLClassLoader> entries;

    private final Rewriter rewriter;

    /** By class name. The value is empty if the class is not on the class path. */
    private final Map<String, Optional<Definition>> definitions = new ConcurrentHashMap<>();

    /** By the index of the entry. The value is empty for a folder, and for a jar without a manifest. */
    private final Map<Integer, Optional<Manifest>> manifests = new ConcurrentHashMap<>();

    /**
     * What a class loader needs to define a class.
     *
     * @param bytes    the rewritten class file
     * @param source   the jar or folder that contains the class
     * @param manifest the manifest of that jar, if it has one
     */
    public record Definition(byte[] bytes, CodeSource source, Optional<Manifest> manifest) {}

    public interface Rewriter {
        /**
         * Returns the rewritten class file.
         *
         * @param entry the index on the class path of the jar or folder that contains the class
         */
        byte[] rewrite(String name, byte[] original, int entry);
    }

    public RewrittenClasses(URL[] classpath, Rewriter rewriter) {
        this.rewriter = rewriter;
        this.entries = Stream.of(classpath).map(RewrittenClasses::loaderFor).toList();
    }

    private static URLClassLoader loaderFor(URL entry) {
        ClassLoader bootstrapLoader = null;
        return new URLClassLoader(new URL[] {entry}, bootstrapLoader);
    }

    /** Returns the class with this binary name, rewriting it if this is the first request for it. */
    public Definition find(String name) throws ClassNotFoundException {
        Optional<Definition> definition = definitions.computeIfAbsent(name, this::load);
        return definition.orElseThrow(() -> new ClassNotFoundException(name));
    }

    /** Returns how many classes have been rewritten so far. */
    public int rewrittenCount() {
        return (int) definitions.values().stream().filter(Optional::isPresent).count();
    }

    /** Returns the index of the first jar or folder on the class path that contains this class. */
    public Optional<Integer> classpathIndexOf(String name) {
        for (int entry = 0; entry < entries.size(); entry++) {
            if (locate(entry, name) != null) {
                return Optional.of(entry);
            }
        }
        return Optional.empty();
    }

    /** Returns the URL of a class file, or null if this entry does not contain the class. */
    private URL locate(int entry, String name) {
        return entries.get(entry).findResource(name.replace('.', '/') + ".class");
    }

    private Optional<Definition> load(String name) {
        return classpathIndexOf(name).map(entry -> readAndRewrite(entry, name));
    }

    private Definition readAndRewrite(int entry, String name) {
        try {
            URLConnection connection = locate(entry, name).openConnection();
            connection.setUseCaches(false); // The JDK's cache would keep the jar of each version of the program open.
            try (InputStream in = connection.getInputStream()) {
                if (!manifests.containsKey(entry)) {
                    manifests.put(entry, readManifest(connection));
                }
                byte[] rewritten = rewriter.rewrite(name, in.readAllBytes(), entry);
                return new Definition(rewritten, codeSourceOf(entry), manifests.get(entry));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Optional<Manifest> readManifest(URLConnection connection) throws IOException {
        return connection instanceof JarURLConnection jar ? Optional.ofNullable(jar.getManifest()) : Optional.empty();
    }

    private CodeSource codeSourceOf(int entry) {
        CodeSigner[] noSigners = null;
        return new CodeSource(entries.get(entry).getURLs()[0], noSigners);
    }
}
