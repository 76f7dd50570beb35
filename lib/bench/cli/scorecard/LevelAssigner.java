package bench.cli.scorecard;

import module java.base;
import bench.base.Context;
import bench.cli.course.Catalogue.Challenge;
import bench.program.ExecDiagnostics;
import bench.program.discover.ProgramFinder.Found;
import bench.program.discover.ProgramFinder.Sign;

/**
 * Decides which programs of a repository are tested at each level, by their names and by whether they start.
 *
 * @param notes gets a sentence for each program that is passed over
 */
record LevelAssigner(Context context, StartChecker starts, List<String> notes) {
    static final String WHY_A_MODULE_IS_SKIPPED = "does not answer init, and another program serves its workload.";
    private static final Pattern START_SCRIPT = Pattern.compile("[^.]*|.*\\.(ba)?sh");

    /**
     * Gives each level to its best candidates. A library, or a start script that exits at once, makes way if another
     * candidate works. A program that crashes does not: the other one may be an old attempt.
     */
    Map<Found, List<Challenge>> assign(List<Candidate> all) throws InterruptedException {
        Set<Found> best = Candidate.assign(all).keySet();
        checkStarts(best.stream());
        List<Candidate> replaceable = all.stream()
                .filter(each -> best.contains(each.program()) && isReplaceable(each.program())).toList();
        checkStarts(all.stream().filter(each -> replaceable.stream().anyMatch(each::competesWith))
                .map(Candidate::program));
        List<Candidate> left = new ArrayList<>(all);
        for (Candidate candidate : replaceable) {
            List<Candidate> rivals = all.stream().filter(candidate::competesWith).toList();
            if (rivals.stream().anyMatch(this::works)) {
                left.remove(candidate);
                left.removeIf(each -> rivals.contains(each) && !best.contains(each.program()) && !works(each));
                notes.add(context.shown(candidate.program().file()) + " was not tested: it "
                        + starts.known(candidate.program()).error().orElse(WHY_A_MODULE_IS_SKIPPED));
            }
        }
        return Candidate.assign(left);
    }

    private boolean isReplaceable(Found program) {
        StartChecker.Result start = starts.known(program);
        boolean isStartScript = START_SCRIPT.matcher(program.file().getFileName().toString()).matches()
                && !ExecDiagnostics.isNative(program.file());
        return start.isLibrary() || isStartScript && !start.answers() && start.error().isPresent();
    }

    private boolean works(Candidate candidate) {
        return isBuiltByBench(candidate.program()) || starts.known(candidate.program()).answers();
    }

    /** Such a program is not started here, because its test says more about it. */
    private static boolean isBuiltByBench(Found program) {
        return program.sign() != Sign.UNBUILT && (program.isGo() || program.name().endsWith(".java"));
    }

    private void checkStarts(Stream<Found> programs) throws InterruptedException {
        WorkloadProbe.inParallel(context, "starting the programs", programs.distinct()
                .filter(each -> each.sign() != Sign.UNBUILT && !isBuiltByBench(each))
                .<Callable<StartChecker.Result>>map(each -> () -> starts.check(each)).toList());
    }
}
