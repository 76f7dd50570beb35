package bench.course.discover;

import module java.base;
import bench.base.Context;
import bench.course.Catalogue.Challenge;
import bench.program.Builder;
import bench.program.discover.FoundProgram;
import bench.program.discover.ProgramFinder;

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
    private final BuildFailures buildFailures;
    private final ProjectBuilds builds;
    private final CandidateFinder candidateFinder;
    private final LevelAssigner levelAssigner;
    private final SubmissionFactory submissionFactory;
    private final ChoiceExplainer explainer;

    private final List<String> copies = new ArrayList<>();
    private boolean hasUntestedNode;

    public SubmissionFinder(Builder builder, Path folder) throws IOException {
        this.context = builder.context();
        this.top = context.absoluteFolder().resolve(folder).toRealPath();
        this.notes = new Notes(context);

        this.buildFailures = new BuildFailures(context, notes);
        ToolBuilds toolBuilds = new ToolBuilds(context, top, notes, buildFailures);
        this.builds = new ProjectBuilds(context, top, toolBuilds, buildFailures);

        StartChecker startChecker = new StartChecker(builder.in(top), toolBuilds);
        StartProblems startProblems = new StartProblems(context);
        this.candidateFinder = new CandidateFinder(context, top, startChecker, startProblems, notes);
        this.levelAssigner = new LevelAssigner(context, startChecker, notes);
        this.submissionFactory = new SubmissionFactory(context, top, buildFailures, startChecker, startProblems);
        this.explainer = new ChoiceExplainer(context, toolBuilds, buildFailures, startChecker, notes);
    }

    /** Returns what the user should know about programs that were not built, are not tested, or are out of date. */
    public List<String> notes() {
        return notes.all();
    }

    public boolean hasFailedBuild() {
        return buildFailures.hasAny();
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
        List<Submission> found = findAmong(excludeCopies(builds.buildPrograms(), isCopy));

        Optional<Path> demos = ProgramFinder.upstreamDemos(top);
        if (found.isEmpty() && mayFallBackOnExamples(demos, allowsDemos)) {
            return findAmong(excludeCopies(builds.buildExamples(), isCopy));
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
    private boolean mayFallBackOnExamples(Optional<Path> demos, boolean allowsDemos) {
        if (buildFailures.hasAny()) {
            return false; // the solutions may be in the project that does not build
        }
        if (demos.isEmpty()) {
            return true; // the examples are the person's own work
        }
        return allowsDemos && !hasUntestedNode; // passing demos must not hide a broken node of the person's own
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

        explainer.noteUnchosenNodes(candidates.all(), chosen);
        explainer.noteStaleBinaries(chosen);
        List<FoundProgram> unbuilt = explainer.unbuiltSourcesToReport(programs, chosen);
        explainer.noteUnbuilt(unbuilt);
        hasUntestedNode |= !unbuilt.isEmpty();

        // The order matters: creating the submissions may start more programs and find alternative commands for them,
        // which the notes must include.
        List<Submission> submissions = submissionFactory.create(levels);
        explainer.noteAlternativeCommands(chosen);
        return submissions;
    }

    /**
     * Returns the levels of each program that is to be tested.
     *
     * @param probed those of the candidates whose workloads were found by a probe
     */
    private Map<FoundProgram, List<Challenge>> assignLevels(List<Candidate> candidates, List<Candidate> probed)
            throws InterruptedException {
        Map<FoundProgram, List<Challenge>> levels = levelAssigner.assign(candidates);

        // A probed node that lost all its levels to programs with clearer names is a second solution for those levels.
        List<Candidate> losers = probed.stream().filter(candidate -> !levels.containsKey(candidate.program())).toList();
        levels.putAll(CandidateRanking.assignLevels(losers));
        return levels;
    }
}
