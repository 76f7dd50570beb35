import module java.base;
import bench.base.ActivityListener;
import bench.base.Context;
import bench.base.TimeAndChance;
import bench.base.os.Platform;
import bench.base.term.TerminalStream;
import bench.cli.print.progress.ActivityPrinter;
import bench.program.Builder;
import bench.program.Cache;

/** What the bench's classes get in place of the process around them, when a test calls them. */
final class Contexts {

    private static final Path CACHE = Context.ofProcess().installation().cache();

    /** The folder of the bench's jar, which has its libraries. Empty if JBang has built the bench into a tool. */
    static final Optional<Path> BUILD = build();

    private Contexts() {}

    private static Optional<Path> build() {
        Path code = Path.of(URI.create(Context.class.getProtectionDomain().getCodeSource().getLocation().toString()));
        if (Files.isDirectory(code)) { // an IDE has compiled the bench, but child processes need its jar
            return Optional.of(
                    BenchBuild.of(Shell.home(), TestCache.find(Shell.home()), BenchBuild.Effort.LEAST)
                            .orElseThrow(() -> new IllegalStateException("lib/bin/maelstrom cannot build the bench")));
        }
        return Optional.of(code).filter(jar -> jar.endsWith("bench.jar")).map(Path::getParent);
    }

    /** A context in this folder that discards all output, and has no compiled bench to take libraries from. */
    static Context in(Path folder) {
        return with(folder, Shell.in(folder).wholeEnvironment(), Shell.home());
    }

    static Context withEnvironment(Map<String, String> environment) {
        return with(Shell.home(), environment, Shell.home());
    }

    /** The same for a project in another folder. */
    static Context withHome(Path home) {
        return with(home, Shell.in(home).wholeEnvironment(), home);
    }

    private static Context with(Path folder, Map<String, String> environment, Path home) {
        TerminalStream nowhere = pipe(OutputStream.nullOutputStream());
        return new Context(
                folder,
                environment,
                InputStream.nullInputStream(),
                nowhere,
                nowhere,
                installation(home),
                1,
                Context.NodeLimits.DEFAULT,
                TimeAndChance.REPEATABLE,
                /* checksParity= */ false,
                ActivityListener.NONE);
    }

    static Context printingTo(OutputStream out, Context base) {
        return base.withStreams(base.in(), pipe(out), base.err());
    }

    /** The context of a command that is typed in this shell. */
    static Context of(Shell shell, OutputStream out, OutputStream err, int processors, Context.NodeLimits limits) {
        return of(shell, InputStream.nullInputStream(), out, err, processors, limits);
    }

    static Context of(
            Shell shell,
            InputStream in,
            OutputStream out,
            OutputStream err,
            int processors,
            Context.NodeLimits limits) {
        Path cache = Platform.cacheFolder(shell.wholeEnvironment());
        Optional<Path> archive = BUILD.map(build -> build.resolve("bench.aot")).filter(Files::exists);
        Context.Installation installation = new Context.Installation(Shell.home(), BUILD, cache, archive);
        return of(shell, installation, processors, limits).withStreams(in, pipe(out), pipe(err));
    }

    /** The context of a command that is typed in this shell, and whose output is discarded. */
    static Context of(Shell shell, Context.Installation installation, int processors, Context.NodeLimits limits) {
        TerminalStream nowhere = pipe(OutputStream.nullOutputStream());
        return new Context(
                shell.folder(),
                shell.wholeEnvironment(),
                InputStream.nullInputStream(),
                nowhere,
                nowhere,
                installation,
                processors,
                limits,
                shell.timeAndChance(),
                shell.checksParity(),
                ActivityListener.NONE);
    }

    static Context.Installation installation() {
        return installation(Shell.home());
    }

    private static Context.Installation installation(Path home) {
        return new Context.Installation(home, Optional.empty(), CACHE, Optional.empty());
    }

    static TerminalStream pipe(OutputStream out) {
        return TerminalStream.of(out, false, Map.of());
    }

    static Cache cache(Path folder) {
        return Cache.at(folder, new ActivityPrinter(pipe(System.err)));
    }

    /** A builder with a cache of its own. */
    static Builder builder(Path cache, Path jbang) {
        return new Builder(in(Path.of("")), cache(cache), jbang);
    }
}
