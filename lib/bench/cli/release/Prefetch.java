package bench.cli.release;

import module java.base;
import bench.base.Context;
import bench.base.os.Capability;
import bench.check.Status;
import bench.course.Catalogue;
import bench.course.ReferenceRun;
import bench.course.Solution;
import bench.engine.jepsen.RealMaelstrom;
import bench.node.go.GoParser;
import bench.node.go.GoPatchException;
import bench.node.go.PatchedGoBuild;
import bench.node.go.RaceBuild;
import bench.program.BuildException;
import bench.program.Builder;
import bench.program.InstallException;
import bench.verify.TestResult;

/** Downloads and builds everything that a command may need later, so that all commands work offline. */
public record Prefetch(Builder builder, RealMaelstrom maelstrom) {

    /**
     * Prints each step. It goes on after a script that does not build, because somebody may be in the middle of writing
     * it, and returns these scripts.
     */
    public List<Path> run() throws IOException {
        PrintStream out = builder.context().out();
        Path home = builder.context().home();
        boolean hasJBang = Files.isRegularFile(builder.context().jbang());
        if (!hasJBang) {
            out.println("JBang is not on the PATH; only scripts with further //DEPS need it");
        }
        List<Path> notBuilt = new ArrayList<>();
        try (DirectoryStream<Path> scripts = Files.newDirectoryStream(home, "*.java")) {
            for (Path script : scripts) {
                out.println("building " + script.getFileName());
                try {
                    builder.preparedCommand(builder.build(script));
                    if (hasJBang) {
                        builder.prepare(script);
                    }
                } catch (BuildException e) {
                    out.println(e.getMessage());
                    notBuilt.add(script);
                }
            }
        }
        if (Capability.OTHER_LANGUAGES.isAvailable() && builder.context().onPath("go").isPresent()) {
            out.println("compiling Go's standard library for virtual time");
            prepareGo(home);
            out.println("compiling it for the race detector");
            prepareRaceDetector(home);
        }
        if (Capability.PROJECT_TESTS.isAvailable()) {
            out.println("building the tests");
            builder.prepare(home.resolve("tests/AllTests.java"));
        }
        if (Capability.UPSTREAM_MAELSTROM.isAvailable()) {
            out.println("fetching Maelstrom");
            fetchMaelstrom();
        }
        if (!notBuilt.isEmpty()) {
            out.println(
                    "Not built: "
                            + notBuilt.stream()
                                    .map(script -> script.getFileName().toString())
                                    .collect(Collectors.joining(", "))
                            + " (the reason is above). All other scripts are ready.");
        }
        return notBuilt;
    }

    /** Runs our solution of the first level, and says whether this machine is ready for a workshop. */
    public Status check() throws IOException, InterruptedException {
        Context context = builder.context();
        Catalogue.Challenge first = Catalogue.levels().getFirst();
        context.out().println("testing " + first.script());
        TestResult result = ReferenceRun.of(context, Solution.of(first.level()), 1);
        context.out()
                .println(
                        result.isValid()
                                ? "This machine is ready, and needs no network from now on."
                                : "This machine is not ready: " + String.join("\n", result.story()));
        return result.ending();
    }

    private void fetchMaelstrom() {
        try {
            maelstrom.install();
        } catch (InstallException e) {
            builder.context().out().println(e.getMessage() + " (the engines sim and live do not need it)");
        }
    }

    private void prepareGo(Path folder) {
        try {
            PatchedGoBuild.onPath(builder.context(), builder.cache()).prepare(folder);
            new GoParser(builder.context(), builder.cache(), folder).build();
        } catch (GoPatchException e) {
            builder.context().out().println("Go programs cannot use the patched runtime: " + e.getMessage());
        }
    }

    private void prepareRaceDetector(Path folder) throws IOException {
        try {
            new RaceBuild(builder.context(), builder.cache()).prepare(folder);
        } catch (GoPatchException e) {
            builder.context().out().println("Races will not be checked: " + e.getMessage());
        }
    }
}
