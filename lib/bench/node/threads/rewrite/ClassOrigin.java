package bench.node.threads.rewrite;

/** Where a class comes from, which decides how it is rewritten. */
public enum ClassOrigin {
    /** A copy of a JDK class, which all nodes share. */
    JDK,
    /** A library on the program's class path. Threads do not stall in its code. */
    LIBRARY,
    /** The program's own code. */
    PROGRAM,
    /** The program's own code in the replay of a failure, where it also reports each line that it executes. */
    PROBED_PROGRAM;

    /** Whether the class is the program's own code. */
    boolean isProgram() {
        return this == PROGRAM || this == PROBED_PROGRAM;
    }
}
