package bench.program.shell;

import module java.base;
import bench.base.io.LenientText;
import bench.base.text.Printable;
import bench.program.shell.ScriptCursor.Line;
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

    /** Matches a first line that is text, and not a shebang line. */
    private static final Pattern NO_SHEBANG = Pattern.compile("(?!#!)[^\\x00]*");

    /** An optional {@code /usr/bin/env} or {@code /usr/bin/env -S} in front of the shell. */
    private static final String OPTIONAL_ENV = "(\\S*/env +(-S +)?)?";

    /** One of sh, bash, dash, ksh and zsh, with or without its folder. */
    private static final String SHELL = "(\\S*/)?(ba|da|k|z)?sh";

    /** Options such as {@code -euo pipefail}. They exclude {@code -l}, because a login shell reads more files. */
    private static final String HARMLESS_OPTIONS = "( +(-[efouvx]*|pipefail))*";

    /** Matches {@code #!/bin/sh -eu}, {@code #!/usr/bin/env bash} and the like. */
    private static final Pattern SHELL_SHEBANG =
            Pattern.compile("#! *" + OPTIONAL_ENV + SHELL + HARMLESS_OPTIONS + " *");

    /** Matches the command {@code bash}, or a shebang line that names it. */
    private static final Pattern BASH = Pattern.compile("bash|#!.*\\bbash\\b.*");

    private final ScriptCursor cursor;
    private final ShellState state;
    private final ShellPaths paths;
    private final ShellStreams streams;
    private final ShellVariables variables;
    private final CommandEffects effects;

    /** The functions so far, by name. A name can have several definitions, such as one in each branch of an if. */
    private final Map<String, Set<Definition>> functions = new HashMap<>();

    private record Definition(Line line, Command body) {}

    ShellInterpreter(ScriptCursor cursor, Map<String, String> environment, String diskVariable) {
        this.cursor = cursor;
        this.state = new ShellState(environment);
        this.paths = new ShellPaths(state);
        this.streams = new ShellStreams(state);
        this.variables = new ShellVariables(state, cursor, diskVariable, this::outputOf);
        this.effects = new CommandEffects(state, cursor, variables);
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
            case FunctionDefinition(String name, Command body) -> defineFunction(name, body);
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

    private void defineFunction(String name, Command body) {
        functions.computeIfAbsent(name, _ -> new LinkedHashSet<>()).add(new Definition(cursor.line(), body));
        state.set(markerVariable(name), Values.of("defined"));
    }

    /**
     * Returns the name of a pseudo-variable that records whether a function is defined, so that {@link ShellState}
     * merges this fact across paths. After {@code if ...; then die() { ...; }; fi}, the variable {@code die()} has the
     * values "defined" and "". The parentheses keep the name apart from those of real variables.
     */
    private static String markerVariable(String function) {
        return function + "()";
    }

    /** Follows each function of this name, and also the program if the name may not be a function at this point. */
    private void callFunctionOrProgram(String name, List<Values> args) {
        List<Runnable> alternatives = new ArrayList<>();
        for (Definition function : functions.getOrDefault(name, Set.of())) {
            alternatives.add(() -> enter(function.line(), () -> followFunctionBody(function.body())));
        }
        boolean mayBeUndefined = state.get(markerVariable(name)).mayBe("");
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
            callScript(path, Optional.empty());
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
            case SOURCE -> dispatch(operands, (script, _) -> source(script));
            case SHELL -> callShell(name, operands);
            case EXEC -> dispatch(operands, this::exec);
            case PREFIX -> state.withLocalVariables(() -> callWithAssignments(operands));
            default -> effects.apply(command, name, args);
        }
    }

    /** Follows {@code sh script}. Without a script, the shell would read commands from stdin. */
    private void callShell(String shell, List<Values> operands) {
        cursor.require(!operands.isEmpty(), CommandEffects.disallowedUseReason(shell));
        dispatch(operands, (script, _) -> callScript(script, Optional.of(shell)));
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

    // ---- Reading the scripts that are run or sourced ----

    /**
     * Follows a script that runs in a new shell process.
     *
     * @param shell the shell that the caller names, as in {@code bash start.sh}; empty if the shebang line decides
     */
    private void callScript(String name, Optional<String> shell) {
        state.inChildShell(() -> {
            state.set("0", Values.of(name));
            followFilesNamed(name, firstLine -> startShell(shell, firstLine));
        });
    }

    /** Checks that a shell is what runs a script, and follows what that shell reads before the script. */
    private void startShell(Optional<String> shell, String firstLine) {
        if (shell.isEmpty()) {
            boolean isShellScript =
                    NO_SHEBANG.matcher(firstLine).matches() || SHELL_SHEBANG.matcher(firstLine).matches();
            cursor.require(isShellScript, "runs something other than a plain shell script");
        }
        boolean isBash = BASH.matcher(shell.orElse(firstLine)).matches();
        Values bashEnv = state.get("BASH_ENV");
        if (isBash && !bashEnv.isAlways("")) {
            state.followBranches(bashEnv.all(), this::sourceBashEnv);
        }
    }

    /** Does what Bash does before each script: it expands the value of {@code BASH_ENV}, and sources that file. */
    private void sourceBashEnv(String value) {
        ShellScanner scanner = new ShellScanner(value.replaceFirst("^~/", "\\$HOME/"), Line.USER_COMMAND.number());
        Word fileName = new WordParser(scanner).quotedUntil(ShellScanner.END_OF_TEXT);
        state.followBranches(paths.absolute(variables.expand(fileName)).all(), this::source);
    }

    /** Follows a script that runs in the current shell, and so needs no particular first line. */
    private void source(String name) {
        state.withJumpTarget(Jump.RETURN, () -> followFilesNamed(name, _ -> {}));
    }

    /**
     * Follows each file that a name may refer to. A bare name is also looked for on the PATH.
     *
     * @param onFirstLine is called with each file's first line, before the file's commands are followed
     */
    private void followFilesNamed(String name, Consumer<String> onFirstLine) {
        boolean isBareName = !name.contains("/");
        Set<String> files = new TreeSet<>(paths.absolute(Values.of(name)).all());
        if (isBareName) {
            files.addAll(paths.onPath(name));
        }
        cursor.require(files.stream().allMatch(Values::isKnown), "runs a file whose name the script does not show");

        boolean isPathKnown = state.get("PATH").all().stream().allMatch(Values::isKnown);
        if (isBareName && !isPathKnown) {
            boolean isFound = files.stream().map(File::new).anyMatch(File::exists);
            cursor.require(isFound, "needs a PATH that the script does not show");
        }
        state.followBranches(files, file -> followFile(file, onFirstLine));
    }

    private void followFile(String file, Consumer<String> onFirstLine) {
        Path path = Path.of(file);
        if (!Files.exists(path)) {
            return; // a missing file does nothing, and no allowed command can write it later
        }
        cursor.require(Files.isRegularFile(path) && Files.isReadable(path), "runs something that is no readable file");

        String script = LenientText.readHeadOrEmpty(path, StartScriptReader.MAX_BYTES);
        onFirstLine.accept(script.split("\n", 2)[0]);
        enter(new Line(file, script, 1), () -> followCommands(file, script));
    }

    /** Parses and follows one command at a time, as a shell does. Text after the final exit is never parsed. */
    private void followCommands(String file, String script) {
        ShellParser parser = new ShellParser(new ShellScanner(GradleStartScript.simplified(script), 1));
        while (state.isReachable() && parser.hasNext()) {
            follow(parser.next());
        }
        if (state.isReachable()) {
            boolean wasReadCompletely = new File(file).length() <= StartScriptReader.MAX_BYTES;
            cursor.require(wasReadCompletely, "is followed by too much text");
        }
    }

    /** Follows the commands of a function or a script, with the cursor and {@code BASH_SOURCE} in the callee's file. */
    private void enter(Line callee, Runnable commands) {
        Runnable commandsInFile =
                () -> {
                    state.set("BASH_SOURCE", Values.of(callee.file()));
                    commands.run();
                };
        cursor.visit(callee, () -> state.runAndRestore(List.of("BASH_SOURCE"), commandsInFile));
    }
}
