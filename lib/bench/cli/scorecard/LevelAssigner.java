package bench.cli.scorecard;

import module java.base;
import bench.base.Context;
import bench.cli.course.Catalogue.Challenge;
import bench.cli.course.Catalogue;
import bench.cli.course.OwnTest;
import bench.program.discover.ProgramFinder.Found;
import bench.program.discover.ProgramFinder.Sign;

/**
 * Decides which programs of a repository are tested at each level, by their names and by whether they start.
 *
 * @param notes gets a sentence for each program that is passed over
 */
record LevelAssigner(Context context, StartCheck starts, List<String> notes) {
    static final String IS_MODULE = "does not answer init, and another program serves its workload.";

    /** Gives each level to its best candidates. One that exits at once makes way if the next one works. */
    Map<Found, List<Challenge>> assign(List<Candidate> all) throws InterruptedException {
        Map<Found, List<Challenge>> levels = Candidate.assign(all);
        checkStarts(all.stream().filter(each -> levels.containsKey(each.program())));
        List<Candidate> exiting = all.stream().filter(each -> levels.containsKey(each.program())
                && !answers(each) && starts.known(each.program()).exit().isPresent()).toList();
        checkStarts(all.stream().filter(each -> exiting.stream().anyMatch(each::competesWith)));
        List<Candidate> left = new ArrayList<>(all);
        for (Candidate candidate : exiting) {
            StartCheck.Result start = starts.known(candidate.program());
            if (all.stream().anyMatch(other -> other.competesWith(candidate) && answers(other)
                    && (start.isLibrary() || !levels.containsKey(other.program())))) {
                left.removeIf(each -> each == candidate || each.competesWith(candidate)
                        && !levels.containsKey(each.program()) && !answers(each));
                notes.add(context.shown(candidate.program().file()) + " was not tested: it "
                        + start.error().orElse(IS_MODULE));
            }
        }
        return Candidate.assign(left);
    }

    private boolean answers(Candidate candidate) {
        return starts.known(candidate.program()).answers();
    }

    /** Leaves out what the bench builds itself: a test says more about such a program. */
    private void checkStarts(Stream<Candidate> candidates) throws InterruptedException {
        List<Found> programs = candidates.map(Candidate::program).distinct()
                .filter(each -> each.sign() != Sign.UNBUILT && !each.isGo() && !each.name().endsWith(".java")).toList();
        WorkloadProbe.together(context, "starting the programs", programs.stream().<Callable<StartCheck.Result>>map(
                each -> () -> takesArguments(each) ? starts.known(each) : starts.check(each)).toList());
    }

    private static boolean takesArguments(Found program) throws IOException {
        for (Challenge level : Catalogue.challenges()) {
            if (OwnTest.ofLevel(level, program.file()).contains("--")) {
                return true;
            }
        }
        return false;
    }
}
