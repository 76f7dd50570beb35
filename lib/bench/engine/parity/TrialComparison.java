package bench.engine.parity;

import module java.base;

/**
 * Finds a problem, such as a wrong reply, that a program has only when it is simulated or only as a real process.
 *
 * <p>Each of these two sides begins with one trial: one start of the program, with the outcomes of its requests. Two
 * trials can differ by chance, so a problem on only one side is just a candidate, and the program is started again
 * while there is one. A candidate is a difference if it occurs twice, and no trial contradicts it.
 */
final class TrialComparison {

    /** With the nine simulated trials, chance passes for a difference in one check of a thousand. */
    private static final int MAX_REAL_TRIALS = 3;

    /** A trial in which a node hangs takes seconds, and two are enough for a difference. */
    private static final int MAX_HUNG_TRIALS = 2;

    private final List<Trial> simulated;
    private final List<Trial> real;

    TrialComparison(Trial firstSimulated, Trial firstReal) {
        simulated = new ArrayList<>(List.of(firstSimulated));
        real = new ArrayList<>(List.of(firstReal));
    }

    /** Makes further trials as needed, the cheap ones first. Returns the difference that says most about its cause. */
    Optional<Problem> findDifference(Function<SimulatedTrial, Trial> simulate, Supplier<Trial> startProcess) {
        for (SimulatedTrial next : SimulatedTrial.OTHERS) {
            long hung = simulated.stream().filter(trial -> trial.has(Trial.Flag.HUNG)).count();
            if (!candidates().isEmpty() && hung < MAX_HUNG_TRIALS) {
                simulated.add(simulate.apply(next));
            }
        }
        while (!candidates().isEmpty() && real.size() < MAX_REAL_TRIALS) {
            real.add(startProcess.get());
        }
        return candidates().stream()
                .filter(problem -> occursTwice(problem, simulated, real) || occursTwice(problem, real, simulated))
                .min(Comparator.comparing(Problem::type));
    }

    /** A process is killed soon after the required progress, so its later problems show only by chance. */
    private List<Problem> candidates() {
        int required = simulated.getFirst().requiredProgress();
        return Stream.concat(onlyOn(simulated, real), onlyOn(real, simulated).filter(it -> it.progress() < required))
                .toList();
    }

    /** The problems of a side's first trial that the other side got past, and that no later trial contradicts. */
    private static Stream<Problem> onlyOn(List<Trial> side, List<Trial> otherSide) {
        return side.getFirst()
                .problems()
                .filter(problem ->
                        otherSide.getFirst().gotPast(problem)
                                && otherSide.stream().noneMatch(trial -> trial.has(problem))
                                && side.stream().noneMatch(trial -> trial.gotPast(problem)));
    }

    /** A request does not count if it had a timeout that the other side lacks: a slow machine may be the cause. */
    private static boolean occursTwice(Problem problem, List<Trial> side, List<Trial> otherSide) {
        List<String> usual = otherSide.getFirst().outcomes().stream().flatMap(it -> it.timeouts().stream()).toList();
        Predicate<Trial.Outcome> counts =
                outcome ->
                        usual.containsAll(outcome.timeouts())
                                && outcome.problems().stream().anyMatch(problem::isSameAs);
        return side.stream().filter(trial -> trial.outcomes().stream().anyMatch(counts)).count() >= 2;
    }
}
