package bench.program.java;

import module java.base;
import bench.base.Context;
import bench.program.BuildException;

/** Compiles a JBang script with JUnit tests against the bench and its libraries. */
public final class TestScript {

    /** The groups of the libraries that come with the bench. Only others need JBang and a network. */
    private static final Pattern BUNDLED = Pattern.compile("(org\\.junit\\.jupiter|tools\\.jackson\\.core):[^\\s,;]+");

    private TestScript() {}

    /** Compiles into an existing folder. Returns the class path that the tests need in addition to the bench's. */
    public static List<Path> compile(Context context, Path script, Path classes) throws IOException {
        Sources sources = Sources.of(script.toAbsolutePath().normalize(), context);
        List<Path> libraries =
                sources.dependencies().stream().allMatch(BUNDLED.asMatchPredicate())
                        ? List.of()
                        : resolve(context, sources.script);
        Stream<Path> bench = Stream.of(System.getProperty("java.class.path").split(File.pathSeparator)).map(Path::of);
        try {
            Compiler.compileClasses(
                    context,
                    sources,
                    Stream.concat(bench, libraries.stream()).toList(),
                    List.of("-g", "-parameters"),
                    classes);
        } catch (BuildException e) {
            throw new BuildException(Compiler.firstErrors(e.getMessage()));
        }
        return Stream.concat(Stream.of(classes), libraries.stream()).toList();
    }

    private static List<Path> resolve(Context context, Path script) {
        JBang.Info info = JBang.Info.parse(new JBang(context, context.jbang()).info(script));
        if (!info.complete()) {
            throw new BuildException(context.shown(script) + ": JBang cannot fetch all libraries of its //DEPS lines");
        }
        return info.resolvedDependencies();
    }
}
