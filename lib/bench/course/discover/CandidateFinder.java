package bench.course.discover;

import module java.base;
import bench.base.Context;
import bench.course.discover.Candidate.Evidence;
import bench.course.discover.WorkloadDetector.Detection;
import bench.program.discover.FoundProgram;
import bench.program.discover.NodeRecognizer;
import bench.program.go.GoBuildInfo;
import bench.program.go.GoSource;

/**
 * Finds the workload of each program in a repository, which makes the program a {@link Candidate} for some levels.
 *
 * <p>Names such as {@code 3b/main.py} are used first. If they say too little, the program is probed: it is started and
 * sent requests of each workload.
 *
 * <p>A file that is named after a workload may be only a module of another program, and is then no candidate. An
 * example is {@code handlers/echo.py}, beside a {@code main.py} that answers echo requests.
 */
final class CandidateFinder {

    /** The root of the repository. */
    private final Path top;

    private final Notes notes;
    private final CandidateFactory candidateFactory;
    private final WorkloadDetector workloadDetector;
    private final StartChecker startChecker;

    /** The workloads that each Go package serves, by its folder, so that a package is probed only once. */
    private final Map<Path, List<String>> workloadsByGoPackage = new HashMap<>();

    /**
     * @param all                    the probed candidates, followed by those whose workloads come from names
     * @param probed                 the candidates whose workloads were found by a probe
     * @param hasNodeWithoutWorkload whether a program looks like a node, but no workload was found for it
     */
    record Result(List<Candidate> all, List<Candidate> probed, boolean hasNodeWithoutWorkload) {}

    CandidateFinder(Context context, Path top, StartChecker startChecker, Notes notes) {
        this.top = top;
        this.notes = notes;
        this.candidateFactory = new CandidateFactory(context.home(), top);
        this.workloadDetector = new WorkloadDetector(context, startChecker);
        this.startChecker = startChecker;
    }

    /** Returns the candidates among these programs, and adds notes about the nodes that get no workload. */
    Result find(List<FoundProgram> programs) throws IOException, InterruptedException {
        Map<FoundProgram, Candidate> named = new LinkedHashMap<>();
        List<FoundProgram> toProbe = new ArrayList<>();
        for (FoundProgram program : programs) {
            Optional<Candidate> candidate = candidateFactory.fromNames(program);
            candidate.ifPresent(byName -> named.put(program, byName));
            boolean isClearlyNamed = candidate.isPresent() && !isNamedOnlyByRepository(candidate.get());
            if (!isClearlyNamed && isWorthProbing(program, programs)) {
                toProbe.add(program);
            }
        }
        named.putAll(probeForOutdatedNames(named.values()));

        List<Detection> detections = workloadDetector.detectAll(toProbe);
        List<Candidate> probed = candidatesBeyondNames(detections, named);
        Map<String, List<FoundProgram>> withoutWorkload = withoutWorkloadByProblem(detections, named.keySet());
        withoutWorkload.forEach((problem, untested) -> notes.addAbout(untested, "was not tested: " + problem));

        List<Candidate> all = new ArrayList<>(probed);
        for (Candidate candidate : named.values()) {
            if (keepsAsProgram(candidate, probed)) {
                all.add(candidate);
            }
        }
        return new Result(all, probed, !withoutWorkload.isEmpty());
    }

    /**
     * Whether the only evidence for a candidate is a workload in the repository's name. That is weak evidence, because
     * a repository often keeps the name of its first challenge, such as {@code maelstrom-echo}.
     */
    private boolean isNamedOnlyByRepository(Candidate candidate) {
        return candidate.namedBy().equals(top) && candidate.evidence() != Evidence.LEVEL_IN_NAME;
    }

    /** Whether a program looks like a node, and is not already represented by another program. */
    private boolean isWorthProbing(FoundProgram program, List<FoundProgram> programs) throws IOException {
        return NodeRecognizer.isLikelyNode(program)
                && !isBuiltFromGoSourceHere(program)
                && !program.isStartedThroughAny(programs);
    }

    /** Whether this is a Go binary whose source is in the repository. The source is preferred: it cannot be stale. */
    private boolean isBuiltFromGoSourceHere(FoundProgram program) throws IOException {
        Optional<Path> source = GoBuildInfo.of(program.file()).map(GoBuildInfo::source);
        return source.isPresent() && source.get().startsWith(top);
    }

    /**
     * Returns corrected candidates for the programs that have kept the name of an earlier challenge. For example,
     * {@code kafka/target/debug/echo} becomes a candidate for Kafka if a probe shows that it serves that workload.
     */
    private Map<FoundProgram, Candidate> probeForOutdatedNames(Collection<Candidate> named)
            throws IOException, InterruptedException {
        Map<FoundProgram, Candidate> suspected = new LinkedHashMap<>();
        for (Candidate candidate : named) {
            Optional<Candidate> byFolder = candidateFactory.asCopyForLaterChallenge(candidate);
            if (byFolder.isPresent() && NodeRecognizer.isLikelyNode(candidate.program())) {
                suspected.put(candidate.program(), byFolder.get());
            }
        }

        Map<FoundProgram, Candidate> confirmed = new LinkedHashMap<>();
        for (Detection detection : workloadDetector.detectAll(suspected.keySet())) {
            Candidate byFolder = suspected.get(detection.program()); // null for a variant with added arguments
            if (byFolder != null && detection.workloads().contains(byFolder.workload())) {
                confirmed.put(detection.program(), byFolder);
            }
        }
        return confirmed;
    }

    /** Returns a candidate for each workload that a probed program serves, except for the workload in its name. */
    private List<Candidate> candidatesBeyondNames(List<Detection> detections, Map<FoundProgram, Candidate> named) {
        List<Candidate> candidates = new ArrayList<>();
        for (Detection detection : detections) {
            Candidate byName = named.get(detection.program());
            for (String workload : detection.workloads()) {
                if (byName == null || !byName.workload().equals(workload)) {
                    candidates.add(candidateFactory.fromProbe(detection.program(), workload));
                }
            }
        }
        return candidates;
    }

    /** Returns the programs for which neither a name nor a probe gives a workload, grouped by why the probe failed. */
    private static Map<String, List<FoundProgram>> withoutWorkloadByProblem(
            List<Detection> detections, Set<FoundProgram> named) {
        Map<String, List<FoundProgram>> byProblem = new LinkedHashMap<>();
        for (Detection detection : detections) {
            if (!named.contains(detection.program()) && detection.problem().isPresent()) {
                byProblem.computeIfAbsent(detection.problem().get(), _ -> new ArrayList<>()).add(detection.program());
            }
        }
        return byProblem;
    }

    // ---- files that are only modules ----

    /**
     * Whether a candidate whose workload comes from its name is a program of its own, or nothing shows that it is not.
     * This may start programs, and adds a note if the candidate is dropped because of how it then behaves.
     *
     * @param probed the candidates whose workloads were found by starting them
     */
    private boolean keepsAsProgram(Candidate candidate, List<Candidate> probed) throws InterruptedException {
        FoundProgram program = candidate.program();
        boolean isServedByOther = probed.stream().anyMatch(other -> other.workload().equals(candidate.workload()));
        if (program.isGo()) {
            boolean isEntryPoint = Files.isDirectory(program.file()) || GoSource.hasMain(program.file());
            return isEntryPoint || (!isServedByOther && keepsGoFile(candidate));
        }
        if (!isServedByOther) {
            return true;
        }
        return switch (program.kind()) {
            case ENTRY_POINT -> true;
            case SCRIPT_OR_MODULE -> keepsScript(program);
            case UNBUILT -> false;
        };
    }

    /** Starts a script that may be only a module, and drops it with a note if it does not answer {@code init}. */
    private boolean keepsScript(FoundProgram script) throws InterruptedException {
        StartChecker.Result start = startChecker.check(script);
        if (start.answersInit()) {
            return true;
        }
        if (startChecker.checkCommand(script).isPresent()) {
            return true; // it stays a candidate, so that its test reports why it cannot run
        }
        notes.addReplaced(script, start);
        return false;
    }

    /**
     * Drops a Go file with a note if its package serves only other workloads. A package often keeps the files of
     * earlier challenges, which its main function no longer calls.
     */
    private boolean keepsGoFile(Candidate candidate) throws InterruptedException {
        List<String> served = workloadsOfPackage(candidate.program());
        if (served.isEmpty() || served.contains(candidate.workload())) {
            return true;
        }
        String reason = "the program of its package does not answer requests of %s.".formatted(candidate.workload());
        notes.addAbout(List.of(candidate.program()), "was not tested: " + reason);
        return false;
    }

    private List<String> workloadsOfPackage(FoundProgram goFile) throws InterruptedException {
        Path folder = goFile.file().getParent();
        if (!workloadsByGoPackage.containsKey(folder)) {
            List<String> workloads =
                    workloadDetector.detectAll(List.of(goFile)).stream()
                            .flatMap(detection -> detection.workloads().stream())
                            .toList();
            workloadsByGoPackage.put(folder, workloads);
        }
        return workloadsByGoPackage.get(folder);
    }
}
