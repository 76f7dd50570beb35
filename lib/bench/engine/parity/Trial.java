package bench.engine.parity;

import module java.base;

/**
 * What happened after one start of the nodes, while they got the requests of a {@link TrialClient}.
 *
 * @param outcomes         that of the start, and then one for each request, also for one that is sent again
 * @param progress         how far the nodes got: 1 for their start, and 1 more for each expected reply
 * @param requiredProgress how far a process must get to be compared with this trial. The rest would take it too long
 */
record Trial(List<Outcome> outcomes, int progress, int requiredProgress, Set<Flag> flags) {

    /** What has gone wrong from one request to the next, and the names of the timeouts that were logged meanwhile. */
    record Outcome(List<Problem> problems, Set<String> timeouts) {}

    enum Flag {
        /** All requests have got their expected replies. */
        COMPLETE,
        /** The nodes have run on after the last request, so that their timers could fire. */
        WAITED_FOR_TIMERS,
        /** A future has swallowed an exception. A process would not show that, but only what follows from it. */
        HIDDEN_EXCEPTION,
        JVM_DID_NOT_START,
        /** The simulator had to stop a node that hung, which takes seconds. */
        HUNG
    }

    boolean has(Flag flag) {
        return flags.contains(flag);
    }

    Stream<Problem> problems() {
        return outcomes.stream().flatMap(outcome -> outcome.problems.stream());
    }

    boolean has(Problem problem) {
        return problems().anyMatch(problem::isSameAs);
    }

    /** Whether the nodes got past the point where another trial had this problem, and never had it themselves. */
    boolean gotPast(Problem problem) {
        return !has(problem)
                && (progress > problem.progress()
                        || progress == problem.progress() && has(Flag.WAITED_FOR_TIMERS) && !problem.isOfRequest());
    }

    /** Whether it has a crash or an exception that the other trial does not have. */
    boolean throwsMoreThan(Trial other) {
        return has(Flag.HIDDEN_EXCEPTION) && !other.has(Flag.HIDDEN_EXCEPTION)
                || problems().anyMatch(problem -> !problem.isOfRequest() && !other.has(problem));
    }

    /** Whether a problem has ended the requests. */
    boolean hasFailed() {
        return problems().anyMatch(problem -> problem.type() != Problem.Type.LOGGED_EXCEPTION);
    }

    Trial without(Problem.Type type) {
        return new Trial(
                outcomes.stream()
                        .map(outcome ->
                                new Outcome(
                                        outcome.problems.stream().filter(problem -> problem.type() != type).toList(),
                                        outcome.timeouts))
                        .toList(),
                progress,
                requiredProgress,
                flags);
    }
}
