package bench.program.shell;

import module java.base;
import bench.base.text.Printable;
import bench.program.shell.ShellFunctions.Definition;
import bench.program.shell.ShellState.Jump;
import bench.program.shell.ShellState.Slot;
import bench.program.shell.ShellSyntax.Choice;
import bench.program.shell.ShellSyntax.Command;
import bench.program.shell.ShellSyntax.FunctionDefinition;
import bench.program.shell.ShellSyntax.Loop;
import bench.program.shell.ShellSyntax.Part;
import bench.program.shell.ShellSyntax.Pipeline;
import bench.program.shell.ShellSyntax.Redirected;
import bench.program.shell.ShellSyntax.Redirection;
import bench.program.shell.ShellSyntax.Sequence;
import bench.program.shell.ShellSyntax.Simple;
import bench.program.shell.ShellSyntax.Subshell;
import bench.program.shell.ShellSyntax.Text;
import bench.program.shell.ShellSyntax.Word;
import bench.program.shell.StartScriptReader.OnlyStartsJava;

/**
 * Follows all paths through a start script, and through the functions and scripts that it calls, without running
 * anything. It throws a {@link Refusal} at the first line that may do more than start Java.
 *
 * <p>To <em>follow</em> a command means to check it, and to apply its possible effects to the {@link ShellState}.
 * Conditions are not evaluated: both branches of an {@code if} are followed, and their results are merged. Likewise,
 * if {@code $JAVA} may have two values, then {@code $JAVA Main} is followed once for each.
 */
final class ShellInterpreter {

    /** Matches the arguments of {@code java -version}, which starts no node. A space ends each argument. */
    private static final String JAVA_VERSION_QUERY = "(-\\S* )*--?version .*";

    private final ScriptCursor cursor;
    private final ShellState state;
    private final ShellPaths paths;
    private final ShellStreams streams;
    private final ShellVariables variables;
    private final CommandEffects effects;
    private final ShellFunctions functions;
    private final ScriptFiles scripts;

    ShellInterpreter(ScriptCursor cursor, Map<String, String> environment, String diskVariable) {
        this.cursor = cursor;
        this.state = new ShellState(environment);
        this.paths = new ShellPaths(state);
        this.streams = new ShellStreams(state);
        this.variables = new ShellVariables(state, cursor, diskVariable, this::outputOf);
        this.effects = new CommandEffects(state, cursor, variables);
        this.functions = new ShellFunctions(state);
        this.scripts = new ScriptFiles(cursor, state, variables, this::follow);
    }

    /** Follows the command that the user has given for a node, as if it were started in this folder. */
    OnlyStartsJava followUserCommand(List<String> command, Path folder) {
        paths.changeFolder(Values.of(folder.toAbsolutePath().toString()));
        streams.connectToNode();
        dispatch(command.stream().map(Values::of).toList(), this::callProgram);
        cursor.require(effects.mayHaveStartedJava(), "never reaches a java command");
        return new OnlyStartsJava(effects.javaLine(), effects.mayRedirectStderr(), variables.varying());
    }

    // ---- Following the syntax tree ----

    private void follow(Command command) {
        if (!state.isReachable()) {
            return;
        }
        switch (command) {
            case Simple simple -> followSimple(simple);
            case Redirected redirected -> followRedirected(redirected);
            case Sequence(List<Command> commands) -> commands.forEach(this::follow);
            case Choice(List<Command> branches) -> state.followBranches(branches, this::follow);
            case Loop(Command body) -> state.repeatToFixedPoint(() -> follow(body));
            case Subshell(Command body) -> state.inSubshell(() -> follow(body));
            case Pipeline(List<Command> stages) -> followPipeline(stages);
            case FunctionDefinition(String name, Command body) ->
                    functions.define(name, new Definition(cursor.line(), body));
        }
    }

    /** Follows a command substitution, and returns what it may print. */
    private Values outputOf(Command command) {
        return streams.capture(() -> follow(command));
    }

    private void followPipeline(List<Command> stages) {
        for (int i = 0; i < stages.size(); i++) {
            Command stage = stages.get(i);
            boolean isLastStage = i == stages.size() - 1;
            Slot pipedStream = isLastStage ? Slot.STDIN : Slot.STDOUT;
            state.inSubshell(() -> {
                streams.connectToPipe(pipedStream);
                follow(stage);
            });
        }
    }

    private void followSimple(Simple simple) {
        cursor.moveTo(simple.line());
        List<Word> assignments = simple.words().stream().takeWhile(Word::isAssignment).toList();
        List<Word> words = simple.words().subList(assignments.size(), simple.words().size());
        if (words.isEmpty()) {
            assignAll(assignments);
            return;
        }

        List<Values> command = expandCommand(words);
        cursor.moveTo(simple.line()); // a command substitution may have moved the cursor
        if (assignments.isEmpty()) {
            dispatch(command, this::callFunctionOrProgram);
        } else {
            state.withLocalVariables(() -> {
                assignAll(assignments);
                dispatch(command, this::callFunctionOrProgram);
            });
        }
    }

    private void assignAll(List<Word> assignments) {
        for (Word assignment : assignments) {
            variables.assign(variables.expandAssignment(assignment));
        }
    }

    /**
     * Expands a command's name and arguments. Words that only affect a log may depend on the time or on a random
     * number: the text of an {@code echo} that the script does not read back, and the folders of {@code mkdir}.
     */
    private List<Values> expandCommand(List<Word> words) {
        AllowedCommand command = literalCommand(words.getFirst()).orElse(null);
        boolean printsToLog = command == AllowedCommand.ECHO && !streams.isStdoutCaptured();
        boolean isForLog = printsToLog || command == AllowedCommand.MKDIR; // as in mkdir -p logs/$(date +%F)

        List<Values> expanded = new ArrayList<>();
        for (Word word : words) {
            if (command == AllowedCommand.DECLARE && word.isAssignment()) {
                expanded.add(variables.expandAssignment(word));
            } else if (isForLog) {
                expanded.add(variables.expandForLog(word));
            } else {
                expanded.add(variables.expand(word));
            }
        }
        return expanded;
    }

    /** Returns the allowed command with whose name a word begins, before any expansion. */
    private static Optional<AllowedCommand> literalCommand(Word word) {
        List<Part> parts = word.parts();
        if (!parts.isEmpty() && parts.getFirst() instanceof Text(String name)) {
            return AllowedCommand.named(name);
        }
        return Optional.empty();
    }

    private void followRedirected(Redirected redirected) {
        cursor.moveTo(redirected.line());
        // The redirections of a bare exec, as in "exec 2> log", last for the rest of the script.
        List<Slot> restored = isBareExec(redirected.command()) ? List.of() : Slot.STREAMS;
        state.runAndRestore(
                restored,
                () -> {
                    redirected.redirections().forEach(this::redirect);
                    follow(redirected.command());
                });
    }

    private static boolean isBareExec(Command command) {
        return command instanceof Simple simple && simple.words().equals(List.of(Word.literal("exec")));
    }

    /** Applies a redirection. The only file that a script may write is a log of stderr, opened before Java starts. */
    private void redirect(Redirection redirection) {
        boolean isLog = redirection.descriptor() == Redirection.STDERR;
        Values target = isLog ? variables.expandForLog(redirection.target()) : variables.expand(redirection.target());
        boolean mayWriteFile = streams.redirect(redirection, target);
        if (mayWriteFile) {
            cursor.require(isLog && !effects.mayHaveStartedJava(), "writes to a file");
        }
    }

    // ---- Calling functions and programs ----

    /**
     * Follows an expanded command once for each possible value of its name, and merges the results.
     *
     * @param callee follows one call, given the name and the arguments
     */
    private void dispatch(List<Values> command, BiConsumer<String, List<Values>> callee) {
        if (command.isEmpty()) {
            return;
        }
        List<Values> otherWords = command.subList(1, command.size());
        state.followBranches(command.getFirst().all(), firstWord -> dispatchOne(firstWord, otherWords, callee));
    }

    /** Dispatches one value of the first word, which the shell may split into several fields, or into none. */
    private void dispatchOne(String firstWord, List<Values> otherWords, BiConsumer<String, List<Values>> callee) {
        List<String> fields = Values.fields(firstWord).toList();
        if (fields.isEmpty()) {
            dispatch(otherWords, callee);
            return;
        }
        String name = fields.getFirst();
        if (name.startsWith("-")) {
            return; // this is what remains of "$JAVA -jar" if $JAVA is empty, and it only fails
        }
        Stream<Values> otherFields = fields.stream().skip(1).map(Values::of);
        callee.accept(name, Stream.concat(otherFields, otherWords.stream()).toList());
    }

    /** Follows each function of this name, and also the program if the name may not be a function at this point. */
    private void callFunctionOrProgram(String name, List<Values> args) {
        List<Runnable> alternatives = new ArrayList<>();
        for (Definition function : functions.definitionsOf(name)) {
            alternatives.add(() -> scripts.enter(function.line(), () -> followFunctionBody(function.body())));
        }
        boolean mayBeUndefined = functions.mayBeUndefined(name);
        boolean mayBeProgram = alternatives.isEmpty() || (mayBeUndefined && !paths.onPath(name).isEmpty());
        if (mayBeProgram) {
            alternatives.add(() -> callProgram(name, args));
        }
        state.followBranches(alternatives, Runnable::run);
    }

    private void followFunctionBody(Command body) {
        state.withLocalVariables(() -> state.withJumpTarget(Jump.RETURN, () -> follow(body)));
    }

    private void callProgram(String name, List<Values> args) {
        if (name.contains("/")) {
            callByPath(name, args);
        } else {
            callByName(name, args);
        }
    }

    /** Follows the allowed command of this name, and each file of the user's that may replace it on the PATH. */
    private void callByName(String name, List<Values> args) {
        List<Runnable> alternatives = new ArrayList<>();
        for (String file : paths.onPath(name)) {
            if (!paths.isInstalled(file)) {
                alternatives.add(() -> callProgram(file, args));
            }
        }

        Optional<AllowedCommand> allowed = AllowedCommand.named(name);
        String shownName = Values.isKnown(name) ? Printable.brief(name) : "a command that it does not name";
        cursor.require(allowed.isPresent(), "calls %s, which may do more than start Java".formatted(shownName));
        alternatives.add(() -> callAllowed(allowed.orElseThrow(), name, args));
        state.followBranches(alternatives, Runnable::run);
    }

    /** Follows a file as an allowed command if it is installed, or is a {@code java} binary; otherwise as a script. */
    private void callByPath(String path, List<Values> args) {
        String name = ShellPaths.basename(path);
        AllowedCommand allowed = AllowedCommand.named(name).orElse(null);
        boolean isInstalledCommand = allowed != null && paths.isInstalled(path);
        if (isInstalledCommand || (allowed == AllowedCommand.JAVA && !paths.mayBeScript(path))) {
            callAllowed(allowed, name, args);
        } else {
            scripts.call(path, Optional.empty());
        }
    }

    private void callAllowed(AllowedCommand command, String name, List<Values> args) {
        // "command -v x" and "java -version" only print something.
        if (name.equals("command") && !args.isEmpty() && args.getFirst().isAlways("-v")) {
            callAllowed(AllowedCommand.WHICH, "which", args.subList(1, args.size()));
            return;
        }
        if (command == AllowedCommand.JAVA && AllowedCommand.argumentsMatch(args, JAVA_VERSION_QUERY)) {
            callAllowed(AllowedCommand.READER, name, args);
            return;
        }

        effects.requireAllowed(command, name, args);
        List<Values> operands = command.operands(args);
        switch (command) {
            case SOURCE -> dispatch(operands, (script, _) -> scripts.source(script));
            case SHELL -> callShell(name, operands);
            case EXEC -> dispatch(operands, this::exec);
            case PREFIX -> state.withLocalVariables(() -> callWithAssignments(operands));
            default -> effects.apply(command, name, args);
        }
    }

    /** Follows {@code sh script}. Without a script, the shell would read commands from stdin. */
    private void callShell(String shell, List<Values> operands) {
        cursor.require(!operands.isEmpty(), CommandEffects.disallowedUseReason(shell));
        dispatch(operands, (script, _) -> scripts.call(script, Optional.of(shell)));
    }

    private void exec(String program, List<Values> args) {
        callProgram(program, args);
        state.jump(Jump.EXIT);
    }

    /** Follows the operands of a command such as {@code env A=1 java Main}. */
    private void callWithAssignments(List<Values> operands) {
        List<Values> assignments =
                operands.stream().takeWhile(operand -> operand.allMatch(ShellVariables.ASSIGNMENT)).toList();
        assignments.forEach(variables::assign);
        dispatch(operands.subList(assignments.size(), operands.size()), this::callProgram);
    }
}
