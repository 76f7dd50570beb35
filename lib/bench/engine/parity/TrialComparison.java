package bench.engine.parity;

import module java.base;

/**
 * Finds a problem, such as a wrong reply, that a program has only when it is simulated or only as a real process.
 *
 * <p>Each of these two <em>sides</em> begins with one trial: one start of the program, with the outcomes of its
 * requests. Two trials can differ by chance, so a problem on only one side is just a <em>candidate</em>, and the
 * program is started again while there is a candidate. A candidate is a difference if it occurs in two trials, and no
 * trial contradicts it.
 */
final class TrialComparison {

    /**
     * The most trials with real processes. Together with the nine simulated trials, that is enough so that only one
     * check in a thousand mistakes chance for a difference.
     */
    private static final int MAX_REAL_TRIALS = 3;

    /** In how many trials a problem must occur to count as a difference. */
    private static final int MIN_OCCURRENCES = 2;

    /** A trial in which a node hangs takes seconds, so no more are made than a difference needs. */
    private static final int MAX_HUNG_TRIALS = MIN_OCCURRENCES;

    private final List<Trial> simulated;
    private final List<Trial> real;

    TrialComparison(Trial firstSimulated, Trial firstReal) {
        simulated = new ArrayList<>(List.of(firstSimulated));
        real = new ArrayList<>(List.of(firstReal));
    }

    /**
     * Returns the difference that says most about its cause, or empty if there is none. Makes further trials as needed,
     * beginning with the simulated ones, which are cheaper.
     */
    Optional<Problem> findDifference(Function<SimulatedTrial, Trial> simulate, Supplier<Trial> runProcess) {
        for (SimulatedTrial variant : SimulatedTrial.OTHERS) {
            long hungTrials = simulated.stream().filter(trial -> trial.has(Trial.Flag.HUNG)).count();
            if (candidates().isEmpty() || hungTrials >= MAX_HUNG_TRIALS) {
                break;
            }
            simulated.add(simulate.apply(variant));
        }
        while (!candidates().isEmpty() && real.size() < MAX_REAL_TRIALS) {
            real.add(runProcess.get());
        }
        return candidates().stream()
                .filter(problem -> recurs(problem, simulated, real) || recurs(problem, real, simulated))
                .min(Comparator.comparing(Problem::type));
    }

    /** Returns the problems that, in the trials so far, only one side has. */
    private List<Problem> candidates() {
        // A process is killed soon after the required progress, so its later problems show up only by chance.
        int requiredProgress = simulated.getFirst().requiredProgress();
        Stream<Problem> ofProcess = onlyOn(real, simulated).filter(problem -> problem.progress() < requiredProgress);
        return Stream.concat(onlyOn(simulated, real), ofProcess).toList();
    }

    /** Returns the problems of a side's first trial that are specific to that side. */
    private static Stream<Problem> onlyOn(List<Trial> side, List<Trial> otherSide) {
        return side.getFirst().problems().filter(problem -> isSpecificTo(side, otherSide, problem));
    }

    /** Whether the other side got past a problem and never had it, while this side never got past it. */
    private static boolean isSpecificTo(List<Trial> side, List<Trial> otherSide, Problem problem) {
        return otherSide.getFirst().gotPast(problem)
                && otherSide.stream().noneMatch(trial -> trial.has(problem))
                && side.stream().noneMatch(trial -> trial.gotPast(problem));
    }

    /** Whether a problem occurs in enough trials of a side. */
    private static boolean recurs(Problem problem, List<Trial> side, List<Trial> otherSide) {
        List<String> usualTimeouts =
                otherSide.getFirst().outcomes().stream().flatMap(outcome -> outcome.timeouts().stream()).toList();
        long occurrences = side.stream().filter(trial -> occursIn(trial, problem, usualTimeouts)).count();
        return occurrences >= MIN_OCCURRENCES;
    }

    /**
     * Whether a trial has a problem. A request does not count if the nodes logged an unusual timeout during it, because
     * a slow machine may then be the cause.
     *
     * @param usualTimeouts the timeouts that the other side has logged too
     */
    private static boolean occursIn(Trial trial, Problem problem, List<String> usualTimeouts) {
        return trial.outcomes().stream()
                .filter(outcome -> usualTimeouts.containsAll(outcome.timeouts()))
                .flatMap(outcome -> outcome.problems().stream())
                .anyMatch(problem::isSameAs);
    }
}
