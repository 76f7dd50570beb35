package bench.node.jvm;

import module java.base;

/** The rewritten classes of a script and its libraries. Each is rewritten once, however many nodes load it. */
public final class RewrittenClasses {

    private final List<URLClassLoader> entries;
    private final Rewriter rewriter;
    private final Map<String, Optional<Definition>> definitions = new ConcurrentHashMap<>();
    private final Map<Integer, Optional<Manifest>> manifests = new ConcurrentHashMap<>();

    public record Definition(byte[] bytes, CodeSource source, Optional<Manifest> manifest) {}

    public interface Rewriter {
        /** @param entry the index of the jar or folder on the class path that has the class */
        byte[] rewrite(String name, byte[] original, int entry);
    }

    public RewrittenClasses(URL[] classpath, Rewriter rewriter) {
        this.rewriter = rewriter;
        entries = Stream.of(classpath).map(entry -> new URLClassLoader(new URL[] {entry}, null)).toList();
    }

    public Definition find(String name) throws ClassNotFoundException {
        return definitions
                .computeIfAbsent(name, _ -> entryOf(name).map(entry -> read(entry, name)))
                .orElseThrow(() -> new ClassNotFoundException(name));
    }

    /** How many classes have been found so far. */
    public int size() {
        return (int) definitions.values().stream().filter(Optional::isPresent).count();
    }

    /** The index of the first jar or folder that has this class. */
    public Optional<Integer> entryOf(String name) {
        return IntStream.range(0, entries.size()).filter(entry -> locate(entry, name) != null).boxed().findFirst();
    }

    private URL locate(int entry, String name) {
        return entries.get(entry).findResource(name.replace('.', '/') + ".class");
    }

    private Definition read(int entry, String name) {
        try {
            URLConnection connection = locate(entry, name).openConnection();
            connection.setUseCaches(false); // the cache would keep each version's jar open
            try (InputStream in = connection.getInputStream()) {
                if (!manifests.containsKey(entry)) {
                    manifests.put(
                            entry,
                            connection instanceof JarURLConnection jar
                                    ? Optional.ofNullable(jar.getManifest())
                                    : Optional.empty());
                }
                return new Definition(
                        rewriter.rewrite(name, in.readAllBytes(), entry),
                        new CodeSource(entries.get(entry).getURLs()[0], (CodeSigner[]) null),
                        manifests.get(entry));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
