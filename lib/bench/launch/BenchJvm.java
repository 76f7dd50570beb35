package bench.launch;

import module java.base;
import bench.base.os.Platform;

/**
 * The command line of a JVM that runs the bench: for a user's command, a worker, a debugger, or the training.
 *
 * @param build   the folder of {@code bench.jar}; empty if JBang or an IDE has put the bench on the class path
 * @param archive the start-up archive, if there is one that goes with the user's options
 */
public record BenchJvm(Path home, Optional<Path> build, Path cache, Optional<Path> archive, UserOptions user) {

    /**
     * Simulated nodes take turns, so a second carrier of virtual threads would only cost time. Long loops are compiled
     * early. What survives one garbage collection is mostly history, and is not copied again. The JVM checks the
     * archive, and prints nothing on stdout. Nor does it warn when a node's library uses Unsafe, as Guava does.
     */
    private static final String COMMON =
            """
            -Djdk.virtualThreadScheduler.parallelism=1 -Djdk.trackAllThreads=false -XX:Tier3BackEdgeThreshold=5000
            -XX:MaxTenuringThreshold=0 -XX:-UsePerfData -XX:CompressedClassSpaceSize=256m -XX:+VerifySharedSpaces
            -XX:+DisplayVMOutputToStderr -Xlog:disable -Xlog:all=error:stderr
            -Dstdout.encoding=UTF-8 -Dstderr.encoding=UTF-8 --sun-misc-unsafe-memory-access=allow\
            """;

    /** How much the JIT compilers should invest. */
    public enum Lifetime {
        /**
         * Most commands end before the optimizing compiler (C2) has saved the time that it takes. Without it, the code
         * cache is small, and would soon ask for a full collection. Most of javac runs too briefly even for C1.
         */
        SHORT(
                """
                -XX:TieredStopAtLevel=1 -XX:SweeperThreshold=60
                -XX:CompileCommand=quiet -XX:CompileCommand=CompileThresholdScaling,com/sun/tools/*.*,10.0\
                """),
        /** A scorecard and a watch session run long enough, if C2 keeps to the hottest code and inlines little. */
        MEDIUM(
                """
                -XX:Tier4InvocationThreshold=40000 -XX:Tier4MinInvocationThreshold=5000 -XX:Tier4CompileThreshold=100000
                -XX:Tier4BackEdgeThreshold=150000 -XX:MaxInlineLevel=5 -XX:FreqInlineSize=100 -XX:InlineSmallCode=800
                """),
        /** Thousands of seeds are worth all of C2. */
        LONG("-XX:TieredStopAtLevel=4");

        private final String options;

        Lifetime(String options) {
            this.options = options;
        }
    }

    public ProcessBuilder process(Lifetime lifetime, List<String> arguments) {
        return user.java(Stream.of(options(lifetime), arguments));
    }

    /** An option that saves a tenth of a start; empty where it does not apply. */
    static String hugePages() {
        return Platform.hasHugePages() ? "-XX:+UseTransparentHugePages" : "";
    }

    /** All that stands between {@code java} and the arguments of the bench. */
    List<String> options(Lifetime lifetime) {
        // Otherwise Java moves an archive, and adapts each pointer in it. Another Java may not know these options.
        String inPlace =
                Runtime.version().feature() == 25 ? "-XX:+UnlockDiagnosticVMOptions -XX:ArchiveRelocationMode=0" : "";
        String hugePages = hugePages();
        // Jackson makes Java read its own locale data. Other hosts would write numbers such as 9,94 into files.
        String locales = Platform.IS_LINUX ? "-Djava.locale.providers=HOST" : "";
        List<String> options =
                new ArrayList<>(
                        List.of(String.join(" ", lifetime.options, inPlace, hugePages, locales, COMMON).split("\\s+")));
        if (Runtime.version().feature() >= 26) { // it would warn when a node's Gson sets a final field
            options.add("--enable-final-field-mutation=ALL-UNNAMED");
        }
        options.addAll(user.collector("Serial")); // it starts fastest, and keeps the heap small
        if (user.all().anyMatch(option -> option.contains("jdwp"))) {
            options.add("-XX:AOTMode=off"); // a JVM with a debugger cannot use the archive
        } else {
            archive.ifPresent(file -> options.addAll(List.of("-XX:AOTCache=" + file, "-Dbench.archive=" + file)));
        }
        user.in(UserOptions.OF_BENCH).forEach(options::add);
        options.addAll(
                List.of(
                        "-Dbench.home=" + home,
                        "-Dbench.cache=" + cache,
                        "-Dbench.huge-pages=" + hugePages,
                        "-Dbench.in-place=" + inPlace));
        options.addAll(
                build.map(at -> List.of("-Dbench.build=" + at, "-jar", at.resolve("bench.jar").toString()))
                        .orElse(List.of("-cp", System.getProperty("java.class.path"), "Bench")));
        return options;
    }
}
