package bench.course.discover;

import module java.base;
import bench.base.Context;
import bench.course.Catalogue.Challenge;
import bench.course.discover.Candidate.Evidence;
import bench.course.discover.WorkloadDetector.Probed;
import bench.program.BinParser;
import bench.program.BuildException;
import bench.program.Builder;
import bench.program.ExecDiagnostics;
import bench.program.StaleBinary;
import bench.program.discover.NodeRecognizer;
import bench.program.discover.ProgramFinder;
import bench.program.discover.ProgramFinder.Found;
import bench.program.discover.ProgramFinder.Sign;
import bench.program.go.GoBuildInfo;
import bench.program.go.GoSource;

/**
 * Finds the programs in one person's folder, and the levels of each. It builds projects, reads names, and probes
 * the programs whose names do not say what they are for.
 */
public final class SubmissionFinder {

    private final Context context;
    private final Path top;
    private final List<String> notes = new ArrayList<>();
    private final ProjectBuilds builds;
    private final StartChecker starts;
    private final WorkloadDetector detector;
    private final Map<Path, List<String>> servedByGoPackage = new HashMap<>();
    private final List<String> copies = new ArrayList<>();
    private boolean hasUntestedNode;

    public SubmissionFinder(Builder builder, Path folder) throws IOException {
        this.context = builder.context();
        this.top = context.absoluteFolder().resolve(folder).toRealPath();
        this.builds = new ProjectBuilds(context, top, notes::add);
        this.starts = new StartChecker(builder.in(top), builds);
        this.detector = new WorkloadDetector(context, starts);
    }

    /** What the user should know about programs that were not built, are not tested, or are out of date. */
    public List<String> notes() {
        return notes;
    }

    public boolean hasFailedBuild() {
        return builds.hasFailure();
    }

    /** Whether something that looks like a node got no level, because it could not be started or did not answer. */
    public boolean hasUntestedNode() {
        return hasUntestedNode;
    }

    /** The files that {@link #findOwn} has left out. */
    public List<String> copies() {
        return copies;
    }

    /** Upstream's demos are found only in a copy of Maelstrom that has no other node, working or not. */
    public List<Submission> find() throws IOException, InterruptedException {
        return find(_ -> false, () -> !hasUntestedNode);
    }

    /** Finds only the person's own work: no copies, and never upstream's demos. */
    public List<Submission> findOwn(Predicate<Path> isCopy) throws IOException, InterruptedException {
        return find(isCopy, () -> false);
    }

    private List<Submission> find(Predicate<Path> isCopy, BooleanSupplier acceptsDemos)
            throws IOException, InterruptedException {
        List<Submission> found = findAmong(withoutCopies(builds.programs(), isCopy));
        Optional<Path> demos = ProgramFinder.upstreamDemos(top);
        if (found.isEmpty() && !builds.hasFailure() && (demos.isEmpty() || acceptsDemos.getAsBoolean())) {
            return findAmong(withoutCopies(builds.examples(), isCopy));
        }
        demos.ifPresent(folder ->
                notes.add(context.shown(folder) + " was not tested: it has the demos of upstream Maelstrom."));
        return found;
    }

    private List<Found> withoutCopies(List<Found> programs, Predicate<Path> isCopy) {
        List<Found> copied = programs.stream().filter(program -> isCopy.test(program.file())).toList();
        copied.forEach(program -> copies.add(top.relativize(program.file()).toString()));
        return programs.stream().filter(program -> !copied.contains(program)).toList();
    }

    private List<Submission> findAmong(List<Found> programs) throws IOException, InterruptedException {
        Map<Found, Candidate> named = new LinkedHashMap<>();
        List<Found> unclear = new ArrayList<>();
        for (Found program : programs) {
            Optional<Candidate> byName = Candidate.byName(context.home(), top, program);
            byName.ifPresent(candidate -> named.put(program, candidate));
            // A repository often keeps the name of its first challenge, such as maelstrom-echo.
            if (byName.map(each -> each.namedBy().equals(top) && each.evidence() != Evidence.LEVEL_IN_NAME).orElse(true)
                    && NodeRecognizer.isLikelyNode(program)
                    && !isBuiltFromGoSourceHere(program)
                    && programs.stream().noneMatch(other -> isStartedBy(program, other))) {
                unclear.add(program);
            }
        }
        renameCopies(named);
        List<Candidate> probed = probeAll(unclear, named);
        List<Candidate> candidates = new ArrayList<>(probed);
        for (Candidate candidate : named.values()) {
            if (!isModule(candidate, probed)) {
                candidates.add(candidate);
            }
        }
        Map<Found, List<Challenge>> levels = new LevelAssigner(context, starts, notes).assign(candidates);
        // A node that lost all its levels to programs with clearer names is a second solution for them.
        levels.putAll(Candidate.assign(probed.stream().filter(each -> !levels.containsKey(each.program())).toList()));
        notePassedOver(candidates, levels.keySet());
        levels.keySet().forEach(program -> StaleBinary.warning(program.file(), context).ifPresent(notes::add));
        if (levels.keySet().stream().allMatch(program -> program.sign() == Sign.UNBUILT)) {
            programs.stream()
                    .filter(program -> !levels.containsKey(program) && NodeRecognizer.isUnbuiltMain(program))
                    .filter(program -> builds.errorOf(program).isEmpty())
                    .forEach(this::noteUnbuilt);
        }
        Map<Found, List<Challenge>> working = new LinkedHashMap<>();
        Map<Found, String> refusals = new HashMap<>();
        for (Found program : levels.keySet()) {
            Found started = starts.known(program).working().orElse(program);
            working.put(started, levels.get(program));
            refusal(program).ifPresent(why -> refusals.put(started, why));
        }
        noteOtherCommands(levels.keySet());
        return Submission.of(top, working, program -> Optional.ofNullable(refusals.get(program)));
    }

    /** Where a program's name and its folder disagree, the folder counts if the program serves that workload. */
    private void renameCopies(Map<Found, Candidate> named) throws IOException, InterruptedException {
        Map<Found, Candidate> copies = new LinkedHashMap<>();
        for (Candidate each : named.values()) {
            each.asCopy(context.home(), top)
                    .filter(copy -> NodeRecognizer.isLikelyNode(copy.program()))
                    .ifPresent(copy -> copies.put(copy.program(), copy));
        }
        detector.probeEach(copies.keySet()).stream()
                .filter(each -> copies.containsKey(each.program()))
                .filter(each -> each.workloads().contains(copies.get(each.program()).workload()))
                .forEach(each -> named.put(each.program(), copies.get(each.program())));
    }

    /** Whether a manifest starts a function in this source file, which then need not run by itself. */
    private static boolean isStartedBy(Found source, Found other) {
        return other.source().equals(source.file()) && !other.file().equals(source.file());
    }

    /** Names the nodes that got no level, except for the builds, start scripts and modules of those that did. */
    private void notePassedOver(List<Candidate> candidates, Set<Found> tested) throws InterruptedException {
        Map<String, List<Found>> byReason = new LinkedHashMap<>();
        for (Candidate candidate : candidates) {
            Found program = candidate.program();
            if (!tested.contains(program)
                    && NodeRecognizer.isLikelyNode(program)
                    && (candidate.language().isPresent() || candidate.evidence() == Evidence.PROBE)
                    && tested.stream().noneMatch(other -> isStartedBy(program, other))
                    && (program.sign() == Sign.CERTAIN || starts.check(program).answers())) {
                byReason.computeIfAbsent(
                                candidate.levels().isEmpty()
                                        ? "no challenge of fly.io has its workload."
                                        : "other programs were chosen for its levels.",
                                _ -> new ArrayList<>())
                        .add(program);
            }
        }
        byReason.forEach((reason, same) -> note("was not tested: " + reason, same.stream().distinct().toList()));
    }

    private void noteOtherCommands(Set<Found> programs) {
        Map<String, List<Found>> byReason = new LinkedHashMap<>();
        for (Found program : programs) {
            StartChecker.Result start = starts.known(program);
            start.working()
                    .ifPresent(started ->
                            start.error()
                                    .ifPresent(error ->
                                            byReason.computeIfAbsent(
                                                            "was started in another way, because its usual command "
                                                                    + error,
                                                            _ -> new ArrayList<>())
                                                    .add(program)));
        }
        byReason.forEach(this::note);
    }

    /** One note for all programs to which it applies. */
    private void note(String predicate, List<Found> programs) {
        List<String> files = programs.stream().map(each -> each.shownAt(context.shown(each.file()))).toList();
        notes.add(
                files.getFirst()
                        + " "
                        + predicate
                        + (files.size() == 1
                                ? ""
                                : (predicate.endsWith(".") ? "" : ".")
                                        + " The same holds for "
                                        + String.join(", ", files.subList(1, files.size()))
                                        + "."));
    }

    private void noteUnbuilt(Found program) {
        hasUntestedNode = true;
        notes.add(
                context.shown(program.file())
                        + " was not tested: "
                        + (builds.hasBuilt(program)
                                ? "its project builds, but into no program that starts by itself, such as a jar with a main class."
                                : "build it first."));
    }

    /** The source of such a program is probed instead, because it is never out of date. */
    private boolean isBuiltFromGoSourceHere(Found program) throws IOException {
        return GoBuildInfo.of(program.file())
                .map(GoBuildInfo::source)
                .filter(source -> source.startsWith(top))
                .isPresent();
    }

    /** Returns the workloads that names have not told. */
    private List<Candidate> probeAll(List<Found> programs, Map<Found, Candidate> named) throws InterruptedException {
        List<Candidate> candidates = new ArrayList<>();
        Map<String, List<Found>> untested = new LinkedHashMap<>();
        for (Probed probed : detector.probeEach(programs)) {
            Candidate byName = named.get(probed.program());
            probed.workloads().stream()
                    .filter(workload -> byName == null || !byName.workload().equals(workload))
                    .forEach(workload -> candidates.add(Candidate.probed(top, probed.program(), workload)));
            if (byName == null && probed.problem().isPresent()) {
                untested.computeIfAbsent(probed.problem().get(), _ -> new ArrayList<>()).add(probed.program());
            }
        }
        hasUntestedNode |= !untested.isEmpty();
        untested.forEach((problem, same) -> note("was not tested: " + problem, same));
        return candidates;
    }

    /** Whether a file such as {@code handlers/echo.py} is only a part of a program that serves the same workload. */
    private boolean isModule(Candidate candidate, List<Candidate> probed) throws InterruptedException {
        Found program = candidate.program();
        boolean isServed = probed.stream().anyMatch(each -> each.workload().equals(candidate.workload()));
        if (program.isGo()) {
            return !Files.isDirectory(program.file())
                    && !GoSource.hasMain(program.file())
                    && (isServed || servesOnlyOtherWorkloads(candidate));
        } else if (!isServed || program.sign() == Sign.CERTAIN) {
            return false;
        }
        if (program.sign() == Sign.SOURCE) {
            if (starts.check(program).answers() || whyNoCommand(program).isPresent()) {
                return false; // its test runs, or reports why it cannot
            }
            notes.add(
                    context.shown(program.file())
                            + " was not tested: it "
                            + starts.known(program).error().orElse(LevelAssigner.WHY_A_MODULE_IS_SKIPPED));
        }
        return true;
    }

    /** A package often keeps the files of earlier challenges, which its main function no longer calls. */
    private boolean servesOnlyOtherWorkloads(Candidate candidate) throws InterruptedException {
        Path folder = candidate.program().file().getParent();
        if (!servedByGoPackage.containsKey(folder)) {
            servedByGoPackage.put(
                    folder,
                    detector.probeEach(List.of(candidate.program())).stream()
                            .flatMap(each -> each.workloads().stream())
                            .toList());
        }
        List<String> workloads = servedByGoPackage.get(folder);
        boolean isUnused = !workloads.isEmpty() && !workloads.contains(candidate.workload());
        if (isUnused) {
            note(
                    "was not tested: the program of its package does not answer requests of %s."
                            .formatted(candidate.workload()),
                    List.of(candidate.program()));
        }
        return isUnused;
    }

    /** Why a program cannot be started at all. Finding that out here saves a test for each of its levels. */
    private Optional<String> refusal(Found program) throws InterruptedException {
        Optional<String> buildError =
                builds.errorOf(program).or(() -> ExecDiagnostics.foreign(program.file(), context));
        StartChecker.Result start = buildError.isPresent() ? starts.check(program) : starts.known(program);
        if (start.isLibrary() && program.sign() == Sign.SOURCE && !NodeRecognizer.isLikelyNode(program)) {
            return Optional.of("It ends without reading a message, so it may be a library.");
        }
        return start.answers()
                ? Optional.empty() // an earlier or a foreign build may still work
                : buildError.or(() -> whyNoCommand(program)).or(() -> start.error().map("It "::concat));
    }

    private Optional<String> whyNoCommand(Found program) {
        try {
            BinParser.parse(StartChecker.prepare(program), context);
            return Optional.empty();
        } catch (BuildException e) {
            return Optional.of(detector.reason(e));
        }
    }
}
