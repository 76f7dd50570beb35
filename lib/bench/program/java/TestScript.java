package bench.program.java;

import module java.base;
import bench.base.Context;
import bench.program.BuildException;

/** Compiles a user's JBang script with JUnit tests or a workload against the bench and its libraries. */
public final class TestScript {

    /** Matches the Maven coordinates of JUnit and Jackson, which come with the bench. */
    private static final Pattern BUNDLED_LIBRARY =
            Pattern.compile("(org\\.junit\\.jupiter|tools\\.jackson\\.core):[^\\s,;]+");

    private TestScript() {}

    /**
     * Compiles a script, and returns the class path that its tests need in addition to the bench's.
     *
     * @param classes an existing folder for the class files
     * @throws BuildException if the script does not compile, or a library cannot be fetched
     */
    public static List<Path> compile(Context context, Path script, Path classes) throws IOException {
        Sources sources = Sources.of(script.toAbsolutePath().normalize(), context);
        List<Path> libraries = additionalLibraries(context, sources);
        compile(context, sources, libraries, classes);
        return Stream.concat(Stream.of(classes), libraries.stream()).toList();
    }

    static void compile(Context context, Sources sources, List<Path> libraries, Path classes) throws IOException {
        List<Path> classpath = Stream.concat(benchClasspath(), libraries.stream()).toList();
        // A workload includes a copy of its API for an IDE. That may be of another release than the API it runs on.
        Sources ownSources = sources.withoutPackage("bench.spec");
        try {
            new Compiler(context, ownSources, classpath, Compiler.DEFAULT_OPTIONS).compileToFolder(classes);
        } catch (BuildException e) {
            throw new BuildException(Compiler.firstErrors(e.getMessage()));
        }
    }

    private static Stream<Path> benchClasspath() {
        return Stream.of(System.getProperty("java.class.path").split(File.pathSeparator)).map(Path::of);
    }

    /** Resolves the script's {@code //DEPS} lines. That needs JBang and a network, unless all libraries are bundled. */
    static List<Path> additionalLibraries(Context context, Sources sources) {
        if (sources.dependencies().stream().allMatch(BUNDLED_LIBRARY.asMatchPredicate())) {
            return List.of();
        }
        JBang.Info info = JBang.Info.parse(new JBang(context, context.jbang()).info(sources.script));
        if (!info.complete()) {
            throw new BuildException(
                    context.shown(sources.script) + ": JBang cannot fetch all libraries of its //DEPS lines");
        }
        return info.resolvedDependencies();
    }
}
