package bench.course.discover;

import module java.base;
import bench.base.Context;
import bench.program.cargo.CargoBuild;
import bench.program.discover.NodeRecognizer;
import bench.program.discover.ProgramFinder.Found;
import bench.program.discover.ProgramFinder.Sign;
import bench.program.discover.ProgramFinder;
import bench.program.project.BuildTool;

/** Builds the projects in one person's folder as their author would, and remembers which of them do not build. */
final class ProjectBuilds {

    private final Context context;
    private final Path top;
    private final Consumer<String> notes;
    private final List<Build> builds = new ArrayList<>();
    private final List<Failure> failures = new ArrayList<>();

    private record Build(BuildTool tool, Path project) {}

    /** @param affects which programs of the project may need the build */
    private record Failure(Path project, Predicate<Found> affects, String error) {}

    ProjectBuilds(Context context, Path top, Consumer<String> notes) {
        this.context = context;
        this.top = top;
        this.notes = notes;
    }

    /** Builds all projects, and returns the programs that are in the folder afterwards. */
    List<Found> programs() throws IOException, InterruptedException {
        List<Found> programs = programsIn(top);
        return programs.isEmpty() ? programsInLib() : programs;
    }

    /** The folder {@code lib} mostly has parts of programs, or our helper. Some people keep their nodes there. */
    private List<Found> programsInLib() throws IOException {
        Path lib = top.resolve("lib");
        return Files.isDirectory(lib) && Files.notExists(lib.resolve("Maelstrom.java"))
                ? ProgramFinder.in(lib, false, context)
                : List.of();
    }

    /** Builds and returns the examples or demos. A library, or a copy of Maelstrom, has its solutions among them. */
    List<Found> examples() throws IOException, InterruptedException {
        Path folder = ProgramFinder.upstreamDemos(top).orElse(top.resolve("examples"));
        List<Found> programs = Files.isDirectory(folder) ? programsIn(folder) : new ArrayList<>();
        if (!hasFailure()) {
            List<Path> besideExamples =
                    ProgramFinder.projectFiles(top).stream()
                            .filter(file -> Files.isDirectory(file.resolveSibling("examples")))
                            .toList();
            buildWithCargo(besideExamples, programs, "--examples");
        }
        return programs;
    }

    private List<Found> programsIn(Path folder) throws IOException, InterruptedException {
        List<Path> files = ProgramFinder.projectFiles(folder);
        List<Found> programs = new ArrayList<>(ProgramFinder.below(top, folder, context));
        buildWithTools(files, programs);
        if (!builds.isEmpty()) {
            programs = new ArrayList<>(ProgramFinder.below(top, folder, context));
            programs.removeIf(each ->
                    each.sign() == Sign.UNBUILT
                            && hasBuilt(each)
                            && !NodeRecognizer.isUnbuiltMain(each)); // only a part of a program
        }
        buildWithCargo(files, programs);
        return programs;
    }

    /** What the project's own compiler makes of a TypeScript file. It runs once, when the first file needs it. */
    synchronized Optional<Path> javaScriptOf(Path source) throws IOException, InterruptedException {
        Path manifest =
                Stream.iterate(source, each -> !each.equals(top) && each.startsWith(top), Path::getParent)
                        .map(each -> each.resolveSibling("tsconfig.json"))
                        .filter(Files::exists)
                        .findFirst()
                        .orElse(null);
        if (manifest == null) {
            return Optional.empty();
        }
        Build build = new Build(BuildTool.TYPESCRIPT, manifest.getParent());
        if (!builds.contains(build)) {
            builds.add(build);
            build.tool
                    .build(manifest, context)
                    .ifPresent(
                            error -> // after a type error, it still writes the files
                            notes.accept("tsc reports for %s: %s".formatted(context.shown(manifest), error)));
        }
        String name = build.project.relativize(source).toString().replaceFirst("ts$", "js");
        return Optional.of(build.project.resolve(BuildTool.TSC_OUTPUT).resolve(name)).filter(Files::exists);
    }

    boolean hasFailure() {
        return !failures.isEmpty();
    }

    /** The error of the build that this program needs, if that build has failed. */
    Optional<String> errorOf(Found program) {
        return failures.stream()
                .filter(each -> program.file().startsWith(each.project) && each.affects.test(program))
                .map(Failure::error)
                .findFirst();
    }

    /** Whether a tool has built the project of this source file, or has tried to. */
    boolean hasBuilt(Found source) {
        return builds.stream().anyMatch(it -> source.file().startsWith(it.project) && it.tool.isNeededFor(source));
    }

    private void buildWithTools(List<Path> files, List<Found> sources) throws IOException, InterruptedException {
        for (Path manifest : files.stream().filter(file -> BuildTool.of(file).isPresent()).toList()) {
            Path project = manifest.getParent();
            BuildTool tool = BuildTool.of(manifest).orElseThrow();
            List<Found> mains =
                    sources.stream()
                            .filter(source -> source.file().startsWith(project))
                            .filter(NodeRecognizer::isUnbuiltMain)
                            .toList();
            if (builds.stream().noneMatch(outer -> project.startsWith(outer.project) && tool.isCoveredBy(outer.tool))
                    && tool.isNeededBy(manifest, mains)) {
                builds.add(new Build(tool, project));
                tool.build(manifest, context).ifPresent(error -> fail(manifest, tool::isNeededFor, error));
            }
        }
    }

    /** Cargo names its executables, which replace their sources and earlier builds. */
    private void buildWithCargo(List<Path> files, List<Found> programs, String... targets)
            throws IOException, InterruptedException {
        Predicate<Found> isRust = program -> program.name().endsWith(".rs");
        Set<Path> included = new HashSet<>();
        List<Path> failed = new ArrayList<>();
        for (Path manifest : files.stream().filter(file -> file.endsWith("Cargo.toml")).toList()) {
            if (included.contains(manifest) || failed.stream().anyMatch(manifest::startsWith)) {
                continue;
            }
            Path project = manifest.getParent();
            CargoBuild build = CargoBuild.of(manifest, List.of(targets), context);
            included.addAll(build.manifests());
            if (build.error().isPresent()) {
                failed.add(project);
                fail(manifest, isRust, build.error().get());
            } else {
                programs.removeIf(each ->
                        each.file().startsWith(project.resolve("target"))
                                || each.file().startsWith(project) && isRust.test(each));
            }
            build.programs()
                    .forEach((executable, source) -> {
                        programs.removeIf(each -> each.file().equals(executable) || each.file().equals(source));
                        programs.add(
                                new Found(
                                        executable.getFileName().toString(),
                                        executable,
                                        List.of(executable.toString()),
                                        Sign.CERTAIN,
                                        source));
                    });
        }
    }

    private void fail(Path manifest, Predicate<Found> affects, String error) {
        failures.add(new Failure(manifest.getParent(), affects, "Its project does not build: " + context.shown(error)));
        notes.accept("%s could not be built: %s".formatted(context.shown(manifest), context.shown(error)));
    }
}
