package bench.cli.help;

import module java.base;
import bench.base.Context;
import bench.base.os.Capability;
import bench.base.term.TerminalStream;
import bench.engine.jepsen.RealMaelstrom;
import bench.node.go.GoPatchException;
import bench.node.go.PatchedGoBuild;
import bench.node.go.RaceBuild;
import bench.node.preload.ShimBuild;
import bench.program.Builder;
import bench.program.NotSimulatableException;

/**
 * Prints, for {@code maelstrom version}, how this machine can test nodes in each language. Each row says either that
 * something works, or why it is limited and what the user loses by that.
 *
 * <p>To find out, this class tries what a test would try, except that it compiles no Go. The <i>preloaded library</i>
 * is the C library with which the simulator controls the clock and the threads of a separate process.
 *
 * @param upstreamCommand the command of upstream Maelstrom, if that is installed
 */
public record CapabilitiesPrinter(Builder builder, Optional<Path> upstreamCommand) {

    // What the user loses if a part is missing.
    private static final String WITHOUT_GO_RUNTIME = "races between goroutines are not explored";
    private static final String WITHOUT_RACE_DETECTOR = "a data race is found only if it makes a run fail";
    private static final String WITHOUT_SIMULATOR =
            "seeds do not repeat a run, there are no randomized runs, and a test takes its full time limit";

    private static final String OTHER_LANGUAGES = "Other languages";

    /** The format of a row: a mark, what the row is about, and a description. */
    private static final String ROW = "%s %-18s  %s%n";

    public void print() {
        Optional<String> whyNoLibrary = whyNoPreloadedLibrary();
        boolean hasLibrary = whyNoLibrary.isEmpty();
        printJava(hasLibrary);

        Optional<String> whyOnlyJava = Capability.OTHER_LANGUAGES.refusal("testing them");
        if (whyOnlyJava.isPresent()) {
            printLimited(OTHER_LANGUAGES, whyOnlyJava.get(), "only JBang scripts can be nodes");
        } else {
            printGo(hasLibrary);
            printOtherLanguages(whyNoLibrary);
        }

        printUpstream();
    }

    /** Tries to get the preloaded library. Returns why that failed, or nothing if it worked. */
    private Optional<String> whyNoPreloadedLibrary() {
        try {
            new ShimBuild(context(), builder.cache()).buildWorkingLibrary();
            return Optional.empty();
        } catch (NotSimulatableException e) {
            return Optional.of(e.getMessage());
        }
    }

    private void printJava(boolean hasLibrary) {
        boolean hasCompiler = ModuleFinder.ofSystem().find("jdk.compiler").isPresent();
        if (!hasCompiler) {
            String why = "this Java has no compiler. Set JAVA_HOME to a JDK " + Runtime.version().feature();
            printLimited("Java", why, "scripts cannot be built with this Java");
        } else if (hasLibrary) {
            printWorking("Java", "programs are simulated in-process, or as separate processes if necessary");
        } else {
            String why =
                    Capability.PRELOADED_LIBRARY.isAvailable()
                            ? "there is no preloaded library (see below)"
                            : "the preloaded library needs Linux";
            printLimited(
                    "Java",
                    "programs are simulated in-process only, because " + why,
                    "a program that needs its own JVM, as for sockets or an agent, runs in real time");
        }
    }

    private void printGo(boolean hasLibrary) {
        try {
            String version =
                    PatchedGoBuild.onPath(context(), builder.cache()).checkSupportedVersion(context().absoluteFolder());
            printWorking("Go", version + ", simulated with the patched runtime");
            printGoRaceDetector();
        } catch (GoPatchException e) {
            printLimited("Go", "no patched runtime, because " + e.getMessage(), lossWithoutPatchedGo(hasLibrary));
        }
    }

    private String lossWithoutPatchedGo(boolean hasLibrary) {
        if (context().onPath("go").isEmpty()) {
            return "Go source cannot be built";
        }
        return hasLibrary ? WITHOUT_GO_RUNTIME : WITHOUT_SIMULATOR;
    }

    private void printGoRaceDetector() {
        String name = "Data races in Go";
        try {
            boolean isLibraryCompiled =
                    new RaceBuild(context(), builder.cache()).checkLibraryReady(context().absoluteFolder());
            if (isLibraryCompiled) {
                printWorking(name, "checked with Go's race detector");
            } else {
                printWorking(
                        name,
                        "checked once the first search, or maelstrom prefetch, has built Go's library with -race");
            }
        } catch (GoPatchException | IOException e) {
            printLimited(name, "not checked: " + e.getMessage(), WITHOUT_RACE_DETECTOR);
        }
    }

    private void printOtherLanguages(Optional<String> whyNoLibrary) {
        if (whyNoLibrary.isPresent()) {
            String why = "run in real time, because a program " + whyNoLibrary.get();
            printLimited(OTHER_LANGUAGES, why, WITHOUT_SIMULATOR);
        } else {
            ShimBuild shim = new ShimBuild(context(), builder.cache());
            printWorking(
                    OTHER_LANGUAGES, "simulated with the preloaded library " + shim.buildWorkingLibrary().origin());
        }
    }

    private void printUpstream() {
        String name = "Upstream Maelstrom";
        String loss = "tests run on the engines sim and live, and upstream confirms no verdict";
        Optional<String> missingTools = RealMaelstrom.needs(context());
        Optional<String> refusal = Capability.UPSTREAM_MAELSTROM.refusal("it");

        if (refusal.isPresent()) {
            printLimited(name, refusal.get(), loss);
        } else if (upstreamCommand.isEmpty()) {
            String toolsLine = missingTools.map(tools -> "\n" + tools).orElse("");
            printLimited(name, "not installed; maelstrom install fetches it" + toolsLine, loss);
        } else if (missingTools.isPresent()) {
            printLimited(name, upstreamCommand.get() + "\n" + missingTools.get(), loss);
        } else {
            printWorking(name, upstreamCommand.get() + ", with gnuplot, git and dot");
        }
    }

    /** Prints a row with a check mark, for something that works without limits. */
    private void printWorking(String name, String how) {
        TerminalStream out = context().out();
        out.printf(ROW, out.good("✓"), name, how);
    }

    /** Prints a row with a warning mark, which says why something is limited, and below it what the user loses. */
    private void printLimited(String name, String why, String loss) {
        TerminalStream out = context().out();
        List<String> lines = (why + "\nWhat is lost: " + loss).lines().toList();
        out.printf(ROW, out.doubtful("!"), name, lines.getFirst());
        for (String line : lines.subList(1, lines.size())) {
            out.printf(ROW, " ", "", line);
        }
    }

    private Context context() {
        return builder.context();
    }
}
