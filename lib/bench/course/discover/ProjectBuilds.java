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
 * resulting programs. It remembers which builds have failed, and why.
 *
 * <p>A project is a folder with a manifest, which is a build file such as {@code pom.xml} or {@code Cargo.toml}.
 */
final class ProjectBuilds {

    private final Context context;

    /** The root of the repository. */
    private final Path top;

    private final Notes notes;

    /** The builds that were tried, whether or not they succeeded. Cargo's builds are not listed. */
    private final List<Build> builds = new ArrayList<>();

    private final List<Failure> failures = new ArrayList<>();

    private record Build(BuildTool tool, Path project) {

        boolean isNeededFor(FoundProgram program) {
            return program.file().startsWith(project) && tool.isNeededFor(program);
        }
    }

    /** @param mayNeedBuild selects those programs in the project's folder that may depend on the failed build */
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
        return mayHaveNodes ? ProgramFinder.in(lib, searchesSubfolders, context) : List.of();
    }

    /**
     * Builds and returns the repository's examples or demos. That is where a library for writing nodes, or a copy of
     * upstream Maelstrom, keeps its solutions.
     */
    List<FoundProgram> buildExamples() throws IOException, InterruptedException {
        Path folder = ProgramFinder.upstreamDemos(top).orElse(top.resolve("examples"));
        List<FoundProgram> programs = Files.isDirectory(folder) ? buildProgramsIn(folder) : new ArrayList<>();

        if (!hasFailure()) {
            List<Path> filesBesideExamples =
                    ProgramFinder.projectFiles(top).stream()
                            .filter(file -> Files.isDirectory(file.resolveSibling("examples")))
                            .toList();
            buildWithCargo(filesBesideExamples, programs, List.of("--examples"));
        }
        return programs;
    }

    private List<FoundProgram> buildProgramsIn(Path folder) throws IOException, InterruptedException {
        List<Path> files = ProgramFinder.projectFiles(folder);
        List<FoundProgram> programs = new ArrayList<>(ProgramFinder.below(top, folder, context));

        buildWithTools(files, programs);
        if (!builds.isEmpty()) {
            programs = new ArrayList<>(ProgramFinder.below(top, folder, context)); // now with the builds' output
            programs.removeIf(this::isModuleOfBuiltProject);
        }

        buildWithCargo(files, programs, List.of());
        return programs;
    }

    /** Whether this is a source file without a main function, in a project whose build has been tried. */
    private boolean isModuleOfBuiltProject(FoundProgram program) {
        return program.kind() == Kind.UNBUILT && hasTriedToBuild(program) && !NodeRecognizer.isUnbuiltMain(program);
    }

    /**
     * Returns the JavaScript file that the project's own compiler makes from a TypeScript file, or empty if there is
     * none. Each project is compiled once, when the first of its files is needed.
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

    boolean hasFailure() {
        return !failures.isEmpty();
    }

    /** Returns the error of the build that this program needs, if that build has failed. */
    Optional<String> errorOf(FoundProgram program) {
        return failures.stream().filter(failure -> failure.affects(program)).map(Failure::error).findFirst();
    }

    /** Whether a tool other than Cargo has built the project of this source file, or has tried to. */
    boolean hasTriedToBuild(FoundProgram source) {
        return builds.stream().anyMatch(build -> build.isNeededFor(source));
    }

    /** Builds each project whose manifest is among the files, except for Cargo's projects. */
    private void buildWithTools(List<Path> files, List<FoundProgram> sources) throws IOException, InterruptedException {
        for (Path file : files) {
            Optional<BuildTool> tool = BuildTool.of(file);
            if (tool.isPresent()) {
                buildIfNeeded(tool.get(), file, sources);
            }
        }
    }

    private void buildIfNeeded(BuildTool tool, Path manifest, List<FoundProgram> sources)
            throws IOException, InterruptedException {
        Path project = manifest.getParent();
        List<FoundProgram> mainSources =
                sources.stream()
                        .filter(source -> source.file().startsWith(project))
                        .filter(NodeRecognizer::isUnbuiltMain)
                        .toList();
        boolean isPartOfOuterBuild =
                builds.stream().anyMatch(outer -> project.startsWith(outer.project) && tool.isCoveredBy(outer.tool));
        if (isPartOfOuterBuild || !tool.isNeededBy(manifest, mainSources)) {
            return;
        }

        builds.add(new Build(tool, project));
        Optional<String> error = tool.build(manifest, context);
        if (error.isPresent()) {
            recordFailure(manifest, tool::isNeededFor, error.get());
        }
    }

    /**
     * Builds each Cargo project whose manifest is among the files. Unlike the other tools, Cargo reports which
     * executables it has built.
     *
     * @param programs is modified: the new executables replace their Rust sources and any earlier builds
     * @param targets  options for Cargo, such as {@code --examples}
     */
    private void buildWithCargo(List<Path> files, List<FoundProgram> programs, List<String> targets)
            throws IOException, InterruptedException {
        List<Path> manifests = files.stream().filter(file -> file.endsWith("Cargo.toml")).toList();
        Set<Path> builtManifests = new HashSet<>(); // building a workspace also builds its members
        List<Path> failedProjects = new ArrayList<>();

        for (Path manifest : manifests) {
            boolean isInFailedProject = failedProjects.stream().anyMatch(manifest::startsWith);
            if (builtManifests.contains(manifest) || isInFailedProject) {
                continue;
            }

            Path project = manifest.getParent();
            CargoBuild build = CargoBuild.of(manifest, targets, context);
            builtManifests.addAll(build.manifests());
            if (build.error().isPresent()) {
                failedProjects.add(project);
                recordFailure(manifest, ProjectBuilds::isRustSource, build.error().get());
            } else {
                programs.removeIf(program -> isCargoSourceOrOutput(program, project));
            }
            // Even a failed build may have produced some executables.
            build.programs().forEach((executable, source) -> addExecutable(programs, executable, source));
        }
    }

    private static boolean isRustSource(FoundProgram program) {
        return program.name().endsWith(".rs");
    }

    private static boolean isCargoSourceOrOutput(FoundProgram program, Path project) {
        boolean isSource = program.file().startsWith(project) && isRustSource(program);
        boolean isOutput = program.file().startsWith(project.resolve("target"));
        return isSource || isOutput;
    }

    /** Adds an executable to the programs, in place of its source and of any earlier entry for the same file. */
    private static void addExecutable(List<FoundProgram> programs, Path executable, Path source) {
        programs.removeIf(program -> program.file().equals(executable) || program.file().equals(source));

        String name = executable.getFileName().toString();
        List<String> command = List.of(executable.toString());
        programs.add(new FoundProgram(name, executable, command, Kind.ENTRY_POINT, source));
    }

    private void recordFailure(Path manifest, Predicate<FoundProgram> mayNeedBuild, String error) {
        String shownError = context.shown(error);
        failures.add(new Failure(manifest.getParent(), mayNeedBuild, "Its project does not build: " + shownError));
        notes.add("%s could not be built: %s".formatted(context.shown(manifest), shownError));
    }
}
