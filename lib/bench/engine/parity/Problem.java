package bench.engine.parity;

/**
 * Something that went wrong during one trial start of a program, such as a wrong reply or a crash.
 *
 * @param subject  identifies the problem across trials: the place and class of an exception, the type of a request, or
 *                 "" for a crash
 * @param progress the {@linkplain Trial#progress trial's progress} when the problem occurred
 * @param text     for the user; continues a sentence that begins with "a node"
 */
record Problem(Type type, String subject, int progress, String text) {

    /** The order matters: an earlier type says more about its cause, and is reported rather than a later one. */
    enum Type {
        /** The node has written an exception to its log. */
        LOGGED_EXCEPTION,
        /** The node has exited, failed in its setup, or printed a line after which its output is no longer read. */
        CRASH,
        /** The node has answered, but not with what the workload's model expects. */
        WRONG_REPLY,
        /** The node has replied with an error that says that it cannot handle the request. */
        ERROR_REPLY,
        /** A request gets no reply, or only refusals. This counts only in virtual time, since a process may be slow. */
        UNANSWERED
    }

    /** Whether the problem is the outcome of a request. An exception or a crash can also come from a timer. */
    boolean isRequestOutcome() {
        return type != Type.LOGGED_EXCEPTION && type != Type.CRASH;
    }

    /** Whether two problems are occurrences of the same thing, even if their texts and their progress differ. */
    boolean isSameAs(Problem other) {
        return type == other.type && subject.equals(other.subject);
    }
}
