package bench.launch;

import module java.base;
import bench.base.os.Platform;

/**
 * Assembles the command line of a JVM that runs the bench: for a user's command, a worker process, a debugging session,
 * or the training run that makes the start-up archive (the JVM's AOT cache).
 *
 * @param home the project's folder, which contains {@code lib}
 * @param build the folder of {@code bench.jar}; empty if JBang or an IDE has put the bench on the class path
 * @param cache the folder for downloads and builds
 * @param archive the start-up archive; empty if there is none, or if it does not work with the user's options
 * @param user the JVM options in the user's environment
 */
public record BenchJvm(Path home, Optional<Path> build, Path cache, Optional<Path> archive, UserOptions user) {

    private static final List<String> COMMON_OPTIONS =
            List.of(
                    // Simulated nodes take turns, so a second carrier of virtual threads would only cost time.
                    "-Djdk.virtualThreadScheduler.parallelism=1",
                    "-Djdk.trackAllThreads=false",
                    "-XX:-UsePerfData",
                    "-XX:CompressedClassSpaceSize=256m",
                    // Detects a damaged start-up archive.
                    "-XX:+VerifySharedSpaces",
                    // The JVM itself prints nothing on stdout.
                    "-XX:+DisplayVMOutputToStderr",
                    "-Xlog:disable",
                    "-Xlog:all=error:stderr",
                    "-Dstdout.encoding=UTF-8",
                    "-Dstderr.encoding=UTF-8",
                    // Avoids a warning when a node's library uses Unsafe, as Guava does.
                    "--sun-misc-unsafe-memory-access=allow");

    /** How long the JVM is expected to run, which decides how much work its JIT compilers should do. */
    public enum Lifetime {
        /** For most commands, which end before the optimizing compiler (C2) has saved the time that it takes. */
        SHORT("-XX:TieredStopAtLevel=1"),

        /** For a scorecard or a watch session. C2 pays off if it compiles only the hottest code, and inlines little. */
        MEDIUM(
                "-XX:Tier4InvocationThreshold=40000",
                "-XX:Tier4MinInvocationThreshold=5000",
                "-XX:Tier4CompileThreshold=100000",
                "-XX:Tier4BackEdgeThreshold=150000",
                "-XX:MaxInlineLevel=5",
                "-XX:FreqInlineSize=100",
                "-XX:InlineSmallCode=800"),

        /** For thousands of seeds, which are worth all of C2's work. */
        LONG("-XX:TieredStopAtLevel=4");

        private final List<String> options;

        Lifetime(String... options) {
            this.options = List.of(options);
        }
    }

    /** Prepares a process that runs the bench with these arguments. */
    public ProcessBuilder process(Lifetime lifetime, List<String> arguments) {
        List<String> javaArguments = new ArrayList<>(options(lifetime));
        javaArguments.addAll(arguments);
        return user.javaProcess(javaArguments);
    }

    /** Returns everything that stands between {@code java} and the arguments of the bench. */
    List<String> options(Lifetime lifetime) {
        List<String> options = new ArrayList<>(lifetime.options);
        options.addAll(COMMON_OPTIONS);
        if (Platform.hasHugePages()) {
            options.add("-XX:+UseTransparentHugePages"); // saves a level about 0.2 s of processor time
        }
        if (Runtime.version().feature() >= 26) {
            // Avoids a warning when a node's library sets a final field, as Gson does.
            options.add("--enable-final-field-mutation=ALL-UNNAMED");
        }
        options.addAll(user.collectorOption("Serial")); // this collector starts fastest, and keeps the heap small
        options.addAll(archiveOptions());
        options.addAll(user.in(UserOptions.BENCH_VARIABLE).toList());

        // The new JVM reads these properties into its Context.
        options.add("-Dbench.home=" + home);
        options.add("-Dbench.cache=" + cache);

        options.addAll(mainClassOptions());
        return options;
    }

    private List<String> archiveOptions() {
        boolean hasDebugger = user.all().anyMatch(option -> option.contains("jdwp"));
        if (hasDebugger) {
            return List.of("-XX:AOTMode=off"); // a JVM with a debugger cannot use the archive
        }
        if (archive.isEmpty()) {
            return List.of();
        }
        return List.of("-XX:AOTCache=" + archive.get(), "-Dbench.archive=" + archive.get());
    }

    /** Returns the last options, which name what to run: the jar, or the main class on this JVM's class path. */
    private List<String> mainClassOptions() {
        if (build.isEmpty()) {
            return List.of("-cp", System.getProperty("java.class.path"), "Bench");
        }
        return List.of("-Dbench.build=" + build.get(), "-jar", build.get().resolve("bench.jar").toString());
    }
}
