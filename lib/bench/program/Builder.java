package bench.program;

import module java.base;
import bench.base.Context;
import bench.base.io.AtomicFile;
import bench.base.io.FileTree;
import bench.base.os.Platform;
import bench.program.go.GoBuild;
import bench.program.java.Build;
import bench.program.java.Compiler;
import bench.program.java.FastStart;
import bench.program.java.HelperInternals;
import bench.program.java.JBang;
import bench.program.java.Sources;
import com.fasterxml.jackson.annotation.JsonSetter;
import java.util.jar.Attributes.Name;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.cfg.PackageVersion;

/**
 * Builds each script once. JBang resolves the script's directives. As long as the directives stay the same, the
 * compiler in this process does the rest, so a rebuild after an edit takes a fraction of a second.
 */
public final class Builder {

    static final String JACKSON = "tools.jackson.core:jackson-databind:3.3.1";

    private final Context context;
    private final Cache cache;
    private final JBang jbang;

    /** @param jbang the command that starts JBang */
    public Builder(Context context, Cache cache, Path jbang) {
        this.context = context;
        this.cache = cache;
        this.jbang = new JBang(context, jbang);
    }

    /** A builder for commands in another working directory. */
    public Builder in(Path folder) {
        return new Builder(context.in(folder), cache, jbang.command().toAbsolutePath());
    }

    /** Builds a script if anything has changed since its last build. */
    public Build build(Path script) {
        Sources sources = sources(script.toAbsolutePath().normalize());
        return building(() -> {
            Optional<JBang.Info> plain = sources.isPlain ? resolve(sources) : Optional.empty();
            return plain.isPresent() ? compile(sources, plain.get()) : buildWithJBang(sources);
        });
    }

    /** Whether a file is a JBang script that builds from its sources alone, without JBang or a download. */
    public static boolean isSelfContained(Path file, Context context) {
        if (!file.toString().endsWith(".java")) {
            return false;
        }
        try {
            Sources sources = Sources.of(file, context);
            return sources.isPlain && sources.needsOnly(Runtime.version().feature(), JACKSON);
        } catch (BuildException e) {
            return false;
        }
    }

    /** Builds a program if it is a Java script. */
    public Optional<Build> build(Program program) {
        return program instanceof Program.JavaFile ? Optional.of(build(program.file())) : Optional.empty();
    }

    /** What the system can start, if the program is no Java script. */
    public Path executable(Program program) {
        return program instanceof Program.GoPackage source
                ? building(() -> new GoBuild(context, cache).build(source)) : program.file();
    }

    /**
     * Builds a Go program so that a library can be preloaded into it.
     *
     * @throws NotSimulatableException if that fails
     */
    public Path dynamicallyLinked(Program.GoPackage source) {
        return building(() -> new GoBuild(context, cache).buildDynamic(source));
    }

    /** Runs a build while no other runs, and says so if it takes long. */
    private <T> T building(Cache.Action<T> build) {
        return cache.exclusively(() -> {
            try (var _ = context.activities().begin("building the program")) {
                return build.run();
            }
        });
    }

    public Context context() {
        return context;
    }

    public Cache cache() {
        return cache;
    }

    private Sources sources(Path script) {
        try {
            return Sources.of(script, context);
        } catch (BuildException e) {
            throw new BuildAdvice(context, script).afterReadingSources(e);
        }
    }

    /** An executable that starts a node directly. The first call takes two seconds, to make nodes start fast. */
    public Path launcher(Build build) {
        return cache.exclusively(() -> new FastStart(context, build, cache).launcher());
    }

    /** What starts a node of this build as fast as its launcher does. */
    public List<String> preparedCommand(Build build) {
        return cache.exclusively(() -> new FastStart(context, build, cache).preparedCommand());
    }

    /** What starts a node of this build. It takes no preparation, so the node may start slowly. */
    public List<String> command(Build build) {
        try {
            return new FastStart(context, build, cache).command();
        } catch (IOException e) {
            throw new BuildException("cannot use the cache folder " + cache.folder() + ": " + e.getMessage());
        }
    }

    /** Lets JBang fetch and build everything that it needs to run a script offline, by itself. */
    public void prepare(Path script) {
        cache.exclusively(() -> {
            jbang.build(script);
            return script;
        });
    }

    /** JBang's information on the script; empty if the compiler in this process cannot build it. */
    private Optional<JBang.Info> resolve(Sources sources) throws IOException {
        if (sources.needsOnly(Runtime.version().feature(), JACKSON)) {
            List<Path> jackson = ownJackson();
            if (!jackson.isEmpty()) {
                return Optional.of(new JBang.Info(null, jackson, Build.Jdk.current().home(),
                        Compiler.DEFAULT_OPTIONS, List.of()));
            }
        }
        Path answer = cache.place("answers", sources.directivesKey() + ".json");
        Optional<JBang.Info> info = known(answer);
        if (info.isEmpty()) {
            info = known(AtomicFile.write(answer, jbang.info(sources.script)));
        }
        return info.filter(found -> found.jdk().equals(Build.Jdk.current()));
    }

    /** The bench's own copy of the helper's library: most scripts need no other, and so neither JBang nor a network. */
    private List<Path> ownJackson() throws IOException {
        Optional<Path> databind = context.installation().built(
                "lib/jackson-databind-" + JACKSON.replaceFirst(".*:", "") + ".jar");
        if (databind.isEmpty()) { // under an IDE
            return !JACKSON.endsWith(":" + PackageVersion.VERSION) ? List.of()
                    : Stream.of(PackageVersion.class, JacksonException.class, JsonSetter.class)
                            .map(type -> type.getProtectionDomain().getCodeSource().getLocation().toString())
                            .map(location -> Path.of(URI.create(location))).toList();
        }
        String helpersJars = "jackson-{annotations,core,databind}-*.jar";
        try (DirectoryStream<Path> jars = Files.newDirectoryStream(databind.get().getParent(), helpersJars)) {
            return StreamSupport.stream(jars.spliterator(), false).sorted(Comparator.reverseOrder()).toList();
        }
    }

    private static Optional<JBang.Info> known(Path answer) throws IOException {
        try {
            return Files.exists(answer)
                    ? Optional.of(JBang.Info.parse(Files.readString(answer))).filter(JBang.Info::complete)
                    : Optional.empty();
        } catch (JacksonException e) {
            return Optional.empty();
        }
    }

    private Build compile(Sources sources, JBang.Info info) throws IOException {
        String key = sources.key(info.identity(), FastStart.OPTIONS);
        return publish(key, sources, info, jar -> {
            try {
                new Compiler(context, sources, info.resolvedDependencies(), info.compileOptions()).compileToJar(jar);
            } catch (BuildException e) {
                throw new BuildAdvice(context, sources.script).afterCompiling(e, sources, info);
            }
        });
    }

    private Build buildWithJBang(Sources sources) throws IOException {
        try {
            jbang.build(sources.script);
        } catch (BuildException e) {
            throw new BuildAdvice(context, sources.script).afterJBang(e);
        }
        JBang.Info info = JBang.Info.parse(jbang.info(sources.script));
        // The jar stands in for files that only JBang knows.
        String key = Cache.key(List.of(info.identity(), FastStart.OPTIONS, Files.readAllBytes(info.applicationJar())));
        return publish(key, sources, info, jar -> Files.copy(info.applicationJar(), jar));
    }

    private interface JarMaker {
        void make(Path jar) throws IOException;
    }

    private Build publish(String key, Sources sources, JBang.Info info, JarMaker maker) throws IOException {
        Path folder = cache.place("builds", key);
        Path jar = folder.resolve("script.jar");
        if (!isJar(jar)) {
            Path work = cache.workFolder();
            try {
                maker.make(work.resolve(jar.getFileName()));
                FileTree.delete(folder);
                Platform.move(work, folder);
            } finally {
                FileTree.delete(work);
            }
            cache.prune();
        }
        Cache.touch(folder);
        List<String> options = Stream.concat(sources.needsPreview() ? Stream.of("--enable-preview") : Stream.empty(),
                info.runtimeOptions().stream()).toList();
        try (JarFile file = new JarFile(jar.toFile())) {
            if (HelperInternals.hasOutdatedHelper(file)) {
                throw new BuildException(new BuildAdvice(context, sources.script).toReplace(sources.helper()));
            }
            return new Build(sources.script, jar, info.resolvedDependencies(),
                    file.getManifest().getMainAttributes().getValue(Name.MAIN_CLASS), options, info.jdk(),
                    file.getEntry("Maelstrom.class") != null);
        }
    }

    private static boolean isJar(Path file) {
        try (JarFile jar = new JarFile(file.toFile())) {
            return jar.getManifest() != null;
        } catch (IOException e) {
            return false;
        }
    }
}
