package bench.program.java;

import module java.base;
import bench.base.os.Platform;

/**
 * A built script with what it includes, the jars that it depends on, and the options of its {@code //JAVA_OPTIONS}. If
 * it uses the helper, it can run in the simulator.
 */
public record Build(Path script, Path jar, List<Path> libraries, String mainClass, List<String> options, Jdk jdk,
                    boolean usesHelper) {

    /** The jars that a node needs, the script's own first. */
    public List<Path> classpath() {
        return Stream.concat(Stream.of(jar), libraries.stream()).toList();
    }

    /**
     * An installation of Java, with the version in its release file, such as 25.0.3+9-LTS, or 25.0.3 if jlink made it;
     * 0 without one.
     */
    public record Jdk(Path home, String version) {

        public static Jdk current() {
            return at(Path.of(System.getProperty("java.home")));
        }

        /** The JDK that the folder leads to: Linux distributions link /usr/bin/java to the real place. */
        static Jdk at(Path folder) {
            try {
                Path home = Platform.java(folder).toRealPath().getParent().getParent();
                Properties release = new Properties();
                if (Files.exists(home.resolve("release"))) {
                    try (Reader reader = Files.newBufferedReader(home.resolve("release"))) {
                        release.load(reader);
                    }
                }
                return new Jdk(home, release.getProperty("JAVA_RUNTIME_VERSION",
                        release.getProperty("JAVA_VERSION", "0")).replace("\"", ""));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }

        public Path java() {
            return Platform.java(home);
        }
    }
}
