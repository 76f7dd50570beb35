package bench.engine.parity;

/**
 * Something that went wrong in a {@link Trial}.
 *
 * @param subject  the class of an exception, or the type of a request. It is the same each time the problem occurs
 * @param progress the trial's progress when it occurred
 * @param text     continues a sentence that begins with "a node"
 */
record Problem(Type type, String subject, int progress, String text) {

    /** The earlier ones tell more about their cause. */
    enum Type {
        LOGGED_EXCEPTION,
        /** The node has exited, gone deaf, or failed in its set-up. */
        CRASH,
        WRONG_REPLY,
        /** An error that says that the node cannot handle the request. */
        ERROR_REPLY,
        /** A request gets no reply, or only refusals. This counts only in virtual time: a process may be slow. */
        UNANSWERED
    }

    /** Whether it is the outcome of a request. An exception or a crash can also come from a timer. */
    boolean isOfRequest() {
        return type != Type.LOGGED_EXCEPTION && type != Type.CRASH;
    }

    boolean isSameAs(Problem other) {
        return type == other.type && subject.equals(other.subject);
    }
}
