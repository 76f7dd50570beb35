package bench.program.shell;

import module java.base;
import bench.program.shell.ShellState.Jump;
import bench.program.shell.ShellState.Slot;

/**
 * Models what an allowed command of a start script does to the shell's state: what the command prints, and which
 * variables it sets. This class also checks that Java starts only once, and with the node's stdin and stdout.
 *
 * <p>Commands that run another command, such as {@code exec}, are left to {@link ShellInterpreter}.
 */
final class CommandEffects {

    /** The reason for refusing a line that would leave a trace after Java has ended. */
    private static final String AFTER_JAVA = "comes after the start of Java";

    /** Matches arguments of {@code printf} with a format for the time, such as {@code %(%s)T}. */
    private static final String TIME_FORMAT = ".*%.*\\)T.*";

    private final ShellState state;
    private final ScriptCursor cursor;
    private final ShellVariables variables;
    private final ShellPaths paths;
    private final ShellStreams streams;

    private boolean mayRedirectStderr;

    CommandEffects(ShellState state, ScriptCursor cursor, ShellVariables variables) {
        this.state = state;
        this.cursor = cursor;
        this.variables = variables;
        this.paths = new ShellPaths(state);
        this.streams = new ShellStreams(state);
    }

    /** Returns the reason for refusing an allowed command that has other arguments than the allowed ones. */
    static String disallowedUseReason(String name) {
        return "calls %s in a way that may do more than start Java".formatted(name);
    }

    /** Refuses the script if a command's arguments are not allowed, or if the command must not run after Java. */
    void requireAllowed(AllowedCommand command, String name, List<Values> args) {
        cursor.require(command.allows(args), disallowedUseReason(name));
        cursor.require(command.mayFollowJava() || !mayHaveStartedJava(), AFTER_JAVA);
    }

    /**
     * Applies the effects of a command that has passed {@link #requireAllowed}.
     *
     * @param name the name by which the script calls the command, such as {@code printf} for ECHO
     */
    void apply(AllowedCommand command, String name, List<Values> args) {
        List<Values> operands = command.operands(args);
        Values operand = operands.size() == 1 ? operands.getFirst() : Values.UNKNOWN;
        switch (command) {
            case SILENT -> {}
            case CD -> paths.changeFolder(operand);
            case PWD -> streams.printLine(state.get(Slot.FOLDER));
            case DIRNAME -> streams.printLine(operand.mapKnown(ShellPaths::dirname));
            case REALPATH -> streams.printLine(outputOfRealpath(name, args, operand));
            case WHICH -> streams.printLine(operand.map(program -> Values.ANY + "/" + ShellPaths.basename(program)));
            case READER, JAVA_CONFIG, FIND, SORT, SED, LIMIT -> streams.printLine(Values.UNKNOWN);
            case GIT -> streams.printLine(outputOfGit(args));
            case ECHO -> echo(name, args, operand);
            case DATE -> date();
            case DECLARE -> operands.forEach(this::declare);
            case UNSET -> operands.forEach(variable -> variables.assign(variable.concat(Values.of("="))));
            case EXIT -> state.jump(Jump.EXIT);
            case RETURN -> state.jump(Jump.RETURN);
            case CONTINUE -> state.jump(Jump.CONTINUE);
            case MKDIR -> cursor.require(args.stream().anyMatch(arg -> arg.isAlways("-p")), disallowedUseReason(name));
            case JAVA -> startJava();
            case SOURCE, SHELL, EXEC, PREFIX -> throw new IllegalArgumentException(name + " runs another command");
        }
    }

    /** Models {@code realpath} and {@code readlink -f}. Without an option, {@code readlink} prints a link's content. */
    private Values outputOfRealpath(String name, List<Values> args, Values file) {
        boolean printsAbsolutePath = name.equals("realpath") || args.size() > 1;
        return printsAbsolutePath ? paths.normalized(file) : Values.UNKNOWN;
    }

    /** Models {@code git [-C folder] rev-parse --show-toplevel}. The output of other queries is unknown. */
    private Values outputOfGit(List<Values> args) {
        if (!args.getLast().isAlways("--show-toplevel")) {
            return Values.UNKNOWN;
        }
        Values folder = args.getFirst().isAlways("-C") ? args.get(1) : Values.of(".");
        return paths.normalized(folder).mapKnown(ShellPaths::gitWorkTree);
    }

    /** Models {@code echo} and {@code printf}. After Java has started, they may only print to the node's stderr. */
    private void echo(String name, List<Values> args, Values operand) {
        if (streams.isStdoutCaptured() && printsTime(name, args)) {
            variables.reportVaryingValue();
        }
        cursor.require(!mayHaveStartedJava() || streams.leadsToNodeStderr(Slot.STDOUT), AFTER_JAVA);

        boolean printsItsOperand = name.equals("echo") && args.size() == 1;
        streams.printLine(printsItsOperand ? operand : Values.UNKNOWN);
        if (streams.printsToNodeStdout()) {
            recordCurrentLineIn(Slot.PRINTED_AT);
        }
    }

    private static boolean printsTime(String name, List<Values> args) {
        return name.equals("printf") && AllowedCommand.argumentsMatch(args, TIME_FORMAT);
    }

    /** Models {@code date}. Its output differs between starts, which matters only if the script reads that output. */
    private void date() {
        if (streams.isStdoutCaptured()) {
            variables.reportVaryingValue();
        }
        streams.printLine(Values.UNKNOWN);
    }

    private void declare(Values operand) {
        variables.assign(operand.flatMap(this::asAssignment));
    }

    /**
     * Turns an operand without a value into an assignment. A variable keeps its value after {@code export NAME}, and
     * loses it after {@code local NAME}, so the result allows both.
     */
    private Values asAssignment(String operand) {
        boolean isBareName = operand.matches("\\w+");
        if (!isBareName) {
            return Values.of(operand);
        }
        Values keptOrLost = state.get(operand).union(Values.EMPTY);
        return Values.of(operand + "=").concat(keptOrLost);
    }

    /** Records that the current line starts Java. This must be the only start, and the node's stdout must be unused. */
    private void startJava() {
        if (mayHaveStartedJava()) {
            throw new Refusal(javaLine(), "starts Java, and another start can follow");
        }
        boolean hasPrintedOnEveryPath = !state.get(Slot.PRINTED_AT).mayBe("");
        if (hasPrintedOnEveryPath) {
            throw new Refusal(lineIn(Slot.PRINTED_AT), "prints to stdout");
        }
        cursor.require(streams.hasCleanMessageStreams(), "changes the stdin or stdout of Java");

        mayRedirectStderr |= !streams.leadsToNodeStderr(Slot.STDERR);
        recordCurrentLineIn(Slot.JAVA_AT);
    }

    /** Whether Java has started on at least one of the paths that lead to the current line. */
    boolean mayHaveStartedJava() {
        return !state.get(Slot.JAVA_AT).isAlways("");
    }

    /** Describes a line that may have started Java. */
    String javaLine() {
        return lineIn(Slot.JAVA_AT);
    }

    /** Whether the stderr of any start of Java so far may lead somewhere other than the node's stderr. */
    boolean mayRedirectStderr() {
        return mayRedirectStderr;
    }

    private void recordCurrentLineIn(Slot slot) {
        state.set(slot, Values.of(cursor.line().toString()));
    }

    /**
     * Returns one of the lines that {@link #recordCurrentLineIn} has stored in a slot. A path without such a line adds
     * the value "", which sorts first, so this method takes the last value.
     */
    private String lineIn(Slot slot) {
        return state.get(slot).all().last();
    }
}
