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
 * Prints, for {@code maelstrom version}, how this machine can test nodes in each language. It tries what a test would
 * try, except that it compiles no Go.
 *
 * @param maelstrom the command of upstream Maelstrom, if that is installed
 */
public record CapabilitiesPrinter(Builder builder, Optional<Path> maelstrom) {

    private static final String WITHOUT_GO_RUNTIME = "races between goroutines are not explored";
    private static final String WITHOUT_RACE_DETECTOR = "a data race is found only if it makes a run fail";
    private static final String WITHOUT_SIMULATOR =
            "seeds do not repeat a run, there are no randomized runs, and a test takes its full time limit";

    private static final String ROW = "%s %-18s  %s%n";

    public void print() {
        Optional<String> whyNoLibrary = whyNoLibrary();
        java(whyNoLibrary.isEmpty());
        Capability.OTHER_LANGUAGES
                .refusal("testing them")
                .ifPresentOrElse(
                        refusal -> limited("Other languages", refusal, "only JBang scripts can be nodes"),
                        () -> otherLanguages(whyNoLibrary));
        upstream();
    }

    private void otherLanguages(Optional<String> whyNoLibrary) {
        go(whyNoLibrary.isEmpty());
        whyNoLibrary.ifPresentOrElse(
                why -> limited("Other languages", "run in real time, because a program " + why, WITHOUT_SIMULATOR),
                () ->
                        works(
                                "Other languages",
                                "simulated with the preloaded library "
                                        + new ShimBuild(context(), builder.cache()).library().origin()));
    }

    private Optional<String> whyNoLibrary() {
        try {
            new ShimBuild(context(), builder.cache()).library();
            return Optional.empty();
        } catch (NotSimulatableException e) {
            return Optional.of(e.getMessage());
        }
    }

    private void java(boolean hasLibrary) {
        if (ModuleFinder.ofSystem().find("jdk.compiler").isEmpty()) {
            limited(
                    "Java",
                    "this Java has no compiler. Set JAVA_HOME to a JDK " + Runtime.version().feature(),
                    "scripts cannot be built with this Java");
        } else if (hasLibrary) {
            works("Java", "programs are simulated in-process, or as separate processes if necessary");
        } else {
            String why =
                    Capability.PRELOADED_LIBRARY.isAvailable()
                            ? "there is no preloaded library (see below)"
                            : "the preloaded library needs Linux";
            limited(
                    "Java",
                    "programs are simulated in-process only, because " + why,
                    "a program that needs its own JVM, as for sockets or an agent, runs in real time");
        }
    }

    private void go(boolean hasLibrary) {
        try {
            String version = PatchedGoBuild.onPath(context(), builder.cache()).check(context().absoluteFolder());
            works("Go", version + ", simulated with the patched runtime");
            races();
        } catch (GoPatchException e) {
            String unpatched = hasLibrary ? WITHOUT_GO_RUNTIME : WITHOUT_SIMULATOR;
            limited(
                    "Go",
                    "no patched runtime, because " + e.getMessage(),
                    context().onPath("go").isPresent() ? unpatched : "Go source cannot be built");
        }
    }

    private void races() {
        String name = "Data races in Go";
        try {
            boolean isCompiled = new RaceBuild(context(), builder.cache()).check(context().absoluteFolder());
            works(
                    name,
                    isCompiled
                            ? "checked with Go's race detector"
                            : "checked once the first search, or maelstrom prefetch, has built Go's library with -race");
        } catch (GoPatchException | IOException e) {
            limited(name, "not checked: " + e.getMessage(), WITHOUT_RACE_DETECTOR);
        }
    }

    private void upstream() {
        String name = "Upstream Maelstrom";
        String loss = "tests run on the engines sim and live, and upstream confirms no verdict";
        Optional<String> needs = RealMaelstrom.needs(context());
        Optional<String> refusal = Capability.UPSTREAM_MAELSTROM.refusal("it");
        if (refusal.isPresent()) {
            limited(name, refusal.get(), loss);
        } else if (maelstrom.isEmpty()) {
            limited(name, "not installed; maelstrom install fetches it" + needs.map("\n"::concat).orElse(""), loss);
        } else if (needs.isPresent()) {
            limited(name, maelstrom.get() + "\n" + needs.get(), loss);
        } else {
            works(name, maelstrom.get() + ", with gnuplot, git and dot");
        }
    }

    private Context context() {
        return builder.context();
    }

    private void works(String name, String how) {
        TerminalStream out = context().out();
        out.printf(ROW, out.good("✓"), name, how);
    }

    private void limited(String name, String why, String loss) {
        TerminalStream out = context().out();
        List<String> lines = (why + "\nWhat is lost: " + loss).lines().toList();
        out.printf(ROW, out.doubtful("!"), name, lines.getFirst());
        lines.stream().skip(1).forEach(line -> out.printf(ROW, " ", "", line));
    }
}
