package bench.node.threads.rewrite;

import module java.base;
import bench.node.jvm.RewrittenClasses;
import bench.node.jvm.Script;
import bench.node.jvm.StaticStateLoader;
import bench.node.threads.RedirectTable;

/** Loads a program's JSON library once for all nodes. With one for each, a start would take fifty times as long. */
public final class SharedLibraries extends StaticStateLoader {
    /** A new version of a program mostly has the same libraries, which are warm by then. */
    private static Optional<SharedLibraries> last = Optional.empty();

    private final List<Jar> jars;
    private final RewrittenClasses classes;
    private final Queue<Runnable> cacheClearers = new ConcurrentLinkedQueue<>();

    private record Jar(Path file, long modifiedMillis) {}

    private SharedLibraries(List<Jar> jars) {
        super(new URL[0], JdkCopy.INSTANCE);
        this.jars = jars;
        this.classes =
                new RewrittenClasses(
                        jars.stream().map(jar -> Script.url(jar.file)).toArray(URL[]::new),
                        (name, bytes, _) -> ThreadRewriter.rewriteShared(name, bytes));
    }

    public static synchronized SharedLibraries of(List<Path> classpath) {
        List<Jar> jars =
                classpath.stream()
                        .filter(SharedLibraries::hasSharedClasses)
                        .map(file -> new Jar(file, file.toFile().lastModified()))
                        .toList();
        if (last.isEmpty() || !last.get().jars.equals(jars)) {
            last = Optional.of(new SharedLibraries(jars));
        }
        return last.get();
    }

    private static boolean hasSharedClasses(Path entry) {
        if (!Files.isRegularFile(entry)) {
            return false;
        }
        try (ZipFile jar = new ZipFile(entry.toFile())) {
            return jar.stream().anyMatch(file -> RedirectTable.SHARED.has(file.getName().replace('/', '.')));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Remembers a new cache if a static initializer of these libraries creates it. Others go with their node. */
    public void noteIfStatic(Object cache) {
        if (StackWalker.getInstance().walk(frames -> frames.noneMatch(SharedLibraries::isInitializer))) {
            return;
        }
        for (Method method : cache.getClass().getMethods()) {
            if (method.getName().equals("clear") || method.getName().equals("flush")) {
                cacheClearers.add(() -> call(method, cache));
            }
        }
    }

    private static boolean isInitializer(StackWalker.StackFrame frame) {
        return RedirectTable.SHARED.has(frame.getClassName())
                && frame.getMethodName().equals(ConstantDescs.CLASS_INIT_NAME);
    }

    private static void call(Method method, Object receiver) {
        try {
            method.invoke(receiver);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Nobody waits for it: it takes locks, which a node that overflowed its stack may have left held. */
    public void clearCaches() {
        if (!cacheClearers.isEmpty()) {
            Thread.startVirtualThread(() -> cacheClearers.forEach(Runnable::run));
        }
    }

    @Override
    protected Class<?> findClass(String name) throws ClassNotFoundException {
        if (!RedirectTable.SHARED.has(name)) {
            throw new ClassNotFoundException(name);
        }
        return define(name, classes.find(name));
    }
}
