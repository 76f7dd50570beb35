package bench.course.discover;

import module java.base;
import bench.base.Context;
import bench.program.cargo.CargoBuild;
import bench.program.discover.FoundProgram;
import bench.program.discover.FoundProgram.Kind;
import bench.program.discover.NodeRecognizer;
import bench.program.discover.ProgramFinder;
import bench.program.project.BuildTool;

/**
 * Builds the projects in one person's repository with their own tools, such as Maven, Make or Cargo, and finds the
 * resulting programs.
 *
 * <p>A project is a folder with a manifest, which is a build file such as {@code pom.xml} or {@code Cargo.toml}. This
 * class remembers which projects it has tried to build, and why some have failed.
 */
final class ProjectBuilds {

    private final Context context;

    /** The root of the repository. */
    private final Path top;

    private final Notes notes;

    /** The builds with a {@link BuildTool} that were tried, whether or not they succeeded. */
    private final List<Build> builds = new ArrayList<>();

    private final List<Failure> failures = new ArrayList<>();

    private record Build(BuildTool tool, Path project) {

        boolean mayAffect(FoundProgram program) {
            return program.file().startsWith(project) && tool.mayAffect(program);
        }
    }

    private record Failure(Path project, Predicate<FoundProgram> mayNeedBuild, String error) {

        boolean affects(FoundProgram program) {
            return program.file().startsWith(project) && mayNeedBuild.test(program);
        }
    }

    ProjectBuilds(Context context, Path top, Notes notes) {
        this.context = context;
        this.top = top;
        this.notes = notes;
    }

    /** Builds all projects, and returns the programs that are in the repository afterwards. */
    List<FoundProgram> buildPrograms() throws IOException, InterruptedException {
        List<FoundProgram> programs = buildProgramsIn(top);
        return programs.isEmpty() ? programsInLib() : programs;
    }

    /**
     * Returns the programs directly in {@code lib}. That folder is a last resort: it usually has modules of programs,
     * or this project's helper library, but some people keep their nodes there.
     */
    private List<FoundProgram> programsInLib() throws IOException {
        Path lib = top.resolve("lib");
        boolean mayHaveNodes = Files.isDirectory(lib) && Files.notExists(lib.resolve("Maelstrom.java"));
        boolean searchesSubfolders = false;
        return mayHaveNodes ? ProgramFinder.findInRepository(lib, searchesSubfolders, context) : List.of();
    }

    /**
     * Builds and returns the repository's examples or demos. That is where a library for writing nodes, or a copy of
     * upstream Maelstrom, keeps its solutions. Call this only if no build has failed so far.
     */
    List<FoundProgram> buildExamples() throws IOException, InterruptedException {
        Path folder = ProgramFinder.upstreamDemos(top).orElse(top.resolve("examples"));
        List<FoundProgram> programs = Files.isDirectory(folder) ? buildProgramsIn(folder) : List.of();
        if (hasFailure()) {
            // The folder has a project of its own, which has just failed to build. A note tells the user why.
            return programs;
        }

        // A Rust example such as examples/echo.rs has no manifest of its own. The Cargo.toml beside its folder builds
        // it, but only with --examples.
        List<Path> filesBesideExamples =
                ProgramFinder.projectFiles(top).stream()
                        .filter(file -> Files.isDirectory(file.resolveSibling("examples")))
                        .toList();
        return buildWithCargo(filesBesideExamples, programs, "--examples");
    }

    /** Builds the projects in and below a folder, first with the other tools and then with Cargo. */
    private List<FoundProgram> buildProgramsIn(Path folder) throws IOException, InterruptedException {
        List<Path> files = ProgramFinder.projectFiles(folder);
        List<FoundProgram> beforeBuilds = ProgramFinder.findInSubfolder(top, folder, context);

        for (Path file : files) {
            Optional<BuildTool> tool = BuildTool.of(file);
            if (tool.isPresent() && needsBuild(tool.get(), file, beforeBuilds)) {
                build(tool.get(), file);
            }
        }
        List<FoundProgram> afterBuilds = builds.isEmpty() ? beforeBuilds : searchAgain(folder);
        return buildWithCargo(files, afterBuilds);
    }

    // ---- tools such as Maven and Make, which do not report what they have built ----

    /** @param programs the programs found so far, which show whether the project has anything to compile */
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
            addFailure(manifest, tool::mayAffect, error.get());
        }
    }

    /** Returns the programs in and below a folder after a build, which may have added a jar or a binary. */
    private List<FoundProgram> searchAgain(Path folder) throws IOException {
        return ProgramFinder.findInSubfolder(top, folder, context).stream()
                .filter(program -> !isModuleOfBuiltProject(program))
                .toList();
    }

    /** Whether this is a source file without a main function, in a project whose build has been tried. */
    private boolean isModuleOfBuiltProject(FoundProgram program) {
        return program.kind() == Kind.UNBUILT && hasTriedToBuild(program) && !NodeRecognizer.isUnbuiltMain(program);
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

    // ---- Cargo, which reports its executables, so that the repository need not be searched again ----

    /**
     * Builds each project whose {@code Cargo.toml} is among the files.
     *
     * @param programsBefore the programs that were found before these builds
     * @param targets options that select what Cargo builds, such as {@code --examples}
     * @return those programs, with the new executables in place of their Rust sources and of earlier builds
     */
    private List<FoundProgram> buildWithCargo(List<Path> files, List<FoundProgram> programsBefore, String... targets)
            throws IOException, InterruptedException {
        List<Path> manifests = files.stream().filter(file -> file.endsWith("Cargo.toml")).toList();
        Set<Path> builtManifests = new HashSet<>(); // building a workspace also builds its members
        List<Path> failedProjects = new ArrayList<>();

        List<FoundProgram> programs = programsBefore;
        for (Path manifest : manifests) {
            boolean isInFailedProject = failedProjects.stream().anyMatch(manifest::startsWith);
            if (builtManifests.contains(manifest) || isInFailedProject) {
                continue;
            }

            Path project = manifest.getParent();
            CargoBuild build = CargoBuild.buildProject(manifest, List.of(targets), context);
            builtManifests.addAll(build.manifests());
            if (build.error().isPresent()) {
                failedProjects.add(project);
                addFailure(manifest, ProjectBuilds::isRustSource, build.error().get());
            }
            programs = programsAfter(build, project, programs);
        }
        return programs;
    }

    /** Returns the programs that there are after the build of one project. */
    private static List<FoundProgram> programsAfter(CargoBuild build, Path project, List<FoundProgram> before) {
        List<FoundProgram> programs = new ArrayList<>(before);
        if (build.error().isEmpty()) {
            programs.removeIf(program -> isSourceOrOutputOf(project, program));
        }

        // Even a failed build may have produced some executables. Each replaces its source, and its own earlier build.
        build.programs()
                .forEach((executable, source) -> {
                    programs.removeIf(program -> program.file().equals(executable) || program.file().equals(source));
                    programs.add(asProgram(executable, source));
                });
        return programs;
    }

    private static boolean isSourceOrOutputOf(Path project, FoundProgram program) {
        boolean isSource = program.file().startsWith(project) && isRustSource(program);
        boolean isOutput = program.file().startsWith(project.resolve("target"));
        return isSource || isOutput;
    }

    private static boolean isRustSource(FoundProgram program) {
        return program.name().endsWith(".rs");
    }

    private static FoundProgram asProgram(Path executable, Path source) {
        String name = executable.getFileName().toString();
        List<String> command = List.of(executable.toString());
        return new FoundProgram(name, executable, command, Kind.ENTRY_POINT, source);
    }

    // ---- failed builds ----

    /**
     * Records that the project of a manifest has failed to build, and adds a note for the user.
     *
     * @param mayNeedBuild selects those programs in the project's folder that may depend on the build. A Python script
     *     beside a broken {@code pom.xml} does not, for example
     */
    private void addFailure(Path manifest, Predicate<FoundProgram> mayNeedBuild, String error) {
        String shownError = context.shown(error);
        failures.add(new Failure(manifest.getParent(), mayNeedBuild, "Its project does not build: " + shownError));
        notes.add("%s could not be built: %s".formatted(context.shown(manifest), shownError));
    }

    /** Whether any build has failed. */
    boolean hasFailure() {
        return !failures.isEmpty();
    }

    /** Returns the error of the build that this program needs, if that build has failed. */
    Optional<String> errorOf(FoundProgram program) {
        return failures.stream().filter(failure -> failure.affects(program)).map(Failure::error).findFirst();
    }
}
