package bench.node.threads.rewrite;

import module java.base;
import bench.node.jvm.RewrittenClasses;
import bench.node.jvm.Script;
import bench.node.jvm.StaticStateLoader;
import bench.node.threads.classpath.RedirectTable;

/**
 * The class loader that loads a program's JSON library (Jackson or Gson) once for all nodes. If each node loaded the
 * library for itself, starting a node would take fifty times as long.
 *
 * <p>Sharing is safe because these libraries start no threads, and keep only caches in static fields. Those caches
 * refer to the classes of nodes, so they are cleared when a node ends. Otherwise the classes could never be unloaded.
 */
public final class SharedLibraries extends StaticStateLoader {
    /**
     * The loader that was created last, or null. A new version of a program usually has the same libraries, and can
     * reuse the classes that the JVM has already compiled.
     */
    private static SharedLibraries latest;

    private final List<Jar> jars;
    private final RewrittenClasses classes;

    /** The answers of {@link #findShared}, by class name. */
    private final Map<String, Optional<Class<?>>> sharedClasses = new ConcurrentHashMap<>();

    /** One action for each static cache in the libraries, which empties that cache. */
    private final Queue<Runnable> cacheClearers = new ConcurrentLinkedQueue<>();

    /** Identifies one version of a jar file. */
    private record Jar(Path file, long modifiedMillis) {}

    private SharedLibraries(List<Jar> jars) {
        super(new URL[0], JdkCopy.INSTANCE);
        URL[] urls = jars.stream().map(jar -> Script.url(jar.file)).toArray(URL[]::new);
        this.jars = jars;
        this.classes = new RewrittenClasses(urls, (name, bytes, _) -> new SharedLibraryRewriter(name).rewrite(bytes));
    }

    /**
     * Returns a loader for the JSON libraries on a class path: the latest loader if the jars are the same. The method
     * is synchronized to guard {@link #latest}.
     */
    public static synchronized SharedLibraries of(List<Path> classpath) {
        List<Jar> jars =
                classpath.stream()
                        .filter(SharedLibraries::isJarWithSharedClasses)
                        .map(file -> new Jar(file, file.toFile().lastModified()))
                        .toList();
        if (latest == null || !latest.jars.equals(jars)) {
            latest = new SharedLibraries(jars);
        }
        return latest;
    }

    private static boolean isJarWithSharedClasses(Path classpathEntry) {
        if (!Files.isRegularFile(classpathEntry)) {
            return false;
        }
        try (ZipFile jar = new ZipFile(classpathEntry.toFile())) {
            return jar.stream().anyMatch(file -> RedirectTable.SHARED.includes(file.getName().replace('/', '.')));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * Returns the class with this name if all nodes share it, as they do the libraries, the JDK and its copies. Every
     * node asks for the same names, so the answers are cached: each ancestor that lacks a class throws an exception.
     */
    public Optional<Class<?>> findShared(String name) {
        Optional<Class<?>> answer = sharedClasses.get(name);
        if (answer == null) {
            try {
                answer = Optional.of(loadClass(name));
            } catch (ClassNotFoundException e) {
                answer = Optional.empty();
            }
            sharedClasses.put(name, answer);
        }
        return answer;
    }

    @Override
    protected Class<?> findClass(String name) throws ClassNotFoundException {
        if (!RedirectTable.SHARED.includes(name)) {
            throw new ClassNotFoundException(name);
        }
        return define(name, classes.find(name));
    }

    // ---- The caches in static fields ----

    /**
     * Registers a new cache for {@link #clearCachesInBackground} if a static initializer of the libraries is creating
     * it. Any other cache belongs to one node, and is garbage-collected with that node.
     */
    public void registerCacheIfStatic(Object cache) {
        boolean isStatic = StackWalker.getInstance().walk(frames -> frames.anyMatch(SharedLibraries::isInitializer));
        if (!isStatic) {
            return;
        }
        for (Method method : cache.getClass().getMethods()) {
            if (method.getName().equals("clear") || method.getName().equals("flush")) {
                cacheClearers.add(() -> invoke(method, cache));
            }
        }
    }

    /** Whether a frame is the static initializer of a shared class. */
    private static boolean isInitializer(StackWalker.StackFrame frame) {
        return RedirectTable.SHARED.includes(frame.getClassName())
                && frame.getMethodName().equals(ConstantDescs.CLASS_INIT_NAME);
    }

    private static void invoke(Method method, Object receiver) {
        try {
            method.invoke(receiver);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(e);
        }
    }

    /**
     * Starts to clear the static caches in the background. The caller must not wait for that: clearing takes locks, and
     * a node that has overflowed its stack may have left one of them locked forever.
     */
    public void clearCachesInBackground() {
        if (!cacheClearers.isEmpty()) {
            Thread.startVirtualThread(() -> cacheClearers.forEach(Runnable::run));
        }
    }
}
