package bench.course.discover;

import module java.base;
import bench.base.Context;
import bench.program.cargo.CargoBuild;
import bench.program.discover.FoundProgram;
import bench.program.discover.FoundProgram.Kind;

/**
 * Builds the Rust projects of a repository. Unlike the other build tools, Cargo reports which executables it has built,
 * so the repository need not be searched again.
 *
 * @param failures gets each project that does not build
 * @param targets  options that select what Cargo builds, such as {@code --examples}
 */
record CargoBuilds(Context context, BuildFailures failures, List<String> targets) {

    /**
     * Builds each project whose {@code Cargo.toml} is among the files.
     *
     * @param programsBefore the programs that were found before these builds
     * @return those programs, with the new executables in place of their Rust sources and of earlier builds
     */
    List<FoundProgram> buildAll(List<Path> files, List<FoundProgram> programsBefore)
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
            CargoBuild build = CargoBuild.buildProject(manifest, targets, context);
            builtManifests.addAll(build.manifests());
            if (build.error().isPresent()) {
                failedProjects.add(project);
                failures.add(manifest, CargoBuilds::isRustSource, build.error().get());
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
}
