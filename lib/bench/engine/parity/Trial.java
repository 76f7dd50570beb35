package bench.engine.parity;

import module java.base;

/**
 * The record of one start of a program's nodes, during which they got a few requests, one at a time. Comparing an
 * in-process trial with a trial of real processes shows whether the program behaves alike in both places.
 *
 * @param outcomes         the outcome of the start, followed by one for each request, including retries
 * @param progress         how far the nodes got: 1 for their start, plus 1 for each expected reply
 * @param requiredProgress how far a real process must get to be compared with this trial. It may be less than the
 *                         progress, because the remaining requests would take too long in real time
 */
record Trial(List<Outcome> outcomes, int progress, int requiredProgress, Set<Flag> flags) {

    /**
     * What happened between one request and the next.
     *
     * @param timeouts the place and class of each timeout exception that the nodes logged
     */
    record Outcome(List<Problem> problems, Set<String> timeouts) {

        private Outcome without(Problem.Type type) {
            return new Outcome(problems.stream().filter(problem -> problem.type() != type).toList(), timeouts);
        }
    }

    /** A fact about the trial as a whole. */
    enum Flag {
        /** All requests have got their expected replies. */
        COMPLETE,
        /** The nodes have run on after the last request, so that their timers could fire. */
        WAITED_FOR_TIMERS,
        /**
         * The simulator has seen an exception that the program did not log, for example because a future swallowed it.
         * A process would show only the consequences.
         */
        HIDDEN_EXCEPTION,
        /** The handlers are so slow that a real process need not get as far as to each type of request. */
        TOO_SLOW_TO_COMPARE,
        /** The log says that the JVM itself could not start. */
        JVM_DID_NOT_START,
        /** The simulator had to stop a node that hung, which takes seconds. */
        HUNG
    }

    boolean has(Flag flag) {
        return flags.contains(flag);
    }

    /** Returns the problems of all outcomes, in order. */
    Stream<Problem> problems() {
        return outcomes.stream().flatMap(outcome -> outcome.problems.stream());
    }

    /** Whether this trial has the same problem, at any point. */
    boolean has(Problem problem) {
        return problems().anyMatch(problem::isSameAs);
    }

    /** Whether the nodes got past the point where another trial had a problem, and never had that problem. */
    boolean gotPast(Problem problem) {
        if (has(problem)) {
            return false;
        }
        if (progress != problem.progress()) {
            return progress > problem.progress();
        }
        // Both stopped at the same request. A problem that may come from a timer was passed if the timers could fire.
        return has(Flag.WAITED_FOR_TIMERS) && !problem.isRequestOutcome();
    }

    /** Whether this trial has a crash or an exception that the other trial does not have. */
    boolean throwsMoreThan(Trial other) {
        if (has(Flag.HIDDEN_EXCEPTION) && !other.has(Flag.HIDDEN_EXCEPTION)) {
            return true;
        }
        return problems().anyMatch(problem -> !problem.isRequestOutcome() && !other.has(problem));
    }

    /** Whether a problem has ended the requests. Every problem does so, except for a logged exception. */
    boolean hasFailed() {
        return problems().anyMatch(problem -> problem.type() != Problem.Type.LOGGED_EXCEPTION);
    }

    /** Returns a copy of this trial without the problems of one type. */
    Trial without(Problem.Type type) {
        List<Outcome> remaining = outcomes.stream().map(outcome -> outcome.without(type)).toList();
        return new Trial(remaining, progress, requiredProgress, flags);
    }
}
