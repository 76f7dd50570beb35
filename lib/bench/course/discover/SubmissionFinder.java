package bench.course.discover;

import module java.base;
import bench.base.Context;
import bench.course.Catalogue.Challenge;
import bench.course.discover.Candidate.Evidence;
import bench.course.discover.WorkloadDetector.Detection;
import bench.program.Builder;
import bench.program.ExecDiagnostics;
import bench.program.StaleBinary;
import bench.program.discover.FoundProgram;
import bench.program.discover.FoundProgram.Kind;
import bench.program.discover.NodeRecognizer;
import bench.program.discover.ProgramFinder;
import bench.program.go.GoBuildInfo;

/**
 * Finds the Maelstrom nodes in one person's repository, and the levels on which to test each of them.
 *
 * <p>The search has four steps:
 *
 * <ol>
 *   <li>Build the repository's projects, and list its programs.
 *   <li>Find each program's workload, which makes it a candidate for some levels. Names such as {@code 3b/main.py} are
 *       used first. If they say too little, the program is probed: it is started and sent requests.
 *   <li>Give each level to its best candidates.
 *   <li>Write notes for the user about the programs that were left out.
 * </ol>
 */
public final class SubmissionFinder {

    private final Context context;

    /** The root of the repository. */
    private final Path top;

    private final Notes notes;
    private final ProjectBuilds builds;
    private final CandidateFactory candidateFactory;
    private final StartChecker startChecker;
    private final StartProblems startProblems;
    private final WorkloadDetector workloadDetector;
    private final ModuleDetector moduleDetector;

    private final List<String> copies = new ArrayList<>();
    private boolean hasUntestedNode;

    public SubmissionFinder(Builder builder, Path folder) throws IOException {
        this.context = builder.context();
        this.top = context.absoluteFolder().resolve(folder).toRealPath();
        this.notes = new Notes(context);
        this.builds = new ProjectBuilds(context, top, notes);
        this.candidateFactory = new CandidateFactory(context.home(), top);
        this.startChecker = new StartChecker(builder.in(top), builds);
        this.startProblems = new StartProblems(context);
        this.workloadDetector = new WorkloadDetector(context, startChecker, startProblems);
        this.moduleDetector = new ModuleDetector(startChecker, startProblems, workloadDetector, notes);
    }

    /** Returns what the user should know about programs that were not built, are not tested, or are out of date. */
    public List<String> notes() {
        return notes.all();
    }

    public boolean hasFailedBuild() {
        return builds.hasFailure();
    }

    /** Whether something that looks like a node got no level, because it could not be started or did not answer. */
    public boolean hasUntestedNode() {
        return hasUntestedNode;
    }

    /** Returns the files that {@link #findOwn} has left out as somebody else's work, relative to the repository. */
    public List<String> copies() {
        return copies;
    }

    /**
     * Returns the programs to test. In a copy of upstream Maelstrom, these are its demos if there is no other node,
     * whether working or broken.
     */
    public List<Submission> find() throws IOException, InterruptedException {
        boolean allowsDemos = true;
        return find(_ -> false, allowsDemos);
    }

    /**
     * Returns only the person's own programs, and never the demos of upstream Maelstrom.
     *
     * @param isCopy selects the files to leave out as somebody else's work
     */
    public List<Submission> findOwn(Predicate<Path> isCopy) throws IOException, InterruptedException {
        boolean allowsDemos = false;
        return find(isCopy, allowsDemos);
    }

    private List<Submission> find(Predicate<Path> isCopy, boolean allowsDemos)
            throws IOException, InterruptedException {
        List<Submission> found = findAmong(withoutCopies(builds.buildPrograms(), isCopy));

        // If there is nothing to test, fall back on the examples, or on the demos in a copy of Maelstrom.
        Optional<Path> demos = ProgramFinder.upstreamDemos(top);
        boolean mayFallBack = demos.isEmpty() || (allowsDemos && !hasUntestedNode);
        if (found.isEmpty() && !builds.hasFailure() && mayFallBack) {
            return findAmong(withoutCopies(builds.buildExamples(), isCopy));
        }

        if (demos.isPresent()) {
            notes.add(context.shown(demos.get()) + " was not tested: it has the demos of upstream Maelstrom.");
        }
        return found;
    }

    /** Returns the programs that are not copies, and records the others in {@link #copies}. */
    private List<FoundProgram> withoutCopies(List<FoundProgram> programs, Predicate<Path> isCopy) {
        List<FoundProgram> originals = new ArrayList<>();
        for (FoundProgram program : programs) {
            if (isCopy.test(program.file())) {
                copies.add(top.relativize(program.file()).toString());
            } else {
                originals.add(program);
            }
        }
        return originals;
    }

    /** Carries out steps 2 to 4 of the search for these programs. */
    private List<Submission> findAmong(List<FoundProgram> programs) throws IOException, InterruptedException {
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
        correctOutdatedNames(named);
        List<Candidate> probed = probeWorkloads(toProbe, named);

        List<Candidate> candidates = new ArrayList<>(probed);
        for (Candidate candidate : named.values()) {
            boolean isModule = moduleDetector.isModule(candidate, probed);
            if (!isModule) {
                candidates.add(candidate);
            }
        }

        Map<FoundProgram, List<Challenge>> levels = assignLevels(candidates, probed);
        Set<FoundProgram> chosen = levels.keySet();
        notePassedOver(candidates, chosen);
        noteStaleBinaries(chosen);
        noteUnbuiltSources(programs, chosen);

        List<Submission> submissions = toSubmissions(levels);
        noteAlternativeCommands(chosen);
        return submissions;
    }

    /**
     * Whether a candidate has nothing but a workload from the repository's name. That is weak evidence, because a
     * repository often keeps the name of its first challenge, such as {@code maelstrom-echo}.
     */
    private boolean isNamedOnlyByRepository(Candidate candidate) {
        return candidate.namedBy().equals(top) && candidate.evidence() != Evidence.LEVEL_IN_NAME;
    }

    /** Whether a program looks like a node, and is not already represented by another program. */
    private boolean isWorthProbing(FoundProgram program, List<FoundProgram> programs) throws IOException {
        return NodeRecognizer.isLikelyNode(program)
                && !isBuiltFromGoSourceHere(program)
                && !isStartedThroughAny(program, programs);
    }

    /** Whether this is a Go binary whose source is in the repository. The source is preferred: it cannot be stale. */
    private boolean isBuiltFromGoSourceHere(FoundProgram program) throws IOException {
        Optional<Path> source = GoBuildInfo.of(program.file()).map(GoBuildInfo::source);
        return source.isPresent() && source.get().startsWith(top);
    }

    /**
     * Whether one of the programs runs the code of this source file from another file, as an entry point in a manifest
     * does. The source file then need not run by itself.
     */
    private static boolean isStartedThroughAny(FoundProgram source, Collection<FoundProgram> programs) {
        Path file = source.file();
        return programs.stream().anyMatch(other -> other.source().equals(file) && !other.file().equals(file));
    }

    /**
     * Corrects the candidates of programs that have kept the name of an earlier challenge, such as
     * {@code kafka/target/debug/echo}. The folder's workload replaces that of the name if the program serves it.
     */
    private void correctOutdatedNames(Map<FoundProgram, Candidate> named) throws IOException, InterruptedException {
        Map<FoundProgram, Candidate> corrections = new LinkedHashMap<>();
        for (Candidate candidate : named.values()) {
            Optional<Candidate> byFolder = candidateFactory.asCopyForLaterChallenge(candidate);
            if (byFolder.isPresent() && NodeRecognizer.isLikelyNode(candidate.program())) {
                corrections.put(candidate.program(), byFolder.get());
            }
        }

        for (Detection detection : workloadDetector.detectAll(corrections.keySet())) {
            Candidate correction = corrections.get(detection.program());
            if (correction != null && detection.workloads().contains(correction.workload())) {
                named.put(detection.program(), correction);
            }
        }
    }

    /**
     * Probes programs, and returns a candidate for each workload that a program serves beyond the one in its name. Adds
     * notes about the programs that end up with no workload at all.
     */
    private List<Candidate> probeWorkloads(List<FoundProgram> programs, Map<FoundProgram, Candidate> named)
            throws InterruptedException {
        List<Candidate> candidates = new ArrayList<>();
        Map<String, List<FoundProgram>> untestedByProblem = new LinkedHashMap<>();
        for (Detection detection : workloadDetector.detectAll(programs)) {
            FoundProgram program = detection.program();
            Candidate byName = named.get(program);
            for (String workload : detection.workloads()) {
                if (byName == null || !byName.workload().equals(workload)) {
                    candidates.add(candidateFactory.fromProbe(program, workload));
                }
            }
            if (byName == null && detection.problem().isPresent()) {
                untestedByProblem.computeIfAbsent(detection.problem().get(), _ -> new ArrayList<>()).add(program);
            }
        }

        hasUntestedNode |= !untestedByProblem.isEmpty();
        untestedByProblem.forEach((problem, untested) -> notes.addAbout(untested, "was not tested: " + problem));
        return candidates;
    }

    /**
     * Returns the levels of each program that is to be tested.
     *
     * @param probed those of the candidates whose workloads were found by a probe
     */
    private Map<FoundProgram, List<Challenge>> assignLevels(List<Candidate> candidates, List<Candidate> probed)
            throws InterruptedException {
        Map<FoundProgram, List<Challenge>> levels = new LevelAssigner(context, startChecker, notes).assign(candidates);

        // A probed node that lost all its levels to programs with clearer names is a second solution for those levels.
        List<Candidate> losers = probed.stream().filter(candidate -> !levels.containsKey(candidate.program())).toList();
        levels.putAll(CandidateRanking.assignLevels(losers));
        return levels;
    }

    /** Creates the submissions, each with the command that is known to work, or with the reason why none does. */
    private List<Submission> toSubmissions(Map<FoundProgram, List<Challenge>> levels) throws InterruptedException {
        Map<FoundProgram, List<Challenge>> runnableLevels = new LinkedHashMap<>();
        Map<FoundProgram, String> refusals = new HashMap<>();
        for (FoundProgram program : levels.keySet()) {
            FoundProgram runnable = startChecker.known(program).working().orElse(program);
            runnableLevels.put(runnable, levels.get(program));
            whyNotRunnable(program).ifPresent(reason -> refusals.put(runnable, reason));
        }
        return Submission.listOf(top, runnableLevels, refusals);
    }

    /** Returns why a program cannot be started at all. Finding that out here saves a test for each of its levels. */
    private Optional<String> whyNotRunnable(FoundProgram program) throws InterruptedException {
        // A binary for another system is treated like a failed build.
        Optional<String> buildError =
                builds.errorOf(program).or(() -> ExecDiagnostics.platformMismatch(program.file(), context));

        // Such a program may work all the same, for example because of an earlier build, so it is tried.
        StartChecker.Result start = buildError.isPresent() ? startChecker.check(program) : startChecker.known(program);
        if (start.answers()) {
            return Optional.empty();
        }
        if (start.isLibrary() && program.kind() == Kind.SCRIPT_OR_MODULE && !NodeRecognizer.isLikelyNode(program)) {
            return Optional.of("It ends without reading a message, so it may be a library.");
        }
        if (buildError.isPresent()) {
            return buildError;
        }
        Optional<String> commandProblem = startProblems.checkCommand(program);
        return commandProblem.isPresent() ? commandProblem : start.error().map(error -> "It " + error);
    }

    /** Notes the nodes that got no level. */
    private void notePassedOver(List<Candidate> candidates, Set<FoundProgram> chosen) throws InterruptedException {
        Map<String, Set<FoundProgram>> byReason = new LinkedHashMap<>();
        for (Candidate candidate : candidates) {
            if (chosen.contains(candidate.program()) || !isSeparateNode(candidate, chosen)) {
                continue;
            }
            String reason =
                    candidate.levels().isEmpty()
                            ? "no challenge of fly.io has its workload."
                            : "other programs were chosen for its levels.";
            byReason.computeIfAbsent(reason, _ -> new LinkedHashSet<>()).add(candidate.program());
        }
        byReason.forEach((reason, programs) -> notes.addAbout(List.copyOf(programs), "was not tested: " + reason));
    }

    /**
     * Whether a candidate is a node of its own, and not just a build, a start script or a module of a chosen program.
     * If nothing else settles the question, the candidate is started.
     */
    private boolean isSeparateNode(Candidate candidate, Set<FoundProgram> chosen) throws InterruptedException {
        FoundProgram program = candidate.program();
        if (!NodeRecognizer.isLikelyNode(program)) {
            return false;
        }
        boolean isBuildOrStartScript = candidate.language().isEmpty() && candidate.evidence() != Evidence.PROBE;
        if (isBuildOrStartScript || isStartedThroughAny(program, chosen)) {
            return false;
        }
        return program.kind() == Kind.ENTRY_POINT || startChecker.check(program).answers();
    }

    private void noteStaleBinaries(Set<FoundProgram> chosen) {
        for (FoundProgram program : chosen) {
            StaleBinary.warning(program.file(), context).ifPresent(notes::add);
        }
    }

    /** If no chosen program is ready to run, notes the other sources that have a main function and need a build. */
    private void noteUnbuiltSources(List<FoundProgram> programs, Set<FoundProgram> chosen) {
        if (chosen.stream().anyMatch(program -> program.kind() != Kind.UNBUILT)) {
            return;
        }

        List<FoundProgram> unbuilt =
                programs.stream()
                        .filter(program -> !chosen.contains(program) && NodeRecognizer.isUnbuiltMain(program))
                        .filter(program -> builds.errorOf(program).isEmpty()) // a failed build has its own note
                        .toList();
        for (FoundProgram source : unbuilt) {
            hasUntestedNode = true;
            String reason =
                    builds.hasTriedToBuild(source)
                            ? "its project builds, but into no program that starts by itself, "
                                    + "such as a jar with a main class."
                            : "build it first.";
            notes.add(context.shown(source.file()) + " was not tested: " + reason);
        }
    }

    /** Notes the programs whose usual command fails, but which work with another one. */
    private void noteAlternativeCommands(Set<FoundProgram> chosen) {
        Map<String, List<FoundProgram>> byError = new LinkedHashMap<>();
        for (FoundProgram program : chosen) {
            StartChecker.Result start = startChecker.known(program);
            if (start.answers() && start.error().isPresent()) {
                byError.computeIfAbsent(start.error().get(), _ -> new ArrayList<>()).add(program);
            }
        }

        String statement = "was started in another way, because its usual command ";
        byError.forEach((error, programs) -> notes.addAbout(programs, statement + error));
    }
}
