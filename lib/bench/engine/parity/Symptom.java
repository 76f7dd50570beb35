package bench.engine.parity;

/**
 * Something that went wrong in a {@link Trial}.
 *
 * @param subject the class of an exception, or the type of a request. It has no value, time or line
 * @param step    how many steps of the trial had succeeded before
 * @param text    continues a sentence that begins with "a node"
 */
record Symptom(Kind kind, String subject, int step, String text) {

    /** The earlier ones tell more about their cause. */
    enum Kind {
        /** The node has logged one. */
        EXCEPTION,
        /** The node has exited, gone deaf, or failed in its set-up. */
        CRASH,
        WRONG_REPLY,
        /** An error that says that the node cannot handle the request. */
        ERROR_REPLY,
        /** A request gets no reply, or only refusals. This counts only in virtual time: a process may be slow. */
        UNSERVED;

        /** Whether it is the outcome of a request. The others can also come from a timer. */
        boolean isOfRequest() {
            return this != EXCEPTION && this != CRASH;
        }
    }

    boolean isLike(Symptom other) {
        return kind == other.kind && subject.equals(other.subject);
    }
}
