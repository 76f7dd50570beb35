package bench.node.jvm;

import module java.base;
import bench.program.java.HelperClasses;
import com.fasterxml.jackson.annotation.JsonSetter;
import tools.jackson.core.JsonParser;
import tools.jackson.databind.ObjectMapper;

/**
 * Supplies the classes that all nodes of a script share: the JDK, the helper, the helper's Jackson, and the bench's own
 * classes, which rewritten code calls.
 *
 * <p>It hides the other libraries of this JVM and their resources, such as the bench's picocli or those of a user's
 * JUnit test. So a script has exactly the libraries that it asks for, as it would in a process.
 */
final class SharedClasses extends ClassLoader {

    private static final ClassLoader BENCH = SharedClasses.class.getClassLoader();

    /** One class from each of the three jars of Jackson that the helper needs. */
    private static final List<Class<?>> JACKSON = List.of(ObjectMapper.class, JsonParser.class, JsonSetter.class);

    private final ClassLoader helper;
    private final ClassLoader jackson;

    SharedClasses(ClassLoader helper, ClassLoader jackson) {
        super(getPlatformClassLoader());
        this.helper = helper;
        this.jackson = jackson;
    }

    /**
     * Returns the loader of the Jackson among a script's libraries. If the bench has the very same jars, that is the
     * bench's loader, whose classes are loaded and compiled already.
     */
    static ClassLoader jacksonOf(List<Path> libraries) {
        List<Path> jars = libraries.stream().filter(ClassFiles::isJackson).toList();
        if (jars.stream().allMatch(SharedClasses::isJacksonOfBench)) {
            return BENCH;
        }
        return new URLClassLoader(jars.stream().map(Script::url).toArray(URL[]::new), getPlatformClassLoader());
    }

    private static boolean isJacksonOfBench(Path jar) {
        return JACKSON.stream().map(SharedClasses::jarOf).anyMatch(own -> haveSameContent(jar, own));
    }

    private static Path jarOf(Class<?> type) {
        return Path.of(URI.create(type.getProtectionDomain().getCodeSource().getLocation().toString()));
    }

    private static boolean haveSameContent(Path first, Path second) {
        try {
            return Files.isRegularFile(first) && Files.isRegularFile(second) && Files.mismatch(first, second) < 0;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Whether the class with this binary name belongs to the helper's Jackson. Jackson's extensions do not. */
    static boolean isJackson(String name) {
        return JACKSON.stream().anyMatch(type -> name.startsWith(type.getPackageName() + "."));
    }

    @Override
    protected Class<?> findClass(String name) throws ClassNotFoundException {
        if (HelperClasses.contains(name)) {
            return helper.loadClass(name);
        }
        if (isJackson(name)) {
            return jackson.loadClass(name);
        }
        if (name.startsWith("bench.")) {
            return BENCH.loadClass(name);
        }
        throw new ClassNotFoundException(name);
    }
}
