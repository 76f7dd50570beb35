package bench.course.discover;

import module java.base;
import bench.base.Context;
import bench.program.discover.FoundProgram;
import bench.program.discover.NodeRecognizer;
import bench.program.project.BuildTool;

/**
 * Builds a repository's projects with their {@link BuildTool}, such as Maven or Make, and remembers which builds it has
 * tried. These tools do not report what they have built, so the caller has to search for their output.
 */
final class ToolBuilds {

    private final Context context;

    /** The root of the repository. */
    private final Path top;

    private final Notes notes;
    private final BuildFailures failures;

    /** The builds that were tried, whether or not they succeeded. */
    private final List<Build> builds = new ArrayList<>();

    private record Build(BuildTool tool, Path project) {

        boolean mayAffect(FoundProgram program) {
            return program.file().startsWith(project) && tool.mayAffect(program);
        }
    }

    ToolBuilds(Context context, Path top, Notes notes, BuildFailures failures) {
        this.context = context;
        this.top = top;
        this.notes = notes;
        this.failures = failures;
    }

    /**
     * Builds each project that needs a build and whose manifest, such as {@code pom.xml}, is among the files.
     *
     * @param programs the programs found so far, which show whether a project has anything to compile
     */
    void buildAll(List<Path> files, List<FoundProgram> programs) throws IOException, InterruptedException {
        for (Path file : files) {
            Optional<BuildTool> tool = BuildTool.of(file);
            if (tool.isPresent() && needsBuild(tool.get(), file, programs)) {
                build(tool.get(), file);
            }
        }
    }

    private boolean needsBuild(BuildTool tool, Path manifest, List<FoundProgram> programs) throws IOException {
        Path project = manifest.getParent();
        List<FoundProgram> mainSources =
                programs.stream()
                        .filter(program -> program.file().startsWith(project))
                        .filter(NodeRecognizer::isUnbuiltMain)
                        .toList();

        // For example, the pom.xml at the top has already built the module with echo/pom.xml.
        boolean isPartOfOuterBuild =
                builds.stream().anyMatch(outer -> project.startsWith(outer.project) && tool.isCoveredBy(outer.tool));
        return !isPartOfOuterBuild && tool.hasWorkIn(manifest, mainSources);
    }

    private void build(BuildTool tool, Path manifest) throws IOException, InterruptedException {
        builds.add(new Build(tool, manifest.getParent()));
        Optional<String> error = tool.build(manifest, context);
        if (error.isPresent()) {
            failures.add(manifest, tool::mayAffect, error.get());
        }
    }

    /** Whether any project has been built so far, successfully or not. */
    boolean hasTriedAny() {
        return !builds.isEmpty();
    }

    /** Whether the project of this source file has been built, successfully or not. */
    boolean hasTriedToBuild(FoundProgram source) {
        return builds.stream().anyMatch(build -> build.mayAffect(source));
    }

    /**
     * Returns the JavaScript file that the project's own compiler makes from a TypeScript file, or empty if there is
     * none. Each project is compiled once, when the first of its files is needed.
     *
     * <p>This method is synchronized, because programs are started in parallel. If {@code echo.ts} and {@code kafka.ts}
     * of one project both need the compiler, the second thread must wait for the output of the first. The other methods
     * need no lock: they are called only while no such threads run.
     */
    synchronized Optional<Path> compileTypeScript(Path source) throws IOException, InterruptedException {
        Optional<Path> manifest = nearestTsconfig(source);
        if (manifest.isEmpty()) {
            return Optional.empty();
        }

        Path project = manifest.get().getParent();
        Build build = new Build(BuildTool.TYPESCRIPT, project);
        if (!builds.contains(build)) {
            builds.add(build);
            Optional<String> error = BuildTool.TYPESCRIPT.build(manifest.get(), context);
            if (error.isPresent()) {
                // This is not a failed build: tsc writes its output even after a type error.
                notes.add("tsc reports for %s: %s".formatted(context.shown(manifest.get()), error.get()));
            }
        }

        String outputName = project.relativize(source).toString().replaceFirst("ts$", "js");
        Path output = project.resolve(BuildTool.TSC_OUTPUT).resolve(outputName);
        return Files.exists(output) ? Optional.of(output) : Optional.empty();
    }

    /** Searches for {@code tsconfig.json} beside a source file, and then upwards to the root of the repository. */
    private Optional<Path> nearestTsconfig(Path source) {
        for (Path path = source; !path.equals(top) && path.startsWith(top); path = path.getParent()) {
            Path manifest = path.resolveSibling("tsconfig.json");
            if (Files.exists(manifest)) {
                return Optional.of(manifest);
            }
        }
        return Optional.empty();
    }
}
