package bench.program.shell;

import module java.base;
import bench.program.shell.ShellState.Slot;
import bench.program.shell.ShellSyntax.Redirection;

/**
 * Tracks where a shell script's stdin, stdout and stderr may be connected, and what its command substitutions print.
 *
 * <p>A node exchanges its messages through stdin and stdout, so Java must get those two streams unchanged.
 */
record ShellStreams(ShellState state) {

    // What a stream can be connected to. These are the values of the slots STDIN, STDOUT and STDERR.
    private static final String NODE_STDIN = "stdin";
    private static final String NODE_STDOUT = "stdout";
    private static final String NODE_STDERR = "stderr";
    private static final String SUBSTITUTION = "substitution";
    private static final String FILE = "file";
    private static final String PIPE = "pipe";
    private static final String NOWHERE = "elsewhere"; // a closed stream, or /dev/null

    /** Connects the three streams as they are when a node starts. */
    void connectToNode() {
        state.set(Slot.STDIN, Values.of(NODE_STDIN));
        state.set(Slot.STDOUT, Values.of(NODE_STDOUT));
        state.set(Slot.STDERR, Values.of(NODE_STDERR));
    }

    void connectToPipe(Slot stream) {
        state.set(stream, Values.of(PIPE));
    }

    /**
     * Applies a redirection, and returns whether it may open a file for writing.
     *
     * @param targets the possible values of the redirection's target
     */
    boolean redirect(Redirection redirection, Values targets) {
        Values files = redirection.isCopy() ? targets.map("/dev/fd/"::concat) : targets; // >&2 is like > /dev/fd/2
        Slot stream = Slot.STREAMS.get(redirection.descriptor());
        state.set(stream, files.flatMap(file -> connectionOfDevice(file).orElse(Values.of(FILE))));

        boolean isOutput = stream != Slot.STDIN;
        boolean mayBeOrdinaryFile = files.all().stream().anyMatch(file -> connectionOfDevice(file).isEmpty());
        return isOutput && mayBeOrdinaryFile;
    }

    /** Returns what a device such as {@code /dev/stderr} is connected to now, or empty for an ordinary file. */
    private Optional<Values> connectionOfDevice(String file) {
        return switch (file) {
            case "/dev/fd/0" -> Optional.of(state.get(Slot.STDIN));
            case "/dev/fd/1", "/dev/stdout" -> Optional.of(state.get(Slot.STDOUT));
            case "/dev/fd/2", "/dev/stderr" -> Optional.of(state.get(Slot.STDERR));
            case "/dev/fd/-", "/dev/null" -> Optional.of(Values.of(NOWHERE));
            default -> Optional.empty();
        };
    }

    /** Follows the commands of a command substitution, and returns what they may print. */
    Values capture(Runnable commands) {
        Values outerOutput = state.get(Slot.CAPTURED);
        state.set(Slot.CAPTURED, Values.EMPTY);
        state.inSubshell(() -> {
            state.set(Slot.STDOUT, Values.of(SUBSTITUTION));
            commands.run();
        });
        Values output = state.get(Slot.CAPTURED);
        state.set(Slot.CAPTURED, outerOutput);
        return output;
    }

    /** Records that a command prints a line on stdout. The text is kept only if a substitution may capture it. */
    void printLine(Values text) {
        if (state.get(Slot.STDOUT).mayBe(SUBSTITUTION)) {
            state.set(Slot.CAPTURED, state.get(Slot.CAPTURED).concat(text).concat(Values.of("\n")));
        }
    }

    /** Whether the script itself may read what is printed on stdout now, through a substitution or a pipe. */
    boolean isStdoutCaptured() {
        Values stdout = state.get(Slot.STDOUT);
        return stdout.mayBe(SUBSTITUTION) || stdout.mayBe(PIPE);
    }

    /** Whether stdout is the node's stdout on every path. */
    boolean printsToNodeStdout() {
        return state.get(Slot.STDOUT).isAlways(NODE_STDOUT);
    }

    /** Whether a stream leads to the node's stderr on every path. */
    boolean leadsToNodeStderr(Slot stream) {
        return state.get(stream).isAlways(NODE_STDERR);
    }

    /** Whether a program that starts now gets the node's stdin and stdout, and its stderr stays out of the messages. */
    boolean hasCleanMessageStreams() {
        boolean readsNodeStdin = state.get(Slot.STDIN).isAlways(NODE_STDIN);
        boolean mayLogToNodeStdout = state.get(Slot.STDERR).mayBe(NODE_STDOUT);
        return readsNodeStdin && printsToNodeStdout() && !mayLogToNodeStdout;
    }
}
