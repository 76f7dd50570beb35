package bench.course.discover;

import module java.base;
import bench.base.Context;
import bench.course.Catalogue.Challenge;
import bench.course.discover.Candidate.Evidence;
import bench.program.Builder;
import bench.program.StaleBinary;
import bench.program.discover.FoundProgram;
import bench.program.discover.FoundProgram.Kind;
import bench.program.discover.NodeRecognizer;
import bench.program.discover.ProgramFinder;

/**
 * Finds the Maelstrom nodes in one person's repository, and the levels on which to test each of them.
 *
 * <p>The search has four steps:
 *
 * <ol>
 *   <li>Build the repository's projects, and list its programs. Set aside copies and untouched starters.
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
    private final StartChecker startChecker;
    private final CandidateFinder candidateFinder;
    private final UntouchedStarters starters;

    private final List<String> copies = new ArrayList<>();
    private boolean hasUntestedNode;

    /** When the demos in a copy of upstream Maelstrom are tested. */
    private enum Demos {
        LAST_RESORT,
        NEVER
    }

    public SubmissionFinder(Builder builder, Path folder) throws IOException {
        this.context = builder.context();
        this.top = context.absoluteFolder().resolve(folder).toRealPath();
        this.notes = new Notes(context);
        this.builds = new ProjectBuilds(context, top, notes);
        this.startChecker = new StartChecker(builder, top, builds);
        this.candidateFinder = new CandidateFinder(context, top, startChecker, notes);
        this.starters = new UntouchedStarters(new CandidateFactory(context.home(), top));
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
     * Returns the programs to test. If the repository is a copy of upstream Maelstrom and has no node of its own, not
     * even a broken one, returns Maelstrom's demos.
     */
    public List<Submission> find() throws IOException, InterruptedException {
        return find(_ -> false, Demos.LAST_RESORT);
    }

    /**
     * Returns only the person's own programs, and never the demos of upstream Maelstrom.
     *
     * @param isCopy selects the files to leave out as somebody else's work
     */
    public List<Submission> findOwn(Predicate<Path> isCopy) throws IOException, InterruptedException {
        return find(isCopy, Demos.NEVER);
    }

    private List<Submission> find(Predicate<Path> isCopy, Demos useOfDemos) throws IOException, InterruptedException {
        List<Submission> tested = findTested(isCopy, useOfDemos);
        return Stream.concat(tested.stream(), starters.submissionsBeside(tested, top).stream()).toList();
    }

    /** Returns the programs that are neither copies nor untouched starters. */
    private List<Submission> findTested(Predicate<Path> isCopy, Demos useOfDemos)
            throws IOException, InterruptedException {
        List<Submission> found = findAmong(starters.setAside(excludeCopies(builds.buildPrograms(), isCopy)));

        Optional<Path> demos = ProgramFinder.upstreamDemos(top);
        if (found.isEmpty() && mayFallBackOnExamples(demos, useOfDemos)) {
            return findAmong(starters.setAside(excludeCopies(builds.buildExamples(), isCopy)));
        }

        if (demos.isPresent()) {
            notes.add(context.shown(demos.get()) + " was not tested: it has the demos of upstream Maelstrom.");
        }
        return found;
    }

    /**
     * Whether a repository in which nothing was found to test may be tested on its examples or demos instead.
     *
     * @param demos the folder with the demos, if the repository is a copy of upstream Maelstrom
     */
    private boolean mayFallBackOnExamples(Optional<Path> demos, Demos useOfDemos) {
        if (builds.hasFailure()) {
            return false; // the solutions may be in the project that does not build
        }
        if (demos.isEmpty()) {
            return true; // the examples are the person's own work
        }
        // Passing demos must not hide a broken node of the person's own.
        return useOfDemos == Demos.LAST_RESORT && !hasUntestedNode;
    }

    /** Returns the programs that are not copies, and records the others in {@link #copies}. */
    private List<FoundProgram> excludeCopies(List<FoundProgram> programs, Predicate<Path> isCopy) {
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
        CandidateFinder.Result candidates = candidateFinder.find(programs);
        hasUntestedNode |= candidates.hasNodeWithoutWorkload();

        Map<FoundProgram, List<Challenge>> levels = assignLevels(candidates.all(), candidates.probed());
        Set<FoundProgram> chosen = levels.keySet();

        noteUnchosenNodes(candidates.all(), chosen);
        for (FoundProgram program : chosen) {
            StaleBinary.warning(program.file(), context).ifPresent(notes::add);
        }
        noteUnbuiltSources(programs, chosen);

        // The order matters: creating the submissions may start more programs and find alternative commands for them,
        // which the notes must include.
        List<Submission> submissions = createSubmissions(levels);
        noteAlternativeCommands(chosen);
        return submissions;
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

    /**
     * Creates the submissions, each with the command that is known to work. A program that cannot be started gets the
     * reason as its refusal, which saves a test for each of its levels.
     */
    private List<Submission> createSubmissions(Map<FoundProgram, List<Challenge>> levels) throws InterruptedException {
        Map<FoundProgram, List<Challenge>> runnableLevels = new LinkedHashMap<>();
        Map<FoundProgram, String> refusals = new HashMap<>();
        for (FoundProgram program : levels.keySet()) {
            FoundProgram runnable = startChecker.cachedResult(program).workingProgram().orElse(program);
            runnableLevels.put(runnable, levels.get(program));
            startChecker.whyNotRunnable(program).ifPresent(reason -> refusals.put(runnable, reason));
        }
        return Submission.listOf(top, runnableLevels, refusals);
    }

    // ---- notes on the choice, in which "chosen" are the programs that got a level ----

    /** Notes the nodes that got no level. */
    private void noteUnchosenNodes(List<Candidate> candidates, Set<FoundProgram> chosen) throws InterruptedException {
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
        if (isBuildOrStartScript || program.isStartedThroughAny(chosen)) {
            return false;
        }
        return program.kind() == Kind.ENTRY_POINT || startChecker.check(program).answersInit();
    }

    /**
     * Notes the sources that have a main function, need a build, and were not chosen. There is no note if any chosen
     * program is ready to run, because that program may have been built from these sources.
     */
    private void noteUnbuiltSources(List<FoundProgram> programs, Set<FoundProgram> chosen) {
        if (chosen.stream().anyMatch(program -> program.kind() != Kind.UNBUILT)) {
            return;
        }
        for (FoundProgram source : programs) {
            boolean hasNoteOnFailedBuild = builds.errorOf(source).isPresent();
            if (chosen.contains(source) || !NodeRecognizer.isUnbuiltMain(source) || hasNoteOnFailedBuild) {
                continue;
            }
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
            StartChecker.Result start = startChecker.cachedResult(program);
            if (start.answersInit() && start.error().isPresent()) {
                byError.computeIfAbsent(start.error().get(), _ -> new ArrayList<>()).add(program);
            }
        }

        String statement = "was started in another way, because its usual command ";
        byError.forEach((error, programs) -> notes.addAbout(programs, statement + error));
    }
}
