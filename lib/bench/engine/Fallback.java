package bench.engine;

import module java.base;

/**
 * Says that nodes run in a weaker or slower way than the bench prefers.
 *
 * @param reason why; it may have several lines
 * @param loss   what the user does not get because of it
 */
public record Fallback(String reason, String loss) {

    /** What a Go program loses with the preloaded library in place of the patched runtime. */
    public static final String WITHOUT_GO_RUNTIME = "races between goroutines are not explored";
    /** What a Go program loses if there is no race build of it. */
    public static final String WITHOUT_RACE_DETECTOR = "a data race is found only if it makes a run fail";
    /** What a program loses in real time. */
    public static final String WITHOUT_SIMULATOR =
            "seeds do not repeat a run, there are no randomized runs, and a test takes its full time limit";

    /** More lines about a script would hide the verdict. */
    private static final int MOST_OBSTACLES = 3;

    public static Fallback toRealTime(String reason) {
        return new Fallback(reason, WITHOUT_SIMULATOR);
    }

    /** Upstream Maelstrom has run the test, and the simulator cannot add its own runs. */
    static Fallback toUpstreamAlone(String reason) {
        return new Fallback(reason, "no randomized runs follow, so a rare failure is likely to go unnoticed");
    }

    /** Upstream Maelstrom is installed, but cannot run. */
    static Fallback toBenchAlone(String reason) {
        return new Fallback(reason, "the verdict is the bench's own, and upstream does not confirm it");
    }

    static Fallback toPreloadedLibrary(String program, String whyUnpatched) {
        return new Fallback("%s runs with the preloaded library, because it cannot use the patched Go runtime: %s"
                .formatted(program, whyUnpatched), WITHOUT_GO_RUNTIME + ", and data races were not checked");
    }

    /** @param obstacles what the script does that does not work in a shared JVM */
    static Fallback toProcesses(List<String> obstacles) {
        return new Fallback("each node is a process here. The reason:\n" + lines(obstacles),
                "runs take longer than in one JVM, so a search has fewer randomized runs");
    }

    /** @param whyNoProcesses why the simulator cannot run the script as processes */
    static Fallback toSharedJvm(List<String> obstacles, String whyNoProcesses) {
        return new Fallback("all nodes share this JVM. %s\nWhy it needs processes:\n%s"
                .formatted(whyNoProcesses, lines(obstacles)),
                "these things are not simulated, so a seed may not repeat a run; --engine live starts processes");
    }

    private static String lines(List<String> obstacles) {
        return obstacles.stream().limit(MOST_OBSTACLES).collect(Collectors.joining("\n"));
    }

    /** The note for the user. */
    public String text() {
        return "Note: %s\n      What is lost: %s".formatted(reason.replace("\n", "\n      "), loss);
    }
}
