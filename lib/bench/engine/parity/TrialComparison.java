package bench.engine.parity;

import module java.base;

/** Compares the trials of both sides. They differ if a symptom repeats on one side, and never shows on the other. */
record TrialComparison(List<Trial> simulated, List<Trial> real) {

    /** The symptoms that have been on one side only so far. Whether a process makes later steps is chance. */
    List<Symptom> suspects() {
        return Stream.concat(onlyIn(simulated, real), onlyIn(real, simulated)
                .filter(symptom -> symptom.step() < simulated.getFirst().essentialSteps())).toList();
    }

    Optional<Symptom> difference() {
        return suspects().stream().filter(each -> repeats(each, simulated, real) || repeats(each, real, simulated))
                .min(Comparator.comparing(Symptom::kind));
    }

    private static Stream<Symptom> onlyIn(List<Trial> side, List<Trial> other) {
        return side.getFirst().symptoms().filter(other.getFirst()::avoids)
                .filter(symptom -> side.stream().noneMatch(trial -> trial.avoids(symptom)))
                .filter(symptom -> other.stream().noneMatch(trial -> trial.shows(symptom)));
    }

    private static boolean repeats(Symptom symptom, List<Trial> side, List<Trial> other) {
        return side.stream().filter(trial -> trial.showsWithoutExcuse(symptom, other.getFirst())).count() > 1;
    }
}
