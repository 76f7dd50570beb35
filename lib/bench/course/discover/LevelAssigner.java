package bench.course.discover;

import module java.base;
import bench.base.Context;
import bench.course.Catalogue.Challenge;
import bench.program.ExecDiagnostics;
import bench.program.discover.NodeRecognizer;
import bench.program.discover.ProgramFinder.Found;
import bench.program.discover.ProgramFinder.Sign;

/**
 * Decides which programs of a repository are tested at each level, by their names and by whether they start.
 *
 * @param notes gets a sentence for each program that is passed over
 */
record LevelAssigner(Context context, StartChecker starts, List<String> notes) {
    static final String WHY_A_MODULE_IS_SKIPPED = "does not answer init, and another program serves its workload.";
    private static final Pattern MISSING_CLASS = Pattern.compile("NoClassDefFound|Unable to initialize main class");
    private static final Pattern START_SCRIPT = Pattern.compile("[^.]*|.*\\.(ba)?sh");

    /**
     * Gives each level to its best candidates. A library, a jar without its dependencies, or a start script that exits
     * at once makes way if another candidate works. A program that crashes does not: the other may be an old attempt.
     */
    Map<Found, List<Challenge>> assign(List<Candidate> all) throws InterruptedException {
        Set<Found> best = Candidate.assign(all).keySet();
        checkStarts(best.stream());
        List<Candidate> replaceable =
                all.stream().filter(each -> best.contains(each.program()) && isReplaceable(each.program())).toList();
        checkStarts(
                all.stream().filter(each -> replaceable.stream().anyMatch(each::competesWith)).map(Candidate::program));
        List<Candidate> left = new ArrayList<>(all);
        for (Candidate candidate : replaceable) {
            List<Candidate> rivals = all.stream().filter(candidate::competesWith).toList();
            if (rivals.stream().map(Candidate::program).anyMatch(this::works)) {
                left.remove(candidate);
                left.removeIf(
                        each -> rivals.contains(each) && !best.contains(each.program()) && !works(each.program()));
                notes.add(
                        context.shown(candidate.program().file())
                                + " was not tested: it "
                                + starts.known(candidate.program()).error().orElse(WHY_A_MODULE_IS_SKIPPED));
            }
        }
        Map<Found, List<Challenge>> levels = Candidate.assign(left);
        for (String language : left.stream().flatMap(each -> each.language().stream()).distinct().toList()) {
            levels.putAll(assignWithin(language, left, levels));
        }
        return levels;
    }

    /**
     * A node in another language is a solution of its own, not an old attempt. Returns those in this language that
     * work, and get more levels without their rivals in other languages.
     */
    private Map<Found, List<Challenge>> assignWithin(
            String language, List<Candidate> all, Map<Found, List<Challenge>> soFar) throws InterruptedException {
        List<Candidate> own = all.stream().filter(each -> each.language().equals(Optional.of(language))).toList();
        Map<Found, List<Challenge>> levels =
                Candidate.assign(all.stream().filter(each -> own.contains(each) || each.language().isEmpty()).toList());
        levels.keySet().retainAll(own.stream().map(Candidate::program).toList());
        levels.entrySet()
                .removeIf(each ->
                        each.getValue().equals(soFar.get(each.getKey()))
                                || !NodeRecognizer.isLikelyNode(each.getKey()));
        checkStarts(levels.keySet().stream());
        levels.keySet().removeIf(program -> !works(program));
        return levels;
    }

    private boolean isReplaceable(Found program) {
        StartChecker.Result start = starts.known(program);
        boolean isStartScript =
                START_SCRIPT.matcher(program.file().getFileName().toString()).matches()
                        && !ExecDiagnostics.isNative(program.file());
        return start.isLibrary()
                || !start.answers()
                        && start.error()
                                .filter(error -> isStartScript || MISSING_CLASS.matcher(error).find())
                                .isPresent();
    }

    private boolean works(Found program) {
        return isBuiltByBench(program) || starts.known(program).answers();
    }

    /** Such a program is not started here, because its test says more about it. */
    private static boolean isBuiltByBench(Found program) {
        return program.sign() != Sign.UNBUILT && (program.isGo() || program.name().endsWith(".java"));
    }

    private void checkStarts(Stream<Found> programs) throws InterruptedException {
        WorkloadProbe.inParallel(
                context,
                "starting the programs",
                programs.distinct()
                        .filter(each -> each.sign() != Sign.UNBUILT && !isBuiltByBench(each))
                        .<Callable<StartChecker.Result>>map(each -> () -> starts.check(each))
                        .toList());
    }
}
