package bench.engine.parity;

import module java.base;
import bench.engine.parity.Symptom.Kind;

/**
 * What nodes have done with the requests of a {@link TrialClient}. Their start is the first step, and each expected
 * reply is another one.
 *
 * @param outcomes       that of the start, and then one for each request, also for one that is sent again
 * @param essentialSteps those that are worth a wait in real time: the quick ones, and the first of each type
 */
record Trial(List<Outcome> outcomes, int steps, int essentialSteps, Set<Fact> facts) {

    /** What has gone wrong from one request to the next, and the names of the timeouts that were logged meanwhile. */
    record Outcome(List<Symptom> symptoms, Set<String> timeouts) { }

    enum Fact {
        /** All requests have got their expected replies. */
        COMPLETE,
        /** The nodes have run on after the last step, so that their timers could fire. */
        OUTLASTED_TIMERS,
        /** A future has swallowed an exception. A process would not show that, but only what follows from it. */
        HIDDEN_EXCEPTION,
        /** Java itself has refused to start. */
        NO_JVM,
        /** The simulator had to stop a node, which takes seconds. */
        STOPPED
    }

    boolean has(Fact fact) {
        return facts.contains(fact);
    }

    Stream<Symptom> symptoms() {
        return outcomes.stream().flatMap(outcome -> outcome.symptoms.stream());
    }

    boolean shows(Symptom symptom) {
        return symptoms().anyMatch(symptom::isLike);
    }

    /** A timeout excuses the outcome of its own request, unless the other side logs it too, and so has the same. */
    boolean showsWithoutExcuse(Symptom symptom, Trial other) {
        List<String> common = other.outcomes.stream().flatMap(outcome -> outcome.timeouts.stream()).toList();
        return outcomes.stream().filter(outcome -> common.containsAll(outcome.timeouts))
                .anyMatch(outcome -> outcome.symptoms.stream().anyMatch(symptom::isLike));
    }

    /** Whether the nodes have got beyond the symptom of another trial without it. */
    boolean avoids(Symptom symptom) {
        return !shows(symptom) && (steps > symptom.step()
                || steps == symptom.step() && has(Fact.OUTLASTED_TIMERS) && !symptom.kind().isOfRequest());
    }

    /** Whether it has a crash or an exception that the other trial has not shown. */
    boolean throwsMoreThan(Trial other) {
        return has(Fact.HIDDEN_EXCEPTION) && !other.has(Fact.HIDDEN_EXCEPTION)
                || symptoms().anyMatch(symptom -> !symptom.kind().isOfRequest() && !other.shows(symptom));
    }

    /** Whether a symptom has ended the requests. */
    boolean hasFailed() {
        return symptoms().anyMatch(symptom -> symptom.kind() != Kind.EXCEPTION);
    }

    Trial without(Kind kind) {
        return new Trial(outcomes.stream().map(outcome -> new Outcome(
                outcome.symptoms.stream().filter(symptom -> symptom.kind() != kind).toList(), outcome.timeouts))
                .toList(), steps, essentialSteps, facts);
    }
}
