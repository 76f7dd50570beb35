package bench.program.shell;

import module java.base;
import bench.program.shell.ShellState.Slot;
import bench.program.shell.ShellSyntax.Redirection;

/** Tracks where the standard streams of a shell may lead, and what has been printed. */
record ShellStreams(ShellState state) {

    private static final String NODE_STDIN = "stdin";
    private static final String NODE_STDOUT = "stdout";
    private static final String NODE_STDERR = "stderr";
    private static final String SUBSTITUTION = "substitution";
    private static final String FILE = "file";
    private static final String PIPE = "pipe";

    /** A closed stream, or {@code /dev/null}. */
    private static final String ELSEWHERE = "elsewhere";

    void connectToNode() {
        state.set(Slot.STDIN, Values.of(NODE_STDIN));
        state.set(Slot.STDOUT, Values.of(NODE_STDOUT));
        state.set(Slot.STDERR, Values.of(NODE_STDERR));
    }

    void connectToPipe(Slot stream) {
        state.set(stream, Values.of(PIPE));
    }

    /** Returns whether this may open a file for writing. */
    boolean redirect(Redirection redirection, Values targets) {
        Values names = redirection.isCopy() ? targets.map("/dev/fd/"::concat) : targets;
        state.set(
                Slot.STREAMS.get(redirection.descriptor()),
                names.flatMap(name -> device(name).orElse(Values.of(FILE))));
        return redirection.descriptor() > 0 && names.all().stream().anyMatch(name -> device(name).isEmpty());
    }

    private Optional<Values> device(String name) {
        return switch (name) {
            case "/dev/fd/0" -> Optional.of(state.get(Slot.STDIN));
            case "/dev/fd/1", "/dev/stdout" -> Optional.of(state.get(Slot.STDOUT));
            case "/dev/fd/2", "/dev/stderr" -> Optional.of(state.get(Slot.STDERR));
            case "/dev/fd/-", "/dev/null" -> Optional.of(Values.of(ELSEWHERE));
            default -> Optional.empty();
        };
    }

    /** Follows a command substitution, and gives what it may print. */
    Values capture(Runnable commands) {
        Values outer = state.get(Slot.CAPTURED);
        state.set(Slot.CAPTURED, Values.EMPTY);
        state.inSubshell(() -> {
            state.set(Slot.STDOUT, Values.of(SUBSTITUTION));
            commands.run();
        });
        Values output = state.get(Slot.CAPTURED);
        state.set(Slot.CAPTURED, outer);
        return output;
    }

    void printLine(Values text) {
        if (state.get(Slot.STDOUT).mayBe(SUBSTITUTION)) {
            state.set(Slot.CAPTURED, state.get(Slot.CAPTURED).concat(text).concat(Values.of("\n")));
        }
    }

    /** Whether the script itself may read what is printed now. */
    boolean isReadBack() {
        return state.get(Slot.STDOUT).mayBe(SUBSTITUTION) || state.get(Slot.STDOUT).mayBe(PIPE);
    }

    boolean printsToNodeStdout() {
        return state.get(Slot.STDOUT).is(NODE_STDOUT);
    }

    boolean leadsToNodeStderr(Slot stream) {
        return state.get(stream).is(NODE_STDERR);
    }

    /** Whether a program gets the node's stdin and stdout, and its log stays out of the messages. */
    boolean carryOnlyMessages() {
        return state.get(Slot.STDIN).is(NODE_STDIN)
                && printsToNodeStdout()
                && !state.get(Slot.STDERR).mayBe(NODE_STDOUT);
    }
}
