package bench.cli.scorecard;

import module java.base;
import bench.base.Context;
import bench.cli.course.Catalogue.Challenge;
import bench.cli.scorecard.Candidate.Evidence;
import bench.engine.Engine.Request;
import bench.node.LaunchSpec;
import bench.program.BuildException;
import bench.program.Builder;
import bench.program.ExecDiagnostics;
import bench.program.Program;
import bench.program.StaleBinary;
import bench.program.cargo.CargoBuild;
import bench.program.discover.NodeRecognizer;
import bench.program.discover.ProgramFinder.Found;
import bench.program.discover.ProgramFinder.Sign;
import bench.program.discover.ProgramFinder;
import bench.program.go.GoBuildInfo;
import bench.program.go.GoSource;
import bench.program.java.MavenOrGradleProject;

/**
 * Finds the programs in one person's folder, and the levels of each. It builds Cargo projects, reads names, and probes
 * the programs whose names do not say what they are for.
 */
public final class SubmissionFinder {

    private final Builder builder;
    private final Context context;
    private final Path top;
    private final List<String> notes = new ArrayList<>();
    /** By the folder of each Cargo project that was not built completely. */
    private final Map<Path, String> cargoErrors = new HashMap<>();

    public SubmissionFinder(Builder builder, Path folder) throws IOException {
        this.builder = builder;
        this.context = builder.context();
        this.top = context.absoluteFolder().resolve(folder).toRealPath();
    }

    /** What the user should know about programs that were not built, are not tested, or are out of date. */
    public List<String> notes() {
        return notes;
    }

    public List<Submission> find() throws IOException, InterruptedException {
        List<Candidate> named = new ArrayList<>();
        List<Candidate> probed = new ArrayList<>();
        List<Found> programs = programs();
        for (Found program : programs) {
            Optional<Candidate> byName = Candidate.byName(context.home(), top, program);
            // A repository often keeps the name of its first challenge, such as maelstrom-echo.
            boolean isUnclear = byName.map(each -> each.namedBy().equals(top)
                    && each.evidence() != Evidence.LEVEL_IN_NAME).orElse(true);
            byName.ifPresent(named::add);
            if (isUnclear && NodeRecognizer.isLikelyNode(program) && !isBuiltFromGoSourceHere(program)) {
                workloads(program, byName.isEmpty()).stream()
                        .filter(workload -> byName.filter(each -> each.workload().equals(workload)).isEmpty())
                        .forEach(workload -> probed.add(Candidate.probed(top, program, workload)));
            }
        }
        List<Candidate> candidates = new ArrayList<>(probed);
        for (Candidate candidate : named) {
            if (!isModule(candidate, probed)) {
                candidates.add(candidate);
            }
        }
        Map<Found, List<Challenge>> levels = Candidate.assign(candidates);
        // A node that lost all its levels to programs with clearer names is a second solution for them.
        levels.putAll(Candidate.assign(probed.stream().filter(each -> !levels.containsKey(each.program())).toList()));
        levels.keySet().forEach(program -> StaleBinary.warning(program.file(), context).ifPresent(notes::add));
        if (levels.keySet().stream().allMatch(program -> program.sign() == Sign.UNBUILT)) {
            programs.stream().filter(program -> !levels.containsKey(program) && NodeRecognizer.isUnbuiltMain(program))
                    .forEach(this::noteUnbuilt);
        }
        return Submission.of(top, levels, this::refusal);
    }

    private void noteUnbuilt(Found program) {
        notes.add(context.shown(program.file()) + " was not tested: build it first"
                + MavenOrGradleProject.around(program.file()).map(project -> " (" + project.build() + ")").orElse("")
                + ".");
    }

    /** All programs, with the results of Cargo's builds in place of their sources and of earlier builds. */
    private List<Found> programs() throws IOException, InterruptedException {
        List<Found> programs = new ArrayList<>(ProgramFinder.in(top, true, context));
        Set<Path> included = new HashSet<>();
        for (Path manifest : ProgramFinder.cargoManifests(top)) {
            if (included.contains(manifest) || cargoErrors.keySet().stream().anyMatch(manifest::startsWith)) {
                continue;
            }
            Path project = manifest.getParent();
            CargoBuild build = CargoBuild.of(manifest, context);
            included.addAll(build.manifests());
            if (build.error().isPresent()) {
                cargoErrors.put(project, build.error().get());
                notes.add("%s could not be built: %s".formatted(context.shown(manifest), build.error().get()));
            } else {
                programs.removeIf(each -> each.file().startsWith(project.resolve("target"))
                        || each.file().startsWith(project) && each.name().endsWith(".rs"));
            }
            build.programs().forEach((executable, source) -> {
                programs.removeIf(each -> each.file().equals(executable) || each.file().equals(source));
                programs.add(new Found(executable.getFileName().toString(), executable,
                        List.of(executable.toString()), Sign.CERTAIN, source));
            });
        }
        return programs;
    }

    /** The source of such a program is probed instead, because it is never out of date. */
    private boolean isBuiltFromGoSourceHere(Found program) throws IOException {
        return GoBuildInfo.of(program.file()).map(GoBuildInfo::source).filter(source -> source.startsWith(top))
                .isPresent();
    }

    /** @param explains whether to add a note if the program serves no workload */
    private Set<String> workloads(Found program, boolean explains) throws InterruptedException {
        String problem;
        try {
            LaunchSpec launch = launch(program);
            if (isGo(program) && !NodeRecognizer.binaryMentionsProtocol(
                    Files.newInputStream(Path.of(launch.words().getFirst())))) {
                return Set.of(); // a tool in the same module
            }
            WorkloadProbe probe = new WorkloadProbe(context, launch);
            boolean answersInit = probe.answersInit();
            Set<String> workloads = answersInit ? probe.workloads() : Set.of();
            if (!workloads.isEmpty()) {
                return workloads;
            }
            problem = answersInit ? "it answers init, but no request of any level. It may need an argument."
                    : "it does not answer init. It may be a library, or need an argument.";
        } catch (BuildException | IOException e) {
            problem = reason(e);
        }
        if (explains) {
            notes.add(context.shown(program.file()) + " was not tested: " + problem);
        }
        return Set.of();
    }

    /** Whether a file such as {@code handlers/echo.py} is only a part of a program that serves the same workload. */
    private boolean isModule(Candidate candidate, List<Candidate> probed) throws InterruptedException {
        Found program = candidate.program();
        if (probed.stream().noneMatch(each -> each.workload().equals(candidate.workload()))) {
            return false;
        } else if (isGo(program)) {
            return !Files.isDirectory(program.file()) && !GoSource.hasMain(program.file());
        } else if (program.sign() == Sign.CERTAIN) {
            return false;
        }
        try {
            if (program.sign() == Sign.SOURCE && new WorkloadProbe(context, launch(program)).answersInit()) {
                return false;
            }
        } catch (BuildException | IOException e) {
            return false; // its test reports why it cannot start
        }
        if (program.sign() == Sign.SOURCE) {
            notes.add(context.shown(program.file()) + " was not tested: it does not answer init, and another program "
                    + "serves its workload.");
        }
        return true;
    }

    private static boolean isGo(Found program) {
        return Files.isDirectory(program.file()) || program.name().endsWith(".go");
    }

    private LaunchSpec launch(Found program) {
        return Request.of(prepare(program), builder, List.of(), null).launch(builder);
    }

    /** Why a program cannot be started at all. Finding that out here saves a process for each of its levels. */
    private Optional<String> refusal(Found program) {
        try {
            Program.parse(prepare(program), context);
            return Optional.empty();
        } catch (BuildException e) {
            return cargoErrors.keySet().stream()
                    .filter(project -> program.name().endsWith(".rs") && program.file().startsWith(project))
                    .findFirst().map(project -> "Cargo could not build it: " + cargoErrors.get(project))
                    .or(() -> Optional.of(reason(e)));
        }
    }

    /** Restores the executable bit that a compiled program loses in many downloads, and returns its {@code --bin}. */
    private static String prepare(Found program) {
        if (program.words().size() == 1 && ExecDiagnostics.isNative(program.file())
                && !Files.isExecutable(program.file())) {
            program.file().toFile().setExecutable(true); // if that is not allowed, the refusal says what is missing
        }
        return Submission.bin(program.words());
    }

    /** Without the option, which the user has not typed, and without the line in which Go names the package. */
    private String reason(Exception e) {
        return context.shown(e.getMessage()).replaceFirst("^(--bin: |# \\S+\n)", "");
    }
}
