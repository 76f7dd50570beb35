package bench.cli.release;

import module java.base;
import bench.base.Context;
import bench.base.os.Capability;
import bench.check.Status;
import bench.course.Catalogue;
import bench.course.ReferenceRun;
import bench.course.Solution;
import bench.node.go.GoParser;
import bench.node.go.GoPatchException;
import bench.node.go.PatchedGoBuild;
import bench.node.go.RaceBuild;
import bench.program.BuildException;
import bench.program.Builder;
import bench.verify.TestResult;

/**
 * Implements {@code maelstrom prefetch}: downloads and builds everything that a command may need later, so that all
 * commands work offline. It leaves out upstream Maelstrom, because installing that changes the default engine.
 */
public record Prefetch(Builder builder) {

    /**
     * Prepares the project's scripts, Go's standard library and the project's tests, as far as this system supports
     * them. Prints each step.
     *
     * @return the scripts that did not build. They do not stop the other steps, because somebody may be editing them
     */
    public List<Path> run() throws IOException {
        Path home = context().home();
        List<Path> notBuilt = buildScripts(home);

        if (Capability.OTHER_LANGUAGES.isAvailable() && context().onPath("go").isPresent()) {
            prepareGo(home);
            prepareRaceDetector(home);
        }
        if (Capability.PROJECT_TESTS.isAvailable()) {
            print("building the tests");
            builder.prepare(home.resolve("tests/AllTests.java"));
        }

        if (!notBuilt.isEmpty()) {
            List<String> names = notBuilt.stream().map(script -> script.getFileName().toString()).toList();
            print("Not built: " + String.join(", ", names) + " (the reason is above). All other scripts are ready.");
        }
        return notBuilt;
    }

    /**
     * Tests the project's solution of the first level, prints whether this machine is ready, and returns the verdict.
     */
    public Status check() throws IOException, InterruptedException {
        Catalogue.Challenge firstLevel = Catalogue.levels().getFirst();
        print("testing " + firstLevel.script());

        TestResult result = new ReferenceRun(Solution.of(firstLevel.level())).run(context());
        if (result.isValid()) {
            print("This machine is ready, and needs no network from now on.");
        } else {
            print("This machine is not ready: " + String.join("\n", result.explanationLines()));
        }
        return result.ending();
    }

    /** Builds each script in a folder, and returns those that did not build. */
    private List<Path> buildScripts(Path folder) throws IOException {
        boolean hasJBang = Files.isRegularFile(context().jbang());
        if (!hasJBang) {
            print("JBang is not on the PATH; only scripts with further //DEPS need it");
        }

        List<Path> notBuilt = new ArrayList<>();
        try (DirectoryStream<Path> scripts = Files.newDirectoryStream(folder, "*.java")) {
            for (Path script : scripts) {
                print("building " + script.getFileName());
                try {
                    builder.preparedCommand(builder.build(script)); // caches what makes the node start fast
                    if (hasJBang) {
                        builder.prepare(script); // fills JBang's own cache
                    }
                } catch (BuildException e) {
                    print(e.getMessage());
                    notBuilt.add(script);
                }
            }
        }
        return notBuilt;
    }

    private void prepareGo(Path folder) {
        print("compiling Go's standard library for virtual time");
        try {
            PatchedGoBuild.onPath(context(), builder.cache()).precompileLibrary(folder);
            new GoParser(context(), builder.cache(), folder).build();
        } catch (GoPatchException e) {
            print("Go programs cannot use the patched runtime: " + e.getMessage());
        }
    }

    private void prepareRaceDetector(Path folder) throws IOException {
        print("compiling it for the race detector");
        try {
            new RaceBuild(context(), builder.cache()).precompileLibrary(folder);
        } catch (GoPatchException e) {
            print("Races will not be checked: " + e.getMessage());
        }
    }

    private void print(String line) {
        context().out().println(line);
    }

    private Context context() {
        return builder.context();
    }
}
