package bench.cli.scorecard;

import module java.base;
import bench.base.Context;
import bench.base.term.WaitNotice;
import bench.cli.course.Catalogue.Challenge;
import bench.cli.scorecard.Candidate.Evidence;
import bench.engine.Engine.Request;
import bench.node.LaunchSpec;
import bench.program.BuildException;
import bench.program.Builder;
import bench.program.ExecDiagnostics;
import bench.program.Program;
import bench.program.StaleBinary;
import bench.program.discover.NodeRecognizer;
import bench.program.discover.ProgramFinder.Found;
import bench.program.discover.ProgramFinder.Sign;
import bench.program.go.GoBuildInfo;
import bench.program.go.GoSource;
import bench.search.pool.SimulationPool;

/**
 * Finds the programs in one person's folder, and the levels of each. It builds projects, reads names, and probes
 * the programs whose names do not say what they are for.
 */
public final class SubmissionFinder {

    /** Each probe starts up to six processes. */
    private static final int MOST_PROBES = 12;

    private final Builder builder;
    private final Context context;
    private final Path top;
    private final List<String> notes = new ArrayList<>();
    private final ProjectBuilds builds;

    /** @param problem why the program serves no workload, if the user should know */
    private record Probed(Found program, Set<String> workloads, Optional<String> problem) {
    }

    public SubmissionFinder(Builder builder, Path folder) throws IOException {
        this.builder = builder;
        this.context = builder.context();
        this.top = context.absoluteFolder().resolve(folder).toRealPath();
        this.builds = new ProjectBuilds(context, top, notes::add);
    }

    /** What the user should know about programs that were not built, are not tested, or are out of date. */
    public List<String> notes() {
        return notes;
    }

    public List<Submission> find() throws IOException, InterruptedException {
        List<Found> programs = builds.programs();
        Map<Found, Candidate> named = new LinkedHashMap<>();
        List<Found> unclear = new ArrayList<>();
        for (Found program : programs) {
            Optional<Candidate> byName = Candidate.byName(context.home(), top, program);
            byName.ifPresent(candidate -> named.put(program, candidate));
            // A repository often keeps the name of its first challenge, such as maelstrom-echo.
            if (byName.map(each -> each.namedBy().equals(top) && each.evidence() != Evidence.LEVEL_IN_NAME).orElse(true)
                    && NodeRecognizer.isLikelyNode(program) && !isBuiltFromGoSourceHere(program)) {
                unclear.add(program);
            }
        }
        List<Candidate> probed = probeAll(unclear, named);
        List<Candidate> candidates = new ArrayList<>(probed);
        for (Candidate candidate : named.values()) {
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
                    .filter(program -> builds.errorOf(program).isEmpty())
                    .forEach(this::noteUnbuilt);
        }
        return Submission.of(top, levels, this::refusal);
    }

    private void noteUnbuilt(Found program) {
        notes.add(context.shown(program.file()) + " was not tested: " + (builds.hasBuilt(program)
                ? "its project builds, but into no program that starts by itself, such as a jar with a main class."
                : "build it first."));
    }

    /** The source of such a program is probed instead, because it is never out of date. */
    private boolean isBuiltFromGoSourceHere(Found program) throws IOException {
        return GoBuildInfo.of(program.file()).map(GoBuildInfo::source).filter(source -> source.startsWith(top))
                .isPresent();
    }

    /** Returns the workloads that names have not told. A library may take seconds to stay silent, so probes overlap. */
    private List<Candidate> probeAll(List<Found> programs, Map<Found, Candidate> named) throws InterruptedException {
        List<Future<Probed>> results;
        try (ExecutorService threads = Executors.newFixedThreadPool(MOST_PROBES);
                WaitNotice _ = WaitNotice.of(context.err(), "asking programs which workloads they serve")) {
            results = threads.invokeAll(programs.stream().<Callable<Probed>>map(each -> () -> probe(each)).toList());
        }
        List<Candidate> candidates = new ArrayList<>();
        Map<String, List<String>> untested = new LinkedHashMap<>();
        for (Future<Probed> result : results) {
            Probed probed = SimulationPool.await(result);
            Candidate byName = named.get(probed.program);
            probed.workloads.stream().filter(workload -> byName == null || !byName.workload().equals(workload))
                    .forEach(workload -> candidates.add(Candidate.probed(top, probed.program, workload)));
            probed.problem.filter(_ -> byName == null).ifPresent(problem -> untested.computeIfAbsent(problem,
                    _ -> new ArrayList<>()).add(context.shown(probed.program.file()).toString()));
        }
        untested.forEach((problem, files) -> notes.add(files.getFirst() + " was not tested: " + problem
                + (files.size() == 1 ? "" : " The same holds for " + String.join(", ", files.subList(1, files.size()))
                + ".")));
        return candidates;
    }

    private Probed probe(Found program) throws InterruptedException {
        String problem;
        try {
            LaunchSpec launch = launch(program);
            if (isGo(program) && !NodeRecognizer.binaryMentionsProtocol(
                    Files.newInputStream(Path.of(launch.words().getFirst())))) {
                return new Probed(program, Set.of(), Optional.empty()); // a tool in the same module
            }
            WorkloadProbe probe = new WorkloadProbe(context, launch);
            boolean answersInit = probe.answersInit();
            Set<String> workloads = answersInit ? probe.workloads() : Set.of();
            if (!workloads.isEmpty()) {
                return new Probed(program, workloads, Optional.empty());
            }
            problem = answersInit ? "it answers init, but no request of any level. It may need an argument."
                    : "it does not answer init. It may be a library, or need an argument.";
        } catch (BuildException | IOException e) {
            problem = reason(e);
        }
        return new Probed(program, Set.of(), Optional.of(problem));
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
            return builds.errorOf(program).filter(_ -> !answersInit(program)); // an earlier build may still work
        } catch (BuildException e) {
            return builds.errorOf(program).or(() -> Optional.of(reason(e)));
        }
    }

    private boolean answersInit(Found program) {
        try {
            return new WorkloadProbe(context, launch(program)).answersInit();
        } catch (IOException e) {
            return false;
        } catch (InterruptedException e) {
            throw new CancellationException("interrupted");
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
