package bench.course.discover;

import module java.base;
import bench.base.Context;
import bench.program.discover.FoundProgram;
import bench.program.discover.FoundProgram.Kind;
import bench.program.discover.NodeRecognizer;
import bench.program.discover.ProgramFinder;

/**
 * Builds the projects in one person's repository with their own tools, such as Maven, Make or Cargo, and finds the
 * resulting programs.
 *
 * <p>A project is a folder with a manifest, which is a build file such as {@code pom.xml} or {@code Cargo.toml}.
 *
 * @param top the root of the repository
 */
record ProjectBuilds(Context context, Path top, ToolBuilds toolBuilds, BuildFailures failures) {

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
        if (failures.hasAny()) {
            // The folder has a project of its own, which has just failed to build. A note tells the user why.
            return programs;
        }

        // A Rust example such as examples/echo.rs has no manifest of its own. The Cargo.toml beside its folder builds
        // it, but only with --examples.
        List<Path> filesBesideExamples =
                ProgramFinder.projectFiles(top).stream()
                        .filter(file -> Files.isDirectory(file.resolveSibling("examples")))
                        .toList();
        CargoBuilds cargo = new CargoBuilds(context, failures, List.of("--examples"));
        return cargo.buildAll(filesBesideExamples, programs);
    }

    /** Builds the projects in and below a folder, first with the other tools and then with Cargo. */
    private List<FoundProgram> buildProgramsIn(Path folder) throws IOException, InterruptedException {
        List<Path> files = ProgramFinder.projectFiles(folder);
        List<FoundProgram> beforeBuilds = ProgramFinder.findInSubfolder(top, folder, context);

        toolBuilds.buildAll(files, beforeBuilds);
        List<FoundProgram> afterBuilds = toolBuilds.hasTriedAny() ? searchAgain(folder) : beforeBuilds;

        List<String> defaultTargets = List.of();
        return new CargoBuilds(context, failures, defaultTargets).buildAll(files, afterBuilds);
    }

    /** Returns the programs in and below a folder after a build, which may have added a jar or a binary. */
    private List<FoundProgram> searchAgain(Path folder) throws IOException {
        return ProgramFinder.findInSubfolder(top, folder, context).stream()
                .filter(program -> !isModuleOfBuiltProject(program))
                .toList();
    }

    /** Whether this is a source file without a main function, in a project whose build has been tried. */
    private boolean isModuleOfBuiltProject(FoundProgram program) {
        return program.kind() == Kind.UNBUILT
                && toolBuilds.hasTriedToBuild(program)
                && !NodeRecognizer.isUnbuiltMain(program);
    }
}
